// A cluster without random faults, with one volume that needs a single expansion. An operator performs the actions of a story as soon as
// they are possible, and repeats them until they are acknowledged.
import type { Coordination } from '../../../coordinator/loop/coordination.ts';
import type { PlanAnswer } from '../../../coordinator/loop/plan-requests.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { defaultPolicy } from '../../../shared/model/policy/policy.ts';
import { GiB, morning } from '../../support/clusters/cluster-builder.ts';
import { createWorld } from '../create-world.ts';
import { createHistory, type Happening } from '../history.ts';
import { Killed } from '../process.ts';
import { createRandom } from '../random.ts';
import type { Scenario } from '../scenario.ts';
import { createScheduler } from '../scheduler.ts';
import { signingKeys } from '../signing-keys.ts';
import { createSimulatedCluster, type SimulatedCluster } from '../simulated-cluster.ts';
import { publicKeyPath } from '../simulated-servers.ts';

/** The operator's actions besides approving the plan. They start as soon as the plan's first step is ordered. */
export const stories = ['approves', 'approves and cancels', 'approves, pauses and resumes'] as const;
export type Story = (typeof stories)[number];

export interface Growth {
  /** The final record of the plan. */
  readonly record: PlanRecord;
  /** Number of plans that were ever approved. */
  readonly plans: number;
  /** The hash that the operator approved. */
  readonly approvedHash: string | null;
  /** Whether a cancellation was acknowledged. */
  readonly isCancelled: boolean;
  /** The volume as stored on each server. */
  readonly volumes: readonly unknown[];
  /** The changes that Gluster accepted, and those accepted after a cancellation was acknowledged. */
  readonly accepted: readonly string[];
  readonly acceptedAfterCancel: readonly string[];
  readonly epochs: readonly number[];
  readonly kills: number;
  readonly bugs: readonly unknown[];
}

const scenario: Scenario = {
  wish: 'grow',
  servers: ['g1', 'g2', 'g3'].map((name) => ({
    name,
    zone: null,
    disks: ['d1', 'd2', 'd3'].map((disk) => ({ name: disk, sizeBytes: 100 * GiB })),
  })),
  volumes: [
    {
      name: 'vol1',
      kind: 'replicate',
      members: 3,
      redundancy: 0,
      bricks: ['g1', 'g2', 'g3'].map((server) => ({ server, disk: 'd1' })),
      policy: { ...defaultPolicy, mode: 'plan', forecast: null, holdSeconds: 2 },
      fill: 0.85,
      fillPerSecond: 0,
    },
  ],
  glusterVersion: '11.1',
  faults: [],
  faultEveryMs: 1_000,
  stormMs: 0,
  operatorEveryMs: 0,
};

/** An expansion takes a minute, and a killed process is restarted after three seconds. */
const limitMs = 20 * 60_000;
const operatorEveryMs = 100;
/** Slow enough for an operator to act while an order is in flight. */
const messageMs = 150;
const pauseMs = 10_000;
/** Time after the end in which unwanted actions would be noticed. */
const restMs = 10_000;

/** Plays `story` to its end, in a cluster that `tap` prepares before the start. Throws if it does not end. */
export async function playGrowth(story: Story, tap: (cluster: SimulatedCluster) => void): Promise<Growth> {
  const scheduler = createScheduler(morning);
  const random = createRandom('growth');
  const accepted: string[] = [];
  const epochs: number[] = [];
  const bugs: unknown[] = [];
  let kills = 0;
  const history = createHistory({ startMs: morning, now: scheduler.now, onTell, onLine: null });
  const world = createWorld(scenario, scheduler, random.stream('world'), {
    [publicKeyPath]: signingKeys.publicPem,
  });
  const log = { debug() {}, info() {}, warn() {}, error() {} };
  const cluster = createSimulatedCluster({
    scenario,
    world,
    scheduler,
    history,
    random,
    log: () => log,
    fateOf: () => ({ delaysMs: [messageMs], isInOrder: true }),
  });
  const operator = createOperator(story, cluster, scheduler.now, () => accepted.length);

  function onTell(happening: Happening): void {
    if (happening.kind === 'bug') bugs.push(happening.error);
    if (happening.kind === 'killed') kills += 1;
    if (happening.kind === 'epoch') epochs.push(happening.epoch);
    if (happening.kind === 'command-ended' && happening.answer === 'success') accepted.push(happening.args);
  }

  async function pass(ms: number): Promise<void> {
    const until = scheduler.now() + ms;
    while (await scheduler.step(until));
  }

  void world.setUp();
  await pass(20_000);
  tap(cluster);
  cluster.start();
  const onRejection = (error: unknown) => {
    if (!(error instanceof Killed)) bugs.push(error);
  };
  process.on('unhandledRejection', onRejection);
  try {
    const limit = scheduler.now() + limitMs;
    while (operator.ended() === null && scheduler.now() < limit) {
      await pass(operatorEveryMs);
      operator.act();
    }
    if (operator.ended() === null) throw new Error(`no end: ${history.lastLines().join('\n')}`);
    await pass(restMs);
    const plans = [...cluster.database.store().load().plans.values()].filter(
      ({ approvedBy }) => approvedBy !== null,
    );
    const [record] = plans;
    if (record === undefined) throw new Error('the plan is gone');
    return {
      record,
      plans: plans.length,
      approvedHash: operator.approvedHash(),
      isCancelled: operator.cancelledAt() !== null,
      volumes: scenario.servers.map(({ name }) => world.truth.volumesOf(name)),
      accepted,
      acceptedAfterCancel: accepted.slice(operator.cancelledAt() ?? accepted.length),
      epochs,
      kills,
      bugs,
    };
  } finally {
    process.off('unhandledRejection', onRejection);
    cluster.close();
  }
}

function createOperator(story: Story, cluster: SimulatedCluster, now: () => number, accepted: () => number) {
  const who = 'an operator';
  const volume = 'vol1' as VolumeName;
  let isPolicySet = false;
  let approvedHash: string | null = null;
  let cancelledAt: number | null = null;
  let pausedAt: number | null = null;
  let hasBegun = false;
  let hasPaused = false;
  let ended: PlanRecord | null = null;

  /** Returns whether the request was acknowledged; a coordinator that dies during the request has promised nothing. */
  function ask(call: (to: Coordination) => PlanAnswer | undefined): boolean {
    const found = cluster.api();
    if (found === null) return false;
    try {
      return call(found.coordination)?.kind !== 'refused';
    } catch (error) {
      if (error instanceof Killed) return false;
      throw error;
    }
  }

  function act(): void {
    const found = cluster.api();
    if (found === null) return;
    if (!isPolicySet) {
      isPolicySet = ask((to) => void to.setPolicy(volume, present(scenario).policy, who));
      return;
    }
    const plans = [...found.coordination.current().state.plans.values()];
    // After a cancellation the policy proposes another plan, which the operator did not request.
    const record = plans.find(({ approvedBy }) => approvedBy !== null) ?? plans[0];
    if (record === undefined) return;
    const { plan, status } = record;
    if (status === 'proposed') {
      if (ask((to) => to.approve(plan.id, plan.hash, who))) approvedHash = plan.hash;
      return;
    }
    // The plan is approved, although the coordinator died before it could respond.
    approvedHash ??= plan.hash;
    if (record.endedAt !== null) ended = record;
    hasBegun ||= record.steps[0]?.status !== 'waiting';
    if (!hasBegun || ended !== null) return;
    if (story === 'approves and cancels' && status === 'running') {
      const before = accepted();
      if (ask((to) => to.cancel(plan.id, who))) cancelledAt = before;
    }
    if (story === 'approves, pauses and resumes') pauseAndResume(record);
  }

  function pauseAndResume({ plan, status }: PlanRecord): void {
    if (status === 'running' && !hasPaused) hasPaused = ask((to) => to.pause(plan.id, who));
    if (status !== 'paused') return;
    hasPaused = true;
    pausedAt ??= now();
    if (now() - pausedAt >= pauseMs) ask((to) => to.resume(plan.id, who));
  }

  return {
    act,
    ended: () => ended,
    approvedHash: () => approvedHash,
    cancelledAt: () => cancelledAt,
  };
}

function present({ volumes: [volume] }: Scenario) {
  if (volume === undefined) throw new Error('the scenario has no volume');
  return volume;
}
