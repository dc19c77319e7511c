// What follows from the report of a crash: the finding, closed gates, the marking of a survivor, a proposal, and the end.
import { describe, expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { closedReplacementGates } from '../../../../coordinator/core/gates/replacement-gates.ts';
import { closedGates } from '../../../../coordinator/core/gates/volume-gates.ts';
import { replacementStakes } from '../../../../coordinator/core/plans/risks/brick-stakes.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { findBrick } from '../../../../coordinator/core/redundancy/brick-in-set.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  morning,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { crashedAt, crashOn, lostSince, markedOn } from '../../../support/clusters/crashes.ts';
import { previewRepair, withFindings } from '../../../support/plans/repairs.ts';
import { bricksOn } from '../../../support/plans/replacement-cases.ts';

type Change = (report: Report) => Report;

const specs = [1, 2, 3].map((number) => `gluster${number}:b1/vol1-1`);
const types = {
  replica: { kind: 'replicate', members: 3, bricks: specs },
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
  const done = markedOn('gluster2', ['gluster1']);
  const busy = { pendingHeals: 1, lingeringHeals: 1 };

  test.each<[string, keyof typeof types, Change[], string[], RegExp]>([
    ['of a replica is healed', 'replica', [first], ['mark-changes gluster2'], /No action/],
    ['of an arbiter is healed', 'arbiter', [third], ['mark-changes gluster1'], /No action/],
    [
      'of a fragment is healed',
      'disperse',
      [crashOn('gluster1', { hadPendingHeals: true })],
      ['mark-changes gluster2'],
      /No action/,
    ],
    ['of two replicas is proposed', 'replica', [first, second], [], /more than one.*mortar repair/],
    ['of both data bricks is not healed from the arbiter', 'arbiter', [first, second], [], /compares/],
    ['of too many fragments is not healed', 'disperse', [first, second], [], /compares/],
    ['of all bricks is not healed', 'replica', [first, second, third], [], /compares/],
    ['without copies is only told', 'distribute', [first], [], /no second copy/],
    [
      'waits for a brick that is down',
      'replica',
      [first, on('gluster3', { isUp: false })],
      [],
      /gluster3.* up/,
    ],
    [
      'is healed after an earlier restart of a survivor',
      'replica',
      [first, on('gluster3', { restartedAt: crashedAt - 1 })],
      ['mark-changes gluster2'],
      /No action/,
    ],
    [
      'is proposed after a later one',
      'replica',
      [first, on('gluster3', { restartedAt: crashedAt + 1 })],
      [],
      /did not stay up.*mortar repair/,
    ],
    [
      'is proposed beside corrupt files',
      'replica',
      [first, on('gluster3', { hasCorruptFiles: true })],
      [],
      /corrupt.*mortar repair/,
    ],
    [
      'needs no order while it is marked',
      'replica',
      [first, markedOn('gluster2', ['gluster1'], { status: 'running' })],
      [],
      /No action/,
    ],
    [
      'gets the next order when the marking rests',
      'replica',
      [first, markedOn('gluster2', ['gluster1'], { status: 'waiting' })],
      ['mark-changes gluster2'],
      /No action/,
    ],
    [
      'gets none if a survivor has restarted meanwhile',
      'replica',
      [
        first,
        markedOn('gluster2', ['gluster1'], { status: 'waiting' }),
        on('gluster3', { restartedAt: morning }),
      ],
      [],
      /did not stay up/,
    ],
    [
      'names the error of its marking',
      'replica',
      [first, markedOn('gluster2', ['gluster1'], { status: 'failed', problem: 'no luck' })],
      [],
      /no luck/,
    ],
    ['is not settled by the heal alone', 'replica', [first, done], [], /No action/],
    [
      'is not settled during it',
      'replica',
      [first, done, on('gluster3', busy)],
      ['mark-changes gluster2'],
      /No action/,
    ],
    [
      'is not settled while a count is unknown',
      'replica',
      [first, done, on('gluster1', { pendingHeals: null })],
      ['mark-changes gluster2'],
      /No action/,
    ],
    [
      'is not settled while fragments are marked',
      'disperse',
      [
        first,
        done,
        ...['gluster1', 'gluster2', 'gluster3'].map((name) => on(name, { ...busy, isOnlyBusy: false })),
      ],
      ['mark-changes gluster2'],
      /No action/,
    ],
    [
      'is marked again after a second one',
      'replica',
      [crashOn('gluster1', { id: 'second' }), done],
      ['mark-changes gluster2'],
      /No action/,
    ],
    [
      'is not settled if the brick that marked it crashes',
      'replica',
      [first, done, second],
      [],
      /more than one/,
    ],
  ])('%s', (_, type, changes, orders, words) => {
    const state = stateWith(type, changes);
    expect(choresOf(state).map(({ kind, server }) => `${kind} ${server}`)).toEqual(orders);
    const { severity, sentence, remedy, command } = findingOf(state)!;
    expect(severity).toBe('warning');
    expect(`${sentence} ${remedy} ${command}`).toMatch(words);
  });

  test('has a window that holds by the clock of the survivor', () => {
    const behind: Change = (report) =>
      report.server === 'gluster2' ? { ...report, sentAt: report.sentAt - 3_600_000 } : report;
    expect(choresOf(stateWith('replica', [first]))).toMatchObject([
      { since: lostSince, crashed: [{ host: 'gluster1' }] },
    ]);
    expect(choresOf(stateWith('replica', [first, behind]))).toMatchObject([{ since: lostSince - 3_600_000 }]);
  });
});

describe('the repair', () => {
  test('is proposed in mode off, and its approval starts the marking', () => {
    const state = stateWith('replica', [first], 'off');
    expect(choresOf(state)).toEqual([]);
    expect(reconcile(withFindings(state), morning).plans).toMatchObject([
      {
        status: 'proposed',
        plan: { steps: [{ kind: 'approve-heal', server: 'gluster1', crash: 'gluster1' }] },
      },
    ]);
    const approved = stateWith('replica', [crashOn('gluster1', { isApproved: true })], 'off');
    expect(
      reconcile(approved, morning).ordersToSend.map(({ step, isWithdrawn }) => [step.kind, isWithdrawn]),
    ).toEqual([['mark-changes', undefined]]);
  });

  test('names the loss if the survivors may be behind', () => {
    const codesOf = (change: Change) =>
      previewRepair(stateWith('replica', [change], 'off'), 'brick-crashed', 'vol1').plan?.risks?.map(
        ({ code }) => code,
      ) ?? [];
    expect(codesOf(first)).toEqual([]);
    expect(codesOf(crashOn('gluster1', { hadPendingHeals: true }))).toEqual(['only-copy-lost']);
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
