// The quiet period after the storm: operators remove all obstacles, and time passes until nothing happens any more.

import { brickSpec } from '../../coordinator/core/cluster/cluster.ts';
import { isUnderWay, type PlanRecord } from '../../shared/model/plan/plan.ts';
import type { Decision } from '../../shared/model/policy/decision.ts';
import { nextOpening } from '../../shared/model/policy/window.ts';
import type { FaultEdges } from './fault.ts';
import { longestFreezeMs } from './faults.ts';
import type { Jobs } from './jobs.ts';
import type { End } from './laws/law.ts';
import { type Operators, windowPatienceMs } from './operators.ts';
import { lastingVolumes } from './scenario.ts';

interface RestEdges extends Omit<FaultEdges, 'random'> {
  readonly operators: Operators;
  readonly jobs: Jobs;
  readonly plans: ReadonlyMap<string, PlanRecord>;
  /** Returns the time of the coordinator's last save. */
  savedAt(): number;
  hasFailed(): boolean;
  runUntil(time: number): Promise<void>;
}

/** Time limit for coming to rest; a plan that waits for a server gives up after 30 minutes. */
const quietLimitMs = 60 * 60_000;
/** Time without changes after which the world counts as at rest. A coordinator that was frozen has decided again by then. */
const restMs = longestFreezeMs + 15_000;
const mendEveryMs = 60_000;
const lookEveryMs = 5_000;
/** A history is deleted with one of the next samples, which are taken every minute. */
const forgetMs = 150_000;

export function comeToRest(edges: RestEdges): Promise<End> {
  const { scenario, scheduler, history, world, cluster, operators, jobs, plans, runUntil } = edges;
  // A process may be frozen until now, and report old values.
  const calmAt = scheduler.now();
  const quietMs = (): number => scheduler.now() - Math.max(calmAt, edges.savedAt());
  return wait();

  async function wait(): Promise<End> {
    const limit = scheduler.now() + quietLimitMs;
    let unrest: string[] = [];
    let mendedAt = scheduler.now();
    while (!edges.hasFailed() && scheduler.now() < limit) {
      operators.approveAll();
      if (scheduler.now() - mendedAt >= mendEveryMs) {
        mendedAt = scheduler.now();
        for (const text of world.mendByHand()) history.tell({ kind: 'note', text });
      }
      await runUntil(scheduler.now() + lookEveryMs);
      const current = cluster.api()?.coordination.current();
      const decisions = current?.decisions ?? [];
      unrest = findUnrest(decisions);
      if (quietMs() >= restMs && unrest.length === 0) {
        const spaces = (current?.cluster.volumes ?? []).flatMap(({ volume: { name: volume }, mounted }) =>
          mounted === null ? [] : [{ volume, freeBytes: mounted.freeBytes }],
        );
        const differences = cluster.group?.differences() ?? [];
        const restedAt = scheduler.now();
        while (keptInVain().length > 0 && scheduler.now() < restedAt + forgetMs)
          await runUntil(scheduler.now() + lookEveryMs);
        return {
          plans: [...plans.values()],
          decisions,
          findings: current?.findings ?? [],
          spaces,
          keptInVain: keptInVain(),
          differences,
          isQuiet: true,
          unrest,
        };
      }
    }
    return {
      plans: [...plans.values()],
      decisions: [],
      findings: [],
      spaces: [],
      keptInVain: [],
      differences: [],
      isQuiet: false,
      unrest,
    };
  }

  /** Returns the keys of histories of subvolumes and quotas that no server has, and of shares that are not stored. */
  function keptInVain(): string[] {
    const volumes = scenario.servers.flatMap(({ name }) => world.truth.volumesOf(name));
    const there = new Set(
      volumes.flatMap(({ id, bricks }) => bricks.map((brick) => `${id} ${brickSpec(brick)}`)),
    );
    for (const { id, options } of volumes)
      if (options.get('features.quota') === 'on') there.add(`${id} quota`);
    for (const share of cluster.database.store().load().sharing.shares)
      there.add(`${volumes.find(({ name }) => name === share.volume)?.id} /shares/${share.name}`);
    const histories = cluster.stores().flatMap((store) => store.loadHistory(0, scheduler.now()));
    return histories.flatMap(({ key }) => (there.has(key) ? [] : [key]));
  }

  function findUnrest(decisions: readonly Decision[]): string[] {
    const open = [...plans.values()].filter(({ status }) => isUnderWay(status));
    const restless = decisions.filter((each) => isRestless(each) || isOpenedSoon(each));
    const missing = lastingVolumes(scenario).filter(
      ({ name }) => !decisions.some(({ volume }) => volume === name),
    );
    return [
      ...open.map(({ plan, status }) => `${plan.id} is ${status}`),
      ...jobs.unrest(),
      ...(cluster.group?.lags() ?? []),
      ...restless.map(({ kind, sentence }) => `${kind}: ${sentence}`),
      ...missing.map(({ name }) => `nothing was decided about ${name}`),
      ...(quietMs() < restMs ? ['something was saved a moment ago'] : []),
    ];
  }

  /** Work that waits for a window counts as at rest only if the window stays closed for long. */
  function isOpenedSoon({ volume, sentence }: Decision): boolean {
    const window = cluster.api()?.coordination.current().state.policies.get(volume)?.window ?? null;
    if (window === null || !sentence.includes('maintenance window')) return false;
    const opensAt = nextOpening(window, scheduler.now());
    return opensAt !== null && opensAt - scheduler.now() <= windowPatienceMs;
  }
}

/** Waiting because of an operator's limit, schedule or refusal counts as at rest. */
function isRestless({ kind, reasons, sentence }: Decision): boolean {
  if (kind === 'growing') return true;
  if (kind === 'waiting') return !/cooldown|maintenance window|was cancelled by/.test(sentence);
  // A limit stays, and so does the advice or the proposal to rebalance meanwhile.
  const staying = /limits\.|mortar volume rebalance|rebalance it is pending approval/;
  return kind === 'blocked' && !reasons.every((reason) => staying.test(reason));
}
