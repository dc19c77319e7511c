// Which copies the repairs of split-brain and stuck heals give up, and when they refuse.
import { describe, expect, test } from 'vitest';
import type { State } from '../../../../../coordinator/core/cluster/state.ts';
import { discardCopiesRule } from '../../../../../coordinator/core/execution/rules/copy-rules.ts';
import { withStep } from '../../../../../coordinator/core/execution/step-progress.ts';
import { resolveSplitBrain } from '../../../../../coordinator/core/goals/repairs/split-brain-repair.ts';
import type { PlanFor, Preview } from '../../../../../coordinator/core/plans/goal-rule.ts';
import { reconcile } from '../../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { PlanRecord } from '../../../../../shared/model/plan/plan.ts';
import type { RepairChoices } from '../../../../../shared/model/plan/repair.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import type { HealEntry } from '../../../../../shared/model/report/heal-entries.ts';
import { morning } from '../../../../support/clusters/cluster-builder.ts';
import { approveRepair, previewRepair, withFindings } from '../../../../support/plans/repairs.ts';
import {
  brickOn,
  disputed,
  entry,
  gfidOf,
  inspectedState,
  nameless,
} from '../../../../support/reports/inspected-state.ts';

const preview = (state: State, choices: RepairChoices): Preview =>
  previewRepair(state, 'split-brain', 'vol1', choices);
const discards = ({ plan }: Preview): StepOf<'discard-copies'>[] =>
  plan?.steps.filter((step) => step.kind === 'discard-copies') ?? [];

const pair = inspectedState(disputed);
const withEmptyThird = inspectedState([
  entry({ data: [2, 3] }),
  entry({ data: [1, 3] }, { modifiedAt: 1 }),
  entry({}, { sizeBytes: 0, modifiedAt: morning }),
]);
const modes = inspectedState([
  entry({ metadata: [2] }),
  entry({ metadata: [1], data: [1] }, { mode: 0o600 }),
]);
const emptyTree = { files: 0, bytes: 0, newestAt: 0, examples: [], sharded: [] };
const directory = (gfid: number, ...parent: number[]): HealEntry =>
  entry({ parent }, { gfid: gfidOf(gfid), type: 'directory' }, { tree: emptyTree });
const spread = (...second: (HealEntry | HealEntry[])[]): State =>
  inspectedState([directory(2, 2), directory(3, 1), ...second], { members: 2 });

function withPaths(paths: readonly string[]): State {
  return inspectedState(
    [2, 1].map((blamed) =>
      paths.map((path, at) => entry({ data: [blamed] }, {}, { path, gfid: gfidOf(at + 2) })),
    ),
  );
}

test.each<[string, State, string, number[]]>([
  ['a brick', pair, brickOn(1), [2]],
  ['a server', pair, 'gluster2', [1]],
  ['the newest', pair, 'newest', [1]],
  ['the largest', pair, 'largest', [2]],
  ['the newest, but not the empty file of a new brick', withEmptyThird, 'newest', [2, 3]],
  ['the same directory in all subvolumes', spread(directory(3, 4), directory(2, 3)), 'gluster1', [2, 3]],
])('keeps %s, and saves all others before it discards one', (_, state, keep, losers) => {
  const { plan } = approveRepair(state, preview(state, { keep }));
  expect(plan.steps.slice(0, -1).map(({ kind, server }) => `${kind} ${server}`)).toEqual(
    ['save', 'discard'].flatMap((verb) => losers.map((number) => `${verb}-copies gluster${number}`)),
  );
  expect(plan.risks?.map(({ code }) => code)).toEqual(['copies-discarded']);
});

test.each<[string, State, RepairChoices]>([
  ['choose the copy to keep', pair, {}],
  ['"latest" is not a brick or server of vol1', pair, { keep: 'latest' }],
  ['the finding has no entry /b', pair, { keep: 'newest', paths: ['b'] }],
  ['"newest" applies to several copies', withPaths(['a']), { keep: 'newest' }],
  [
    'an arbiter has no content',
    inspectedState([...disputed, entry()], { kind: 'arbiter' }),
    { keep: 'gluster3' },
  ],
  ['do not show which owner or mode', modes, { keep: 'newest' }],
  [
    'could mix the shards',
    inspectedState(disputed, { options: { 'features.shard': 'on' } }),
    { keep: 'largest' },
  ],
  ['rules only compare files', spread(), { keep: 'newest' }],
  ['subvolume 2 has no current copy', spread(directory(3), directory(3)), { keep: 'gluster1' }],
  ['not all subvolumes are compared', spread([], []), { keep: 'gluster1' }],
  [
    'subvolume 1 has no current copy',
    inspectedState([directory(2, 3), directory(3, 3), directory(4)]),
    { keep: 'gluster3' },
  ],
  [
    'subvolume 1 has no current copy',
    inspectedState([directory(2), directory(3, 1), directory(2)], { kind: 'arbiter' }),
    { keep: 'gluster1' },
  ],
  ['must be up', inspectedState(disputed, {}, { isUp: false }), { keep: 'gluster2' }],
])('refuses: %s', (sentence, state, choices) => {
  expect(() => approveRepair(state, preview(state, choices))).toThrow(sentence);
});

test('a time that a heal may have copied is marked, and decides nothing', () => {
  const state = inspectedState([
    entry({ data: [2] }, { modifiedAt: 4_999 }),
    entry({ data: [1] }, { modifiedAt: 5_001 }),
  ]);
  const { plan, guidance } = preview(state, { keep: 'newest' });
  expect(plan).toBeNull();
  expect(guidance?.details[0]?.title).toContain('a heal may have copied the time');
});

test('never starts automatically', () => {
  expect(reconcile(withFindings(pair), morning)).toMatchObject({ plans: [], orders: [] });
});

test('a dispute about the mode does not discard new content', () => {
  expect(discards(preview(modes, { keep: 'gluster1' }))[0]?.copies[0]?.loses).toMatchObject({
    aspects: ['metadata'],
  });
});

test.each([
  ['/up', ['up']],
  ['up/', ['up/a\\012b']],
  ['/up/a\nb', ['up/a\\012b']],
  ['/', ['.']],
])('the path %j selects %j', (path, wanted) => {
  const found = preview(withPaths(['.', 'up', 'up/a\\012b', 'upper']), { keep: 'gluster1', paths: [path] });
  expect(discards(found)[0]?.copies.map((copy) => copy.path)).toEqual(wanted);
});

test('a plan says that it covers only a part', () => {
  const { plan } = preview(withPaths(Array.from({ length: 150 }, (_, at) => `f${at}`)), { keep: 'gluster1' });
  expect(plan?.reasons.join()).toContain('128 of 150 entries');
});

test('a plan outlasts new conflicts, but not a change of its copies', () => {
  const shown = preview(withPaths(['a']), { keep: 'gluster1' });
  expect(approveRepair(withPaths(['a', 'b']), shown).status).toBe('running');
  expect(() => approveRepair(pair, shown)).toThrow('has changed');
});

test('a plan waits while one of its entries is compared again, and ends if that is no longer in conflict', () => {
  const both = withPaths(['a', 'b']);
  const approved = approveRepair(both, preview(both, { keep: 'gluster1' }));
  const activate = (...second: HealEntry[]) => {
    const state = inspectedState([
      ['a', 'b'].map((path, at) => entry({ data: [2] }, {}, { path, gfid: gfidOf(at + 2) })),
      [entry({ data: [1] }), ...second],
    ]);
    return reconcile({ ...withFindings(state), plans: new Map([[approved.plan.id, approved]]) }, morning);
  };
  const waiting = activate();
  expect(waiting.orders).toEqual([]);
  expect(waiting.plans[0]?.status).toBe('running');
  expect(waiting.plans[0]?.steps[0]?.message).toBe('waiting: /b: its copies are not compared yet');
  expect(activate(entry({}, {}, { path: 'b', gfid: gfidOf(3) })).plans[0]?.status).toBe('cancelled');
});

/** Activates a plan that has saved its copies, after `attempts` refused orders to discard them. */
function afterSaving(state: State, attempts: number, record?: PlanRecord) {
  const approved = approveRepair(pair, preview(pair, { keep: 'gluster2' }));
  const saved = withStep(approved, 0, { status: 'done', attempts: 1, endedAt: morning });
  const current = record ?? withStep(saved, 1, { attempts, refusals: attempts });
  return reconcile({ ...withFindings(state), plans: new Map([[current.plan.id, current]]) }, morning);
}

describe.each([0, 4])('after %i attempts to discard', (attempts) => {
  test.each<[string, State]>([
    ['the winner is lost', inspectedState([disputed[0], entry({}, null)])],
    ['the winner was emptied', inspectedState([disputed[0], entry({ data: [1] }, { sizeBytes: 0 })])],
    ['the other copy was chosen by hand', inspectedState([disputed[0], entry()])],
  ])('the plan ends if %s', (_, changed) => {
    const { orders, plans } = afterSaving(changed, attempts);
    expect(orders.filter(({ step }) => step.kind === 'discard-copies')).toEqual([]);
    expect(plans[0]).toMatchObject({
      status: attempts === 0 ? 'failed' : 'stopping',
      message: expect.stringContaining(`to be kept on ${brickOn(2)} is gone or has changed`),
    });
  });
});

test('saved copies are not discarded while only other files are in conflict', () => {
  const changed = inspectedState(
    [2, 1].map((blamed) => entry({ data: [blamed] }, {}, { path: 'b', gfid: gfidOf(3) })),
  );
  const { orders, plans } = afterSaving(changed, 0);
  expect(orders).toEqual([]);
  expect(plans[0]?.steps[1]).toMatchObject({ attempts: 0, message: expect.stringMatching(/^waiting: /) });
  expect(afterSaving(changed, 0, plans[0]).plans).toEqual([]);
  expect(afterSaving(pair, 0, plans[0]).orders).toMatchObject([{ step: { kind: 'discard-copies' } }]);
});

test('nothing is discarded while the winner is down', () => {
  const cluster = viewCluster(inspectedState(disputed, {}, { isUp: false }), morning);
  const waits = discards(preview(pair, { keep: 'gluster2' })).map((step) =>
    discardCopiesRule.whyNotYet(step, cluster),
  );
  expect(waits).toEqual([`${brickOn(2)} must be up and reachable`]);
});

test.each<[State, string | null]>([
  [pair, '/a: split-brain: different content'],
  [inspectedState([disputed[0], []]), '/a: its copies are not compared yet'],
  [inspectedState([disputed[0], entry()]), null],
])('a plan ends only when its entries can heal (%#)', (state, why) => {
  const plan = preview(pair, { keep: 'gluster1' }).plan as PlanFor<'repair'>;
  expect(resolveSplitBrain.whyNotEnded(plan, viewCluster(state, morning), state)).toBe(why);
});

test('of stuck entries, only remains without a name are deleted', () => {
  const clear = (answers: readonly HealEntry[]): Preview =>
    previewRepair(inspectedState(answers), 'heals-stuck', 'vol1');
  expect(discards(clear(nameless))).toMatchObject([
    { server: 'gluster1', copies: [{ loses: { kind: 'remains' } }] },
  ]);
  expect(clear([disputed[0], entry({}, null)]).plan?.steps).toMatchObject([
    { kind: 'heal-entries', paths: ['a'] },
  ]);
});
