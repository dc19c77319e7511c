// From a declaration to the bundles: the same bytes for the same input, a generation that only grows, and who is told again.
import { describe, expect, test } from 'vitest';
import type { Reconciliation, State } from '../../../../coordinator/core/cluster/state.ts';
import { contentFor, whyTooLarge } from '../../../../coordinator/core/configuration/compile-bundles.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { hashOfContent } from '../../../../shared/model/configuration/bundle.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';

const spec: ClusterSpec = { servers: alikeServers(2, { b1: {} }), volumes: {} };
const both = declare({ gluster2: '10.0.0.2 g2', gluster1: '10.0.0.1', 'client:web': '10.0.0.9' });
const other = declare({ gluster2: '10.0.0.2', gluster1: '10.0.0.1', 'client:web': '10.0.0.9' });
const hashOf = (cluster: DeclaredCluster, server = 'gluster1') => contentFor(cluster, server).hash;

/** What servers say that they have taken: generation and hash. */
type Taken = Record<string, [number, string | null]>;

function stateWith(cluster: DeclaredCluster | null, taken: Taken = {}, options = {}): State {
  return buildState(spec, {
    change: (report) => {
      const [generation, hash] = taken[report.server] ?? [0, null];
      const value = { generation, hash, parts: {} };
      const configuration = { kind: 'seen' as const, seenAt: morning, value };
      return { ...report, sections: { ...report.sections, configuration } };
    },
    rest: { declaration: cluster === null ? null : { cluster, changedAt: morning } },
    ...options,
  });
}

/** The state after `before` was saved and read again. */
function saved(state: State, before: Reconciliation): State {
  const changed = before.configurations.map((each) => [each.server, each] as const);
  return {
    ...state,
    configurations: new Map([...state.configurations, ...changed]),
    behindSince: before.behindSince,
  };
}

const inWords = ({ bundles }: Reconciliation) =>
  bundles.map(({ server, generation, content }) => `${server} ${generation} ${content.hosts.length}`);

test('every machine is to have the names of all, sorted, the canonical one first, whatever the order of the file', () => {
  const { content, hash } = contentFor(both, 'web');
  expect(content).toEqual({
    drift: 'repair',
    hosts: [
      { address: '10.0.0.1', names: ['gluster1'] },
      { address: '10.0.0.2', names: ['gluster2', 'g2'] },
      { address: '10.0.0.9', names: ['web'] },
    ],
  });
  const reversed = { ...both, servers: [...both.servers].reverse() };
  expect(JSON.stringify(contentFor(reversed, 'web').content)).toBe(JSON.stringify(content));
  expect([hashOf(reversed), hashOfContent(content)]).toEqual([hash, hash]);
});

test('nothing is pushed while nothing is declared', () => {
  expect(reconcile(stateWith(null), morning)).toMatchObject({ configurations: [], bundles: [] });
});

test('who is heard and has not taken it is told, with the epoch; a machine without an agent waits', () => {
  const first = reconcile(stateWith(both), morning);
  expect(first.configurations.map(({ server, generation }) => `${server} ${generation}`)).toEqual([
    'gluster1 1',
    'gluster2 1',
    'web 1',
  ]);
  expect(inWords(first)).toEqual(['gluster1 1 3', 'gluster2 1 3']);
  expect(first.bundles[0]).toMatchObject({ kind: 'bundle', epoch: stateWith(both).epoch });
  const again = reconcile(saved(stateWith(both, { gluster1: [1, hashOf(both)] }), first), morning);
  expect(again.configurations).toEqual([]);
  expect(inWords(again)).toEqual(['gluster2 1 3']);
  expect([...again.behindSince.keys()]).toEqual(['gluster2']);
});

test('a silent server is told when it is heard again', () => {
  const silent = stateWith(both, {}, { silentMs: { gluster2: 90_000 } });
  expect(inWords(reconcile(silent, morning))).toEqual(['gluster1 1 3']);
});

test('a server whose privileged process does not run is told when that is back', () => {
  const { servers } = stateWith(both);
  const second = servers.get('gluster2' as ServerName)!;
  const configuration = {
    ...{ kind: 'failed' as const, failedAt: morning, lastSeenAt: null },
    ...{ code: 'privileged-unavailable', message: 'no response' },
  };
  const report = { ...second.report, sections: { ...second.report.sections, configuration } };
  const state = {
    ...stateWith(both),
    servers: new Map([...servers, [second.report.server, { ...second, report }]]),
  };
  const found = reconcile(state, morning);
  expect([inWords(found), [...found.behindSince.keys()]]).toEqual([
    ['gluster1 1 3'],
    ['gluster1', 'gluster2'],
  ]);
});

test('nothing is said while everything stands still', () => {
  const state = stateWith(both);
  const frozen = { ...state, intent: { ...state.intent, isFrozen: true } };
  expect(reconcile(frozen, morning).bundles).toEqual([]);
});

describe('the generation', () => {
  const first = reconcile(stateWith(both), morning);
  const generations = (state: State) =>
    Object.fromEntries(
      reconcile(state, morning).configurations.map(({ server, generation }) => [server, generation]),
    );

  test('grows with the content, and with nothing else', () => {
    expect(generations(saved(stateWith(both), first))).toEqual({});
    expect(generations(saved(stateWith(other), first))).toEqual({ gluster1: 2, gluster2: 2, web: 2 });
  });

  test('goes above what a server has taken before the database was restored', () => {
    const ahead = {
      gluster1: [7, hashOf(other)] as [number, string],
      gluster2: [7, hashOf(both)] as [number, string],
    };
    const state = saved(stateWith(both, ahead), first);
    expect(generations(state)).toEqual({ gluster1: 8, gluster2: 7 });
    expect(inWords(reconcile(state, morning))).toEqual(['gluster1 8 3']);
    expect(generations(saved(stateWith(both, { gluster1: [1, hashOf(other)] }), first))).toEqual({
      gluster1: 2,
    });
  });

  test('does not follow a server that says what cannot be', () => {
    const mad = stateWith(both, { gluster1: [999_999_999_999, hashOf(other)] });
    expect(generations(saved(mad, first))).toEqual({});
  });
});

test('a machine that is taken out gets an empty block, and the others a block without it', () => {
  const first = reconcile(stateWith(both), morning);
  const one = declare({ gluster1: '10.0.0.1' });
  const next = reconcile(saved(stateWith(one), first), morning);
  expect(inWords(next)).toEqual(['gluster1 2 1', 'gluster2 2 0']);
});

test('a machine that is taken out and never had an agent is not thought of again before it has one', () => {
  const first = reconcile(stateWith(both), morning);
  const next = reconcile(saved(stateWith(declare({ gluster1: '10.0.0.1' })), first), morning);
  expect(next.configurations.map(({ server }) => server)).toEqual(['gluster1', 'gluster2']);
});

test('since when a server is behind is remembered while it is, and forgotten when it has taken it', () => {
  const first = reconcile(stateWith(both), morning);
  const later = reconcile(saved(stateWith(both), first), morning + 1_000);
  expect(later.behindSince.get('gluster1' as never)).toBe(morning);
  const taken = { gluster1: [1, hashOf(both)] as [number, string] };
  expect(reconcile(saved(stateWith(both, taken), later), morning).behindSince.has('gluster1' as never)).toBe(
    false,
  );
});

test('a declaration that no agent could take is refused in words', () => {
  expect(whyTooLarge(both)).toBeNull();
  const long = 'a'.repeat(250);
  const names = Array.from({ length: 1_000 }, (_, index) => [
    `${long}${index}`.slice(-253),
    `10.0.${index >> 8}.${index & 255}`,
  ]);
  expect(whyTooLarge(declare(Object.fromEntries(names)))).toMatch(/and the maximum is 260000/);
});
