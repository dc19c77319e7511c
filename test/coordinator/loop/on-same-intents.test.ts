// What happens between the parts of a preview.
import { expect, test } from 'vitest';
import { examineUpload } from '../../../coordinator/api/uploads/examine-upload.ts';
import { atOnce } from '../../../shared/lib/in-parts.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { serveState } from '../api/served-state.ts';

/** A declaration with one share, and one setting of a policy. */
async function requestWith(share: string, policy: object) {
  const text = JSON.stringify({
    servers: [{ name: 'a', address: '10.0.0.1' }],
    volumes: [{ name: 'v', type: 'distribute', size: '1TiB', policy }],
    shares: [{ name: share, volume: 'v', size: '1GiB' }],
  });
  const { value } = (await examineUpload({ kind: 'file', text, problems: [] })) as {
    value: { cluster: DeclaredCluster };
  };
  return { cluster: value.cluster, remove: [] };
}

const serve = async () =>
  (await serveState(buildState({ servers: {}, volumes: {} }))).apiOptions.coordination;
const own = await requestWith('own', { 'level.freePercent': 11 });
const others = await Promise.all(
  Array.from({ length: 40 }, (_, n) => requestWith(`other${n}`, { holdSeconds: 100 + n })),
);

test.each([
  ['once', 1],
  ['in every pause', others.length],
])('a declaration keeps what another one changes %s', async (_, most) => {
  const coordination = await serve();
  const parts = coordination.previewToDeclare(own);
  let count = 0;
  let next = parts.next();
  for (; !next.done; next = parts.next())
    if (count < most) expect(coordination.declare(others[count++]!, 'bob').refusals).toEqual([]);
  expect(count).toBeLessThan(others.length);
  expect(coordination.declare(own, 'ann', next.value).refusals).toEqual([]);
  const { shares, policies } = coordination.current().state;
  expect(shares).toHaveLength(count + 1);
  expect([...policies.values()]).toMatchObject([{ level: { freePercent: 11 }, holdSeconds: 99 + count }]);
});

test('a preview is that of the state at its start', async () => {
  const coordination = await serve();
  const expected = coordination.previewDeclaration(own);
  const parts = coordination.previewInParts(own);
  parts.next();
  coordination.declare(others[0]!, 'bob');
  expect(atOnce(parts)).toEqual(expected);
});
