// The views that are selected for conclusions lead to the same ones as all views, even if they were selected before.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Cluster } from '../../../../../coordinator/core/cluster/cluster.ts';
import { type Evidence, gatherEvidence } from '../../../../../coordinator/core/membership/mesh/evidence.ts';
import { findBlocks } from '../../../../../coordinator/core/membership/mesh/find-blocks.ts';
import { findGone } from '../../../../../coordinator/core/membership/mesh/find-gone.ts';
import { findSplit } from '../../../../../coordinator/core/membership/mesh/find-split.ts';
import { relevantEvidence } from '../../../../../coordinator/core/membership/mesh/relevant-evidence.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName } from '../../../../../shared/model/names.ts';
import { alikeServers, buildState, morning } from '../../../../support/cluster-builder.ts';
import { type ChangeReading, meshViews, unreachable } from '../../../../support/mesh-views.ts';

const count = 8;
const names = Array.from({ length: count }, (_, index) => `gluster${index + 1}`);

function clusterOf(change: ChangeReading, offline: readonly string[] = []): Cluster {
  const views = meshViews(names, change);
  for (const name of offline) views.delete(name as ServerName);
  const silentMs = Object.fromEntries(offline.map((name) => [name, 20_000]));
  const spec = { servers: alikeServers(count, { b1: {} }), volumes: {} };
  return viewCluster(buildState(spec, { silentMs, rest: { views } }), morning);
}

function conclusionsFrom(evidence: Evidence) {
  return [
    findGone(evidence),
    findSplit(evidence, new Set()),
    findBlocks(evidence, () => false),
    evidence.misled,
  ];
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
  const witnesses = [...(relevantEvidence(cluster)?.about.values() ?? [])].flat();
  expect(new Set(witnesses.map(({ observer }) => observer))).toEqual(new Set(['gluster1']));
});

test.each<[string, ReturnType<ChangeReading>]>([
  ['cannot reach an online server', unreachable()],
  ['finds one of its ports closed', { closed: [{ port: 50_000, result: 'timeout' }] }],
  ['knows another address of it', { address: '10.0.0.99' }],
])('all views are read if one server %s', (_, reading) => {
  const cluster = clusterOf((from, to) => (from === 'gluster1' && to === 'gluster2' ? reading : {}));
  expect(relevantEvidence(cluster)).toBe(gatherEvidence(cluster));
});

test('the conclusions are those from all views', () => {
  const good = [{}, null, null, { reach: 'suspect', result: 'timeout' }] as const;
  const bad = [unreachable(), unreachable(1), { closed: [{ port: 50_000, result: 'timeout' as const }] }];
  const table = (words: readonly ReturnType<ChangeReading>[]) =>
    fc.array(fc.constantFrom(...words), { minLength: count ** 2, maxLength: count ** 2 });
  const oddOne = fc.tuple(fc.nat(2 * count ** 2), fc.constantFrom(...bad, { address: '10.0.0.99' }));
  const tables = fc.record({ online: table(good), offline: table([...good, ...bad]), oddOne });
  fc.assert(
    fc.property(tables, fc.subarray(names, { maxLength: 4 }), (said, offline) => {
      const cluster = clusterOf((from, to) => {
        const at = names.indexOf(from) * count + names.indexOf(to);
        if (at === said.oddOne[0]) return said.oddOne[1];
        return (offline.includes(to) ? said.offline : said.online)[at] ?? null;
      }, offline);
      const all = gatherEvidence(cluster);
      const nothing = {
        ...all,
        silentSince: new Map(),
        about: new Map(),
        own: new Map(),
        unreachable: [],
        misled: [],
      };
      expect(conclusionsFrom(relevantEvidence(cluster) ?? nothing)).toEqual(conclusionsFrom(all));
    }),
  );
});
