// What follows from the report of a crash: the finding, closed gates, the repair of a fenced brick, a proposal, and the end.
import { describe, expect, test } from 'vitest';
import { dueCrashChores } from '../../../../coordinator/core/chores/heal-crashes.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { closedReplacementGates } from '../../../../coordinator/core/gates/replacement-gates.ts';
import { closedGates } from '../../../../coordinator/core/gates/volume-gates.ts';
import { replacementStakes } from '../../../../coordinator/core/plans/risks/brick-stakes.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { findBrick } from '../../../../coordinator/core/redundancy/brick-in-set.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { volumeIdOf } from '../../../support/clusters/build-gluster.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  morning,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { crashedAt, crashOn, fencedOn, lostSince } from '../../../support/clusters/crashes.ts';
import { previewRepair, withFindings } from '../../../support/plans/repairs.ts';
import { bricksOn } from '../../../support/plans/replacement-cases.ts';

type Change = (report: Report) => Report;

const specs = [1, 2, 3].map((number) => `gluster${number}:b1/vol1-1`);
const types = {
  replica: { kind: 'replicate', members: 3, bricks: specs },
  pair: { kind: 'replicate', members: 2, bricks: specs.slice(0, 2) },
  arbiter: { kind: 'arbiter', members: 3, bricks: specs },
  disperse: { kind: 'disperse', members: 3, redundancy: 1, bricks: specs },
  distribute: { kind: 'distribute', members: 1, bricks: specs },
} satisfies Record<string, VolumeSpec>;
const on = (server: string, values: object): Change => bricksOn(server, values).change!;
const [first, second, third] = [crashOn('gluster1'), crashOn('gluster2'), crashOn('gluster3')];

function stateWith(type: keyof typeof types, changes: Change[], mode: 'plan' | 'off' = 'plan'): State {
  const change: Change = (report) =>
    changes.reduce((changed, each) => each(changed), { ...report, ticket: 'a'.repeat(16) } as Report);
  return buildState(
    { servers: alikeServers(3, { b1: {}, b2: {} }), volumes: { vol1: types[type] } },
    { change, policies: { vol1: { ...autoPolicy, mode } } },
  );
}

function choresOf(state: State) {
  return [...(reconcile(state, morning).chores?.values() ?? [])]
    .map(({ order }) => order.step)
    .filter(({ kind }) => kind !== 'scrub-brick' && kind !== 'reclaim-space');
}

const findingOf = (state: State) =>
  reconcile(state, morning).findings.find(({ code }) => code === 'brick-crashed');

describe('a crash', () => {
  const [fenced, mended] = [fencedOn('gluster1'), crashOn('gluster1', { isMended: true })];
  const busy = { pendingHeals: 1, lingeringHeals: 1 };
  const repair = ['mend-brick gluster1'];
  const survivor = (values: object) => [fenced, on('gluster3', values)];

  // biome-ignore format: one row per line
  test.each<[string, keyof typeof types, Change[], string[], RegExp]>([
    ['of a replica is repaired', 'replica', [fenced], repair, /stays down.*No action/],
    ['of an arbiter is repaired', 'arbiter', [fencedOn('gluster3')], ['mend-brick gluster3'], /No action/],
    ['of a fragment is repaired', 'disperse', [fencedOn('gluster1', { hadPendingHeals: true })], repair, /No action/],
    ['is not what an old copy is called', 'replica', [fencedOn('gluster1', { cause: 'outdated' })], repair, /in an earlier state/],
    ['of the others lets no old copy start', 'arbiter', [fencedOn('gluster1', { cause: 'outdated' }), second], [], /old files.*mortar repair/],
    ['of a brick that serves is only compared', 'replica', [first], [], /serves unrepaired/],
    ['of two replicas is proposed', 'replica', [fenced, second], [], /more than one.*mortar repair/],
    ['of all bricks is not repaired', 'replica', [first, second, third], [], /compares/],
    ['without copies is only told', 'distribute', [first], [], /no second copy/],
    ['waits for a brick that is down', 'replica', survivor({ isUp: false }), [], /gluster3.* up.*unfence on gluster1: .*old data/],
    ['is repaired after a restart of a survivor', 'replica', survivor({ restartedAt: crashedAt + 1 }), repair, /No action/],
    ['of a pair is repaired after an earlier restart', 'pair', [fenced, on('gluster2', { restartedAt: crashedAt - 1 })], repair, /No action/],
    ['of a pair is proposed after a later one', 'pair', [fenced, on('gluster2', { restartedAt: crashedAt + 1 })], [], /did not stay up.*mortar repair/],
    ['is proposed beside corrupt files', 'replica', survivor({ hasCorruptFiles: true }), [], /corrupt.*mortar repair/],
    ['needs no order during its repair', 'replica', [fenced, on('gluster1', { mending: { problem: null } })], [], /No action/],
    ['names the error of its repair', 'replica', [fenced, on('gluster1', { mending: { problem: 'no luck' } })], repair, /no luck/],
    ['is not settled by the repair alone', 'replica', [mended], [], /No action/],
    ['gets index heals after it', 'replica', [mended, on('gluster3', busy)], repair, /No action/],
    ])('%s', (_, type, changes, orders, words) => {
    const state = stateWith(type, changes);
    expect(choresOf(state).map(({ kind, server }) => `${kind} ${server}`)).toEqual(orders);
    const { severity, sentence, remedy, command } = findingOf(state)!;
    expect(severity).toBe('warning');
    expect(`${sentence} ${remedy} ${command}`).toMatch(words);
  });

  test('waits for an approval, and not for the end of a repair of differences, which needs the brick', () => {
    const goal = {
      kind: 'repair',
      code: 'copies-differ',
      subject: 'vol1',
      volume: 'vol1',
      volumeId: volumeIdOf('vol1'),
    };
    const record = {
      plan: { id: 'repair', goal, steps: [] },
      status: 'running',
      steps: [{ status: 'waiting' }],
      endedAt: null,
    };
    const dueWith = (change: Change) => {
      const state = stateWith('replica', [change]);
      return dueCrashChores(
        { ...state, plans: new Map([['repair', record]]) as never },
        viewCluster(state, morning),
        new Map(),
      );
    };
    expect(dueWith(fenced)).toEqual([]);
    expect(dueWith(fencedOn('gluster1', { isApproved: true }))).toMatchObject([{ kind: 'mend-brick' }]);
  });

  test('has a window that holds by the slowest clock', () => {
    const behind: Change = (report) =>
      report.server === 'gluster2' ? { ...report, sentAt: report.sentAt - 3_600_000 } : report;
    expect(choresOf(stateWith('replica', [fenced]))).toMatchObject([{ since: lostSince }]);
    expect(choresOf(stateWith('replica', [fenced, behind]))).toMatchObject([
      { since: lostSince - 3_600_000 },
    ]);
  });

  test.each(['arbiter', 'disperse'] as const)(
    'of the only other data of %s only starts the brick',
    (type) => {
      expect(choresOf(stateWith(type, [fenced, second]))).toMatchObject([
        { kind: 'mend-brick', since: null },
      ]);
    },
  );
});

describe('the repair', () => {
  test('is proposed in mode off, and its approval starts it', () => {
    const state = stateWith('replica', [fencedOn('gluster1')], 'off');
    expect(choresOf(state)).toEqual([]);
    expect(reconcile(withFindings(state), morning).plans).toMatchObject([
      {
        status: 'proposed',
        plan: { steps: [{ kind: 'approve-heal', server: 'gluster1', crash: 'gluster1' }] },
      },
    ]);
    const approved = stateWith('replica', [fencedOn('gluster1', { isApproved: true })], 'off');
    expect(
      reconcile(approved, morning).ordersToSend.map(({ step, isWithdrawn }) => [step.kind, isWithdrawn]),
    ).toEqual([['mend-brick', undefined]]);
  });

  test('names the loss if the survivors may be behind', () => {
    const codesOf = (change: Change) =>
      previewRepair(stateWith('replica', [change], 'off'), 'brick-crashed', 'vol1').plan?.risks?.map(
        ({ code }) => code,
      ) ?? [];
    expect(codesOf(fencedOn('gluster1'))).toEqual([]);
    expect(codesOf(fencedOn('gluster1', { hadPendingHeals: true }))).toEqual(['only-copy-lost']);
  });
});

describe('a crashed brick', () => {
  const unchecked = [expect.stringMatching(/gluster1.* are unchecked after a crash/)];
  const viewOf = (changes: Change[]) => {
    const state = stateWith('replica', changes);
    const cluster = viewCluster(state, morning);
    const volume = cluster.volumes[0]!;
    return { state, cluster, volume, brick: (at: number) => findBrick(volume, volume.volume.bricks[at]!)! };
  };

  test('closes the gate of moves', () => {
    const { cluster, volume } = viewOf([first]);
    expect(closedGates({ cluster, volume })).toEqual(unchecked);
  });

  test('can be replaced, but is no source for the replacement of another live brick', () => {
    const { cluster, volume, brick } = viewOf([first]);
    expect(closedReplacementGates({ cluster, volume }, brick(0))).toEqual([]);
    expect(closedReplacementGates({ cluster, volume }, brick(1))).toEqual(unchecked);
  });

  test('is a named risk when a dead brick is replaced', () => {
    const { state, cluster, volume } = viewOf([first, on('gluster2', { isUp: false })]);
    const step = { volumeId: volume.volume.id, old: volume.volume.bricks[1] } as never;
    expect(replacementStakes(step, { state, cluster, steps: [], pending: [] })).toMatchObject([
      { losses: [{ code: 'outdated-copies' }] },
    ]);
  });
});

test('a server that was dead stays a finding until its agent is heard again', () => {
  const state = stateWith('replica', []);
  const findings = [{ code: 'server-dead', subject: 'gluster1', sentence: 'gluster1 is dead' }] as never;
  const codesAt = (now: number) => reconcile({ ...state, findings }, now).findings.map(({ code }) => code);
  expect(codesAt(morning + 6_000)).toContain('server-dead');
  expect(codesAt(morning + 20_000).filter((code) => code.startsWith('server-'))).toEqual([
    'server-dead',
    'server-silent',
    'server-silent',
  ]);
  expect(codesAt(morning)).not.toContain('server-dead');
});

test('a crash stays a finding while a restarted agent has not read its bricks', () => {
  const { findings } = reconcile(stateWith('replica', [first]), morning);
  const bricks = {
    kind: 'failed',
    failedAt: morning,
    code: 'internal',
    message: 'not yet',
    lastSeenAt: null,
  } as const;
  const unread: Change = (report) =>
    report.server === 'gluster1' ? { ...report, sections: { ...report.sections, bricks } } : report;
  expect(findingOf({ ...stateWith('replica', [unread]), findings })).toBeDefined();
  expect(findingOf({ ...stateWith('replica', []), findings })).toBeUndefined();
});
