// Law 15 for every row of the table of unasked work: by default, nothing moves a file, damages one, or takes a working mount away.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  type Stop,
  type Unasked,
  type UnaskedId,
  unaskedTable,
} from '../../../../coordinator/core/chores/unasked-table.ts';
import type { Chores } from '../../../../coordinator/core/cluster/chore.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { findRisks } from '../../../../coordinator/core/plans/risks/find-risks.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Risk } from '../../../../shared/model/plan/risk.ts';
import { movesFiles, type Step } from '../../../../shared/model/plan/step.ts';
import { type ClusterIntent, defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import { autoPolicy, morning, type PolicyChange } from '../../../support/clusters/cluster-builder.ts';
import { agentTrials } from './agent-trials.ts';
import { coordinatorTrials, type Scene, type Trial } from './coordinator-trials.ts';

/** The compiler demands a trial for each row. */
const trials: Record<UnaskedId, Trial | (() => Promise<void>)> = { ...coordinatorTrials, ...agentTrials };

const maintenance = {
  ...{
    server: 'gluster2' as ServerName,
    startedAt: morning,
    endsAt: morning + 3_600_000,
    limitMs: 3_600_000,
  },
  ...{ reason: null, by: 'ann', leftAt: null, doneAt: null, wellSince: null, next: [], total: 1 },
};
const stops: Record<Stop, [PolicyChange, Partial<ClusterIntent>]> = {
  freeze: [{}, { isFrozen: true }],
  maintenance: [{}, { maintenance }],
  'mode=off': [{ mode: 'off' }, {}],
  'mode=plan': [{ mode: 'plan' }, {}],
};

/** All that is ordered as a chore or starts as a plan within six minutes. The cluster stays as it is. */
function unasked(scene: Scene, policy: PolicyChange, intent: Partial<ClusterIntent> = {}) {
  const steps: Step[] = [];
  const risks: Risk[] = [];
  let rest: Partial<State> = { intent: { ...defaultClusterIntent, ...intent } };
  // The hold time passes, and then the wait for the chores that precede an expansion.
  for (const now of [0, 300, 320, 340].map((seconds) => morning + seconds * 1000)) {
    const state = scene({ now, policies: { vol1: { ...autoPolicy, ...policy } }, rest });
    const { plans, chores = new Map(), findings, crossedSince, emergencySince } = reconcile(state, now);
    const started = plans.filter(({ startedAt }) => startedAt === now).map(({ plan }) => plan.steps);
    for (const each of [...started, ...chores.values().map(({ order }) => [order.step])]) {
      steps.push(...each);
      risks.push(...findRisks(each, viewCluster(state, now), state));
    }
    const records = new Map([...state.plans, ...plans.map((each) => [each.plan.id, each] as const)]);
    rest = { ...rest, plans: records, chores: answered(chores, now), findings, crossedSince, emergencySince };
  }
  return { steps, kinds: steps.map(({ kind }) => kind), codes: risks.map(({ code }) => code) };
}

function answered(chores: Chores, now: number): Chores {
  const end = { kind: 'done', message: '', beganAt: now, endedAt: now } as const;
  return new Map(
    [...chores].map(([subject, chore]) => [
      subject,
      { ...chore, outcome: chore.outcome ?? { ...chore.order, orderId: chore.order.id, ...end } },
    ]),
  );
}

describe.each(Object.keys(unaskedTable) as UnaskedId[])('%s', (id) => {
  const row: Unasked = unaskedTable[id];
  const trial = trials[id];
  if (typeof trial === 'function') {
    test('repairs what is broken, and leaves alone what works', trial);
    return;
  }
  const { step, consent = {}, accepts = [], due, harmful = {} } = trial;

  test('happens, and does no harm beyond that of its setting', () => {
    const { steps, kinds, codes } = unasked(due, consent);
    expect(kinds).toContain(step);
    if (accepts === 'moves') return;
    expect(steps.filter(movesFiles)).toEqual([]);
    expect(codes.filter((code) => !accepts.includes(code))).toEqual([]);
  });

  test('does no harm with mode=auto alone', () => {
    const { steps, kinds, codes } = unasked(due, {});
    expect([steps.filter(movesFiles), codes]).toEqual([[], []]);
    expect(kinds.includes(step)).toBe(row.needs === undefined);
  });

  test('is stopped by what the table says, and by nothing else', () => {
    const stopping = Object.entries(stops).filter(
      ([, [policy, intent]]) => !unasked(due, { ...consent, ...policy }, intent).kinds.includes(step),
    );
    expect(stopping.map(([stop]) => stop)).toEqual(row.stoppedBy);
  });

  for (const [name, scene] of Object.entries(harmful))
    test(`does not happen with ${name}`, () => expect(unasked(scene, consent).kinds).not.toContain(step));
});

test('all code that starts a plan, or has a timer as root, is known to the table', () => {
  const root = join(import.meta.dirname, '../../../..');
  const calling = (folder: string, call: RegExp): string[] =>
    globSync('**/*.ts', { cwd: join(root, folder) }).filter((file) =>
      call.test(readFileSync(join(root, folder, file), 'utf8')),
    );
  const rowsIn: Record<string, readonly UnaskedId[]> = {
    'decisions/approve-plan.ts': [],
    'decisions/decide-volumes.ts': ['expand', 'rebalance'],
    'decisions/restore-health-check.ts': ['restore-option'],
    'decisions/decide-repairs.ts': ['replace-disk', 'renew-task'],
    'goals/repairs/access-repairs.ts': ['keep-access'],
    'goals/repairs/differences/differing-copies-repair.ts': ['repair-heals'],
    // It only proposes.
    'goals/repairs/heal-after-crash.ts': [],
    'goals/repairs/repair.ts': [],
    'goals/repairs/replace-disk.ts': ['replace-disk'],
    'goals/repairs/start-repairs.ts': ['restart-crashed'],
    'goals/repairs/task-repairs.ts': ['renew-task'],
    'declared/apply-declaration.ts': ['keep-declared'],
    'configuration/reconciler.ts': ['keep-configuration'],
    'configuration/mounts/lock-other-mounts.ts': ['lock-mount-point'],
    'configuration/mounts/mounts-part.ts': ['remount', 'lock-mount-point'],
    'configuration/nfs/nfs-part.ts': ['restart-gateway'],
    'configuration/s3/s3-part.ts': ['restart-gateway'],
    'disks/late-disks.ts': ['mount-late-disk'],
    'host/prove-alive.ts': [],
  };
  const found = [
    ...calling('coordinator/core', /\bstartPlan\(|^ +unattended\??[(:]/m),
    ...calling('agent/privileged', /\bcreatePeriodic\(/),
  ];
  expect(found.sort()).toEqual(Object.keys(rowsIn).sort());
});
