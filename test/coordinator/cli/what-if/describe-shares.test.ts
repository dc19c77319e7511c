// The [[shares]] of a file for `mortar what-if`: what the core receives, which mistakes are refused, and how the result is shown.
import { expect, test } from 'vitest';
import { ClusterFile } from '../../../../coordinator/cli/what-if/cluster-file.ts';
import { describeCluster } from '../../../../coordinator/cli/what-if/describe-cluster.ts';
import { renderOutlook } from '../../../../coordinator/cli/what-if/render-outlook.ts';
import { simulate } from '../../../../coordinator/core/what-if/simulate.ts';
import { parseConfig } from '../../../../shared/runtime/config-file.ts';
import { GiB } from '../../../support/clusters/cluster-builder.ts';

const cluster = `days = 10
[[servers]]
names = "s{1..3}"
disks = [{ size = "1TiB" }]
[[volumes]]
name = "films"
shape = "replica 3"
size = "1TiB"
growth_per_day = "0"
`;
const photos = `[[shares]]
name = "photos"
volume = "films"
size = "100GiB"
used = "50%"
growth_per_day = "10GiB"
`;
const describeText = (text: string) => describeCluster(parseConfig('cluster.toml', text, ClusterFile));

test('a share belongs to its volume, with its use in bytes', () => {
  const described = describeText(cluster + photos);
  expect(described.problems).toEqual([]);
  expect(described.cluster.volumes[0]?.shares).toEqual([
    {
      ...{ name: 'photos', sizeBytes: 100 * GiB, usedBytes: 50 * GiB },
      growth: { kind: 'bytes', bytesPerDay: 10 * GiB },
    },
  ]);
});

test.each([
  ['"films"', '"film"', 'shares[0].volume: there is no volume film; did you mean films?'],
  ['100GiB', '0', 'shares[0].size: a share must have a size above 0'],
  ['50%', '101GiB', 'shares[0].used: 101GiB is more than the size of the share'],
  ['50%', '101%', 'shares[0].used: 101% is more than the size of the share'],
  ['"10GiB"\n', `"10GiB"\n${photos}`, 'shares[1].name: duplicate share photos'],
])('%s instead of %s is refused', (right, wrong, sentence) => {
  const { problems } = describeText(cluster + photos.replace(right, wrong));
  expect(problems.map((problem) => problem.sentence)).toContain(sentence);
});

test('the result has the day on which the share is full', () => {
  const outlook = simulate(describeText(cluster + photos).cluster);
  const text = renderOutlook(outlook, { width: null, hasDates: false });
  expect(text).toContain('; the share photos is full on day 5.\n');
  expect(text).toMatch(/\nShares\nSHARE .*\nphotos +films +100 GiB +50 GiB → 100 GiB +on day 5\n/);
});
