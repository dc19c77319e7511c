// What larger clusters add: groups instead of long lists, no cause told twice, nothing from who is not heard.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { concludeMesh } from '../../../../../coordinator/core/pool/mesh/conclude-mesh.ts';
import { unreachablePairs } from '../../../../../coordinator/core/pool/mesh/unreachable-pairs.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName } from '../../../../../shared/model/names.ts';
import {
  alikeServers,
  buildState,
  morning,
  type StateSpec,
} from '../../../../support/clusters/cluster-builder.ts';
import { type ChangeReading, meshViews, unreachable } from '../../../../support/reports/mesh-views.ts';

const names = Array.from({ length: 12 }, (_, index) => `gluster${index + 1}`);
const isOdd = (name: string) => Number(name.slice(7)) % 2 === 1;

function clusterOf(
  change: ChangeReading,
  silentMs: StateSpec['silentMs'] = {},
  forgetViewsOf: string[] = [],
) {
  const views = meshViews(names, change);
  for (const [server, ageMs] of Object.entries(silentMs)) {
    const view = views.get(server as ServerName)!;
    views.set(view.server, { ...view, heardAt: view.heardAt - ageMs });
  }
  for (const server of forgetViewsOf) views.delete(server as ServerName);
  const state = buildState(
    {
      servers: alikeServers(12, { b1: {} }),
      volumes: { a: { kind: 'distribute', bricks: ['gluster3:b1/a'] } },
    },
    { silentMs, rest: { views } },
  );
  return viewCluster(state, morning);
}

const told = (...input: Parameters<typeof clusterOf>) =>
  concludeMesh(clusterOf(...input)).map(({ code, subject }) => `${code} ${subject}`);

test('two halves that do not reach each other are one split and no blocked ways', () => {
  const [conclusion, ...rest] = concludeMesh(
    clusterOf((from, to) => (isOdd(from) === isOdd(to) ? {} : unreachable(2))),
  );
  expect(rest).toEqual([]);
  expect(conclusion?.sentence).toBe(
    'the storage network is split: gluster10, gluster12, gluster2, gluster4, gluster6 and gluster8 are online, but do not reach 6 others',
  );
});

test('a server that reaches no server is one conclusion and not eleven', () => {
  expect(told((from, to) => (from === 'gluster3' && from !== to ? unreachable(3) : {}))).toEqual([
    'path-blocked gluster3',
  ]);
});

test('a server that has just booted is neither cut off nor blocked, although the others have not reached it yet', () => {
  const toBooted = (to: string) => (to === 'gluster3' ? unreachable() : {});
  expect(told((from, to) => (from === 'gluster3' ? null : toBooted(to)))).toEqual([]);
  expect(told((from, to) => (from === 'gluster3' ? {} : toBooted(to)))).toEqual(['path-blocked gluster3']);
});

test('servers that died one after the other are not one cut', () => {
  const isDead = (name: string) => name === 'gluster3' || name === 'gluster7';
  expect(
    told((_, to) => (isDead(to) ? unreachable() : {}), { gluster3: 10_000, gluster7: 60_000 }).sort(),
  ).toEqual(['server-dead gluster3', 'server-dead gluster7']);
});

test.each<[string, Parameters<typeof clusterOf>, string[]]>([
  [
    'two that tried in vain are too few while nine have not tried',
    [
      (from, to) => (to !== 'gluster3' ? {} : ['gluster1', 'gluster2'].includes(from) ? unreachable() : null),
      { gluster3: 20_000 },
    ],
    [],
  ],
  [
    'three are enough, although the others heard it before it fell silent',
    [
      (from, to) => {
        if (to !== 'gluster3') return {};
        return ['gluster1', 'gluster2', 'gluster4'].includes(from)
          ? unreachable()
          : { answeredAt: morning - 30_000 };
      },
      { gluster3: 20_000 },
    ],
    ['server-dead gluster3'],
  ],
  [
    'an answer right after the last beat is no sign of life',
    [
      (from, to) => {
        if (to !== 'gluster3') return {};
        return isOdd(from) ? unreachable() : { answeredAt: morning - 18_000 };
      },
      { gluster3: 20_000 },
    ],
    ['server-dead gluster3'],
  ],
  [
    'one that reaches it later is, even if others do not',
    [
      (from, to) => {
        if (to !== 'gluster3') return {};
        return from === 'gluster1' ? { answeredAt: morning - 2_000 } : unreachable(1);
      },
      { gluster3: 20_000 },
    ],
    ['server-off-bus gluster3', 'path-blocked gluster3'],
  ],
  [
    'what a silent server said last counts for nothing',
    [(from, to) => (from === 'gluster3' && to === 'gluster5' ? unreachable(2) : {}), { gluster3: 20_000 }],
    ['server-off-bus gluster3'],
  ],
  [
    'a server that dies while it is off the bus is dead',
    [
      (_, to) => (to === 'gluster3' ? { ...unreachable(), answeredAt: morning - 10_000 } : {}),
      { gluster3: 60_000 },
    ],
    ['server-dead gluster3'],
  ],
  ['no server watches any server', [() => null, { gluster3: 20_000 }, names], []],
])('%s', (_, input, expected) => {
  expect(told(...input)).toEqual(expected);
});

test('the pairs that do not reach each other are told with their ports, as far as they are asked for', () => {
  const cluster = clusterOf((from, to) => {
    if (to === 'gluster2' && from === 'gluster1') return unreachable(2);
    if (to === 'gluster3' && from === 'gluster1') {
      return { closed: [50_000, 49_999].map((port) => ({ port, result: 'timeout' as const })) };
    }
    return to === 'gluster9' && from === 'gluster8' ? unreachable(2) : {};
  });
  expect(unreachablePairs(cluster, new Set(['gluster1', 'gluster2', 'gluster3'] as ServerName[]))).toEqual([
    { from: 'gluster1', to: 'gluster2', port: 24_007 },
    { from: 'gluster1', to: 'gluster3', port: 50_000 },
  ]);
});

test('whatever agents say, no server that is online is dead, nothing is reported twice, and the order of the views does not matter', async () => {
  const word = fc.constantFrom<ReturnType<ChangeReading>>(
    {},
    null,
    unreachable(),
    unreachable(1),
    { reach: 'suspect', result: 'timeout' },
    { result: 'refused' },
    { address: '10.0.0.9' },
    { address: null, reach: 'unreachable', result: 'no-name' },
    { closed: [{ port: 50_000, result: 'timeout' }] },
    { open: [50_000] },
  );
  const words = fc.array(word, { minLength: 144, maxLength: 144 });
  const silent = fc.subarray(names);
  await fc.assert(
    fc.property(words, silent, (said, silentOnes) => {
      const change: ChangeReading = (from, to) => said[names.indexOf(from) * 12 + names.indexOf(to)] ?? null;
      const cluster = clusterOf(change, Object.fromEntries(silentOnes.map((name) => [name, 20_000])));
      const conclusions = concludeMesh(cluster);
      for (const { code, subject } of conclusions)
        if (['server-dead', 'server-off-bus'].includes(code)) expect(silentOnes).toContain(subject);
      expect(new Set(conclusions.map(({ sentence }) => sentence)).size).toBe(conclusions.length);
      const turned = cluster.servers.map((server) =>
        server.view === null
          ? server
          : { ...server, view: { ...server.view, readings: new Map([...server.view.readings].reverse()) } },
      );
      const again = concludeMesh({ ...cluster, servers: turned });
      expect(again).toEqual(conclusions);
    }),
  );
});
