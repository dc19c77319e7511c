// Plans disks for a volume that cannot be expanded because no slot is free: new ones, or more space on those under its bricks, whichever takes
// less from the provider. The expansion itself follows when the servers report the result.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { awaitedServers, describeAwaited } from '../placement/awaited-servers.ts';
import type { PlanFor } from '../plans/goal-rule.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { writePlan } from '../plans/write-plan.ts';
import { poolOf } from '../pool/pool.ts';
import { type ChosenDisks, chooseDisks, lateDisks, type NoDisks, whyNoSupply } from './choose-disks.ts';
import { chooseEnlargement } from './enlarge-disks.ts';
import { planGrowth } from './plan-growth.ts';
import { type Growth, judgeGrowthsPerDay } from './size-growth.ts';
import { outgrownSubvolume, weighLevels } from './weigh-levels.ts';

/** The plan is the open proposal for the same disks, if there is one. */
export type DisksPlan = { readonly kind: 'planned'; readonly plan: PlanFor<'add-disks'> } | NoDisks;

/** Plans the disks for a growth that failed because of `noRoom`; null if no disk provider is configured. */
export function planDisks(growth: Growth, noRoom: string): DisksPlan | null {
  const { state, cluster } = growth;
  const { diskSupply: supply } = state;
  if (supply === undefined) return null;
  const why = whyNoSupply(supply);
  if (why !== null) return why;
  const pool = poolOf(cluster, growth.volume);
  const members = pool.flatMap(({ server }) => server ?? []);
  const names = members.map(({ name }) => name);
  const awaited = awaitedServers(pool, { cluster, ...growth.policy.placement });
  const whyLater = lateDisks(state, cluster, names)[0] ?? describeAwaited(awaited);
  if (whyLater !== null) return { kind: 'waiting', sentence: whyLater };
  const larger = chooseEnlargement(growth, supply);
  if (larger.kind === 'waiting') return larger;
  const more = chooseDisks(state, cluster, supply, {
    servers: members.filter(({ isFresh, role }) => isFresh && role === 'server'),
    place(withMore) {
      const found = planGrowth({ ...growth, cluster: withMore, isExplained: false });
      return found.kind === 'planned' ? found.plan : (found.reasons[0] ?? noRoom);
    },
    deed: 'expanded',
  });
  const write = ({ steps, reasons }: ChosenDisks, isEnlarging: boolean, comparison: string): DisksPlan =>
    writeDisks(
      growth,
      { steps, reasons: [`no slot is free: ${noRoom}`, ...reasons, comparison] },
      isEnlarging,
    );
  if (larger.kind !== 'chosen') {
    const notLarger = `no disk is enlarged: ${larger.sentence}`;
    if (more.kind === 'chosen') return write(more, false, notLarger);
    return { kind: 'refused', sentence: `${more.sentence}; ${notLarger}` };
  }
  if (more.kind !== 'chosen') return write(larger, true, `no disk is created: ${more.sentence}`);
  const comparison = `enlarging takes ${formatBytes(larger.addedBytes)} from the provider, and new disks take ${formatBytes(more.addedBytes)}`;
  const isEnlarging = larger.addedBytes <= more.addedBytes;
  return write(isEnlarging ? larger : more, isEnlarging, comparison);
}

/** Plans larger disks for the subvolume whose files outgrow it; null if there is none, or if its disks cannot be changed or used now. */
export function planEnlargement(growth: Growth): DisksPlan | null {
  const { diskSupply: supply } = growth.state;
  if (supply === undefined || whyNoSupply(supply) !== null || judgeGrowthsPerDay(growth) !== null)
    return null;
  const part = outgrownSubvolume(growth, weighLevels(growth, growth.cluster.now));
  if (part === null) return null;
  const larger = chooseEnlargement(growth, supply, part);
  return larger.kind === 'chosen' ? writeDisks(growth, larger, true) : larger;
}

function writeDisks(
  { state, cluster, volume, trigger, before }: Growth,
  { steps, reasons }: Pick<ChosenDisks, 'steps' | 'reasons'>,
  isEnlarging: boolean,
): DisksPlan {
  const { name, id } = volume.volume;
  const goal = {
    kind: 'add-disks',
    volume: name,
    volumeId: id,
    ...(isEnlarging && { isEnlarging }),
  } as const;
  const plan = writePlan(state, cluster, goal, steps, { reasons: [trigger, ...reasons], before });
  return { kind: 'planned', plan: proposedBefore(state, plan) };
}
