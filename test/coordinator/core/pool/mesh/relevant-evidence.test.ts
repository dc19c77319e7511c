// The views that are selected for conclusions lead to the same ones as all views, even if they were selected before.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Cluster } from '../../../../../coordinator/core/cluster/cluster.ts';
import { concludeFrom, concludeMesh } from '../../../../../coordinator/core/pool/mesh/conclude-mesh.ts';
import { gatherEvidence } from '../../../../../coordinator/core/pool/mesh/evidence.ts';
import { relevantEvidence } from '../../../../../coordinator/core/pool/mesh/relevant-evidence.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName } from '../../../../../shared/model/names.ts';
import { alikeServers, buildState, morning } from '../../../../support/clusters/cluster-builder.ts';
import { type ChangeReading, meshViews, unreachable } from '../../../../support/reports/mesh-views.ts';

const count = 8;
const names = Array.from({ length: count }, (_, index) => `gluster${index + 1}`);

function clusterOf(change: ChangeReading, offline: readonly string[] = []): Cluster {
  const views = meshViews(names, change);
  for (const name of offline) views.delete(name as ServerName);
  const silentMs = Object.fromEntries(offline.map((name) => [name, 20_000]));
  const spec = { servers: alikeServers(count, { b1: {} }), volumes: {} };
  return viewCluster(buildState(spec, { silentMs, rest: { views } }), morning);
}

function observersIn(cluster: Cluster): string[] {
  const witnesses = [...(relevantEvidence(cluster)?.about.values() ?? [])].flat();
  return [...new Set(witnesses.map(({ observer }) => observer))].sort();
}

/** Each server probes the next two, and gluster1 has this reading of gluster2. */
function ringWith(reading: ReturnType<ChangeReading>): Cluster {
  return clusterOf((from, to) => {
    if (from === 'gluster1' && to === 'gluster2') return reading;
    return (names.indexOf(to) - names.indexOf(from) + count) % count <= 2 ? {} : null;
  });
}

test('there are none while all is well, but as soon as the same servers are silent', () => {
  const cluster = clusterOf(() => ({}));
  expect(relevantEvidence(cluster)).toBeNull();
  expect(relevantEvidence({ ...cluster, now: morning + 4_000 })?.silentSince.size).toBe(count);
  expect(relevantEvidence(cluster)).toBeNull();
});

test('only the views that have an offline server are read', () => {
  const cluster = clusterOf(
    (from, to) => (to === 'gluster3' && from !== 'gluster1' ? null : {}),
    ['gluster3'],
  );
  expect(observersIn(cluster)).toEqual(['gluster1']);
});

test.each<[string, ReturnType<ChangeReading>]>([
  ['cannot reach an online server', unreachable()],
  ['finds one of its ports closed', { closed: [{ port: 50_000, result: 'timeout' }] }],
])('only the views that have its target are read if one server %s', (_, reading) => {
  expect(observersIn(ringWith(reading))).toEqual(['gluster1', 'gluster2', 'gluster8']);
});

test('all views are read if one server knows another address of a server', () => {
  expect(observersIn(ringWith({ address: '10.0.0.99' }))).toEqual(names);
});

test('a blocked connection is not a split if only other views connect its ends', () => {
  const cluster = clusterOf((from, to) => {
    if (from === 'gluster1') return to === 'gluster2' ? unreachable(1) : null;
    return names.indexOf(to) === (names.indexOf(from) + 1) % count ? {} : null;
  });
  expect(concludeMesh(cluster)).toMatchObject([{ code: 'path-blocked', subject: 'gluster2' }]);
});

test('the conclusions are those from all views', async () => {
  const good = [{}, null, null, { reach: 'suspect', result: 'timeout' }] as const;
  const bad = [unreachable(), unreachable(1), { closed: [{ port: 50_000, result: 'timeout' as const }] }];
  const table = (words: readonly ReturnType<ChangeReading>[]) =>
    fc.array(fc.constantFrom(...words), { minLength: count ** 2, maxLength: count ** 2 });
  const oddOnes = fc.array(fc.tuple(fc.nat(count ** 2), fc.constantFrom(...bad, { address: '10.0.0.99' })));
  const online = fc.oneof(table(good), table([...good, ...Array(6).fill(null)]));
  const tables = fc.record({ online, offline: table([...good, ...bad]), oddOnes });
  await fc.assert(
    fc.property(tables, fc.subarray(names, { maxLength: 4 }), (said, offline) => {
      const cluster = clusterOf((from, to) => {
        const at = names.indexOf(from) * count + names.indexOf(to);
        return (
          new Map(said.oddOnes).get(at) ?? (offline.includes(to) ? said.offline : said.online)[at] ?? null
        );
      }, offline);
      const [some, all] = [relevantEvidence(cluster), gatherEvidence(cluster)];
      expect(concludeMesh(cluster)).toEqual(concludeFrom(cluster, all));
      // Gates and maintenance read these themselves.
      expect(some?.misled ?? []).toEqual(all.misled);
      expect(some?.unreachable ?? []).toEqual(all.unreachable);
      for (const [target, witnesses] of all.about) {
        if (all.silentSince.has(target) || witnesses.some(({ reading }) => reading.closed.length > 0))
          expect([some?.about.get(target), some?.own.get(target)]).toEqual([witnesses, all.own.get(target)]);
      }
    }),
  );
});
