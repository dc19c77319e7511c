// The maintenance of one server after the other, as one activation after the other sees it.
import { describe, expect, test } from 'vitest';
import { startingMs } from '../../../../coordinator/core/health/expected-findings.ts';
import {
  beginMaintenance,
  settledMs,
  unseenMs,
} from '../../../../coordinator/core/maintenance/follow-maintenance.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { type ClusterIntent, defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  morning,
  onServer,
  type StateSpec,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { type ChangeReading, meshViews, unreachable } from '../../../support/reports/mesh-views.ts';
import { withUnfilled } from '../../../support/reports/section-changes.ts';

const servers = alikeServers(4, { b1: { freePercent: 50 }, b2: {} });
const films = {
  kind: 'replicate' as const,
  members: 3,
  bricks: [1, 2, 3].map((n) => `gluster${n}:b1/films`),
};
const cluster = { servers, volumes: { films } };
const hourMs = 3_600_000;

/** A coordinator that remembers nothing but the intent, so that a restart at any moment changes nothing. */
function coordinator(names: readonly string[], spec: StateSpec = {}) {
  const [first, ...others] = names as ServerName[];
  const request = { limitMs: hourMs, reason: null, by: 'ann', total: names.length };
  const maintenance = beginMaintenance([first!, ...others], request, morning);
  let now = morning;
  let intent: ClusterIntent = { ...defaultClusterIntent, maintenance };
  return {
    intent: () => intent,
    set(change: Partial<ClusterIntent['maintenance']>) {
      intent = { ...intent, maintenance: { ...intent.maintenance!, ...change } };
    },
    /** What is concluded `ms` later, where the reports are as `seen` says. */
    after(ms: number, seen: StateSpec = {}) {
      now += ms;
      const result = reconcile(
        buildState(cluster, { ...spec, ...seen, now, rest: { intent, ...seen.rest } }),
        now,
      );
      intent = result.followed?.intent ?? intent;
      return result;
    },
  };
}

const away = (name: string): StateSpec => ({ silentMs: { [name]: 90_000 } });
const healing = onServer('gluster1', ({ bricks }) => ({
  bricks: {
    kind: 'seen',
    seenAt: morning,
    value: seenValue(bricks).map((each) => ({ ...each, pendingHeals: 3 })),
  },
}));

test('a server that was offline is over when it is healed for a minute, and the next one follows', () => {
  const run = coordinator(['gluster2', 'gluster3']);
  run.after(10 * settledMs);
  expect(run.intent().maintenance).toMatchObject({ server: 'gluster2', leftAt: null });
  run.after(1_000, away('gluster2'));
  expect(run.intent().maintenance?.leftAt).not.toBeNull();
  run.after(5_000, { change: healing });
  run.after(settledMs, { change: healing });
  expect(run.intent().maintenance).toMatchObject({ server: 'gluster2', wellSince: null });
  run.after(1_000);
  run.after(settledMs - 1);
  expect(run.intent().maintenance?.server).toBe('gluster2');
  const { followed } = run.after(1);
  expect(followed?.message).toBe('the maintenance of gluster2 is over: it is online and healed');
  expect(run.intent().maintenance).toMatchObject({ server: 'gluster3', leftAt: null, next: [], total: 2 });
});

test('a brick that does not come back with its server is no longer expected', () => {
  const run = coordinator(['gluster2']);
  const change = onServer('gluster2', ({ bricks }) => ({
    bricks: {
      kind: 'seen',
      seenAt: morning,
      value: seenValue(bricks).map((each) => ({ ...each, isUp: false, pid: null })),
    },
  }));
  const isExpectedAfter = (ms: number) => {
    const finding = run.after(ms, { change }).findings.find(({ code }) => code === 'brick-down');
    return finding && finding.expected !== undefined;
  };
  expect([0, 2 * startingMs].map(isExpectedAfter)).toEqual([true, true]);
  run.after(1_000, away('gluster2'));
  expect([2 * startingMs, startingMs - 1, 1].map(isExpectedAfter)).toEqual([true, true, false]);
});

test.each<[string, StateSpec]>([
  ['has just started', { ...away('gluster2'), rest: { steadySince: morning } }],
  [
    'hears no server at all',
    { silentMs: Object.fromEntries(Object.keys(servers).map((name) => [name, 90_000])) },
  ],
])('a coordinator that %s does not take it for offline', (_, seen) => {
  const run = coordinator(['gluster2']);
  run.after(5_000, seen);
  expect(run.intent().maintenance?.leftAt).toBeNull();
});

test('a server is not offline while its glusterd responds to the others', () => {
  const run = coordinator(['gluster2']);
  const views = meshViews(Object.keys(servers));
  views.delete('gluster2' as ServerName);
  run.after(0, { ...away('gluster2'), rest: { views } });
  expect(run.intent().maintenance?.leftAt).toBeNull();
});

test.each<[string, ReturnType<ChangeReading>]>([
  ['cannot be reached', unreachable()],
  ['has booted, but not started glusterd yet', { result: 'refused' }],
])('a server that %s is offline', (_, reading) => {
  const run = coordinator(['gluster2']);
  const views = meshViews(Object.keys(servers), (_from, to) => (to === 'gluster2' ? reading : {}));
  views.delete('gluster2' as ServerName);
  run.after(0, { ...away('gluster2'), rest: { views } });
  expect(run.intent().maintenance?.leftAt).not.toBeNull();
});

test('a server is not back while another one cannot reach it', () => {
  const run = coordinator(['gluster2']);
  run.set({ leftAt: morning });
  const views = meshViews(Object.keys(servers), (from, to) =>
    from === 'gluster1' && to === 'gluster2' ? unreachable(2) : {},
  );
  run.after(0, { rest: { views } });
  expect(run.intent().maintenance?.wellSince).toBeNull();
  run.after(0);
  expect(run.intent().maintenance?.wellSince).toBe(morning);
});

test('a server is not back with a wiped brick', () => {
  const run = coordinator(['gluster2']);
  run.set({ leftAt: morning });
  const change = withUnfilled('gluster2', { isRootDirty: false });
  const { unfilledSince = {} } = run.after(0, { change });
  run.after(settledMs, { change, rest: { unfilledSince } });
  expect(run.intent().maintenance).toMatchObject({ server: 'gluster2', wellSince: null });
});

test('one that did not restart is over some time after its work was reported as done', () => {
  const run = coordinator(['gluster2']);
  run.set({ doneAt: morning });
  run.after(0);
  run.after(unseenMs - 1);
  expect(run.intent().maintenance?.server).toBe('gluster2');
  run.after(1);
  expect(run.intent()).toEqual(defaultClusterIntent);
});

describe('after the clock was set back by a month', () => {
  const monthMs = 30 * 24 * hourMs;

  test('a server that is back and healed is over within the usual time', () => {
    const run = coordinator(['gluster2']);
    run.set({ leftAt: morning, wellSince: morning });
    run.after(-monthMs);
    run.after(settledMs);
    expect(run.intent()).toEqual(defaultClusterIntent);
  });

  test('so is one whose work was reported as done', () => {
    const run = coordinator(['gluster2']);
    run.set({ doneAt: morning });
    run.after(-monthMs);
    run.after(unseenMs);
    expect(run.intent()).toEqual(defaultClusterIntent);
  });

  test('a server that stays away has no longer than its limit', () => {
    const run = coordinator(['gluster2']);
    run.after(-monthMs, away('gluster2'));
    run.after(hourMs - 1, away('gluster2'));
    expect(run.intent().maintenance?.server).toBe('gluster2');
    run.after(1, away('gluster2'));
    expect(run.intent()).toEqual(defaultClusterIntent);
  });
});

test('at its limit it ends, for those that would follow, too', () => {
  const run = coordinator(['gluster2', 'gluster3']);
  const { followed, findings } = run.after(hourMs, away('gluster2'));
  expect(followed?.message).toMatch(/^the maintenance of gluster2 has ended at its limit/);
  expect(run.intent()).toEqual(defaultClusterIntent);
  expect(findings.filter(({ expected }) => expected !== undefined)).toEqual([]);
});

test('nothing is changed meanwhile, although a volume is below its threshold', () => {
  const full = { policies: { films: { ...autoPolicy, level: { freePercent: 90 } } } };
  const { decisions, orders } = coordinator(['gluster2'], full).after(0);
  expect(decisions[0]?.reasons).toEqual(['gluster2 is in maintenance']);
  expect(orders).toEqual([]);
});

test('its outage is expected, and one that costs files or concerns another server is not', () => {
  const names = Object.keys(servers);
  const dead = (...gone: string[]): StateSpec => {
    const views = meshViews(names, (_, to) => (gone.includes(to) ? unreachable() : {}));
    for (const name of gone) views.delete(name as ServerName);
    return { silentMs: Object.fromEntries(gone.map((name) => [name, 20_000])), rest: { views } };
  };
  const codes = (spec: StateSpec) =>
    coordinator(['gluster2'])
      .after(0, spec)
      .findings.filter(({ severity, expected }) => severity === 'critical' && expected === undefined)
      .map(({ code, subject }) => `${code} ${subject}`);
  expect(codes(dead('gluster2'))).toEqual([]);
  const both = codes(dead('gluster2', 'gluster3'));
  expect(both).toContain('subvolume-down films/1');
  expect(both.join()).toMatch(/gluster3/);
  expect(both.join()).not.toMatch(/brick-down gluster2/);
});
