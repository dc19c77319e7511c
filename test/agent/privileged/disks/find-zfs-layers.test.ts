// The kernels of the tests have no ZFS, so the output of zpool follows its manual.
import { expect, test } from 'vitest';
import { findZfsLayers } from '../../../../agent/privileged/disks/find-zfs-layers.ts';
import type { Mount } from '../../../../shared/lib/parse-mountinfo.ts';
import { describeLayer } from '../../../../shared/model/report/layer.ts';
import { noDisks } from './no-disks.ts';

test('only a pool with unused space on its disks is named', async () => {
  const stdout = 'tank\t1000000000\t2000000000\nfull\t1000000000\t-\nodd\t1000000000\t18446744073709551615\n';
  const runCommand = async () => ({ code: 0, stdout, stderr: '', isTimedOut: false }) as never;
  const datasets = ['tank/bricks', 'full', 'odd/a'].map(
    (source) => ({ source, mountPoint: `/${source}` }) as Mount,
  );
  const found = await findZfsLayers(datasets, { ...noDisks, runCommand });
  expect(found).toEqual([['tank/bricks', [{ kind: 'zfs-pool', device: '/tank/bricks', sizeBytes: 3e9 }]]]);
  expect(found[0]?.[1].map(describeLayer)).toEqual(['the ZFS pool of /tank/bricks']);
});
