// Chooses the new disks for bricks without a free slot. The bricks are placed as if every server already had the disks that the provider may
// create. The disks that they would use are created; the bricks follow when these have appeared.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { counted } from '../../../shared/lib/counted.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { Cluster, ClusterServer, ClusterSlot } from '../cluster/cluster.ts';
import { slotAt, slotsOfServer } from '../cluster/cluster-index.ts';
import { type DiskSupply, mostDisksPerServer, offeredDisks } from '../cluster/disks/disk-supply.ts';
import { thinPoolNamed } from '../cluster/space/thin-pools.ts';
import type { State } from '../cluster/state.ts';
import { listed, listNames } from '../cluster/wording.ts';
import { costOf } from './disk-cost.ts';
import { bytesOf, disksFor, type NewDisk, withDisks } from './disks-to-be.ts';

export interface ChosenDisks {
  readonly kind: 'chosen';
  readonly steps: readonly NewDisk[];
  /** The space that the provider must add, in bytes. */
  readonly addedBytes: number;
  /** The disks and their cost, one sentence each. */
  readonly reasons: readonly string[];
}

/** Why no disk is provided, in one sentence. `waiting`: only for now, while a provider or a disk is expected. */
export interface NoDisks {
  readonly kind: 'refused' | 'waiting';
  readonly sentence: string;
}

/** What needs the disks. */
export interface DiskDemand {
  readonly servers: readonly ClusterServer[];
  /** The plan with the new bricks in a cluster with more disks, or why there is none. */
  readonly place: (cluster: Cluster) => Plan | string;
  /** What happens to the volume. */
  readonly deed: 'expanded' | 'created';
}

/** The new disks that `demand` needs, within the limits of `supply`. */
export function chooseDisks(
  state: State,
  cluster: Cluster,
  supply: DiskSupply,
  demand: DiskDemand,
): ChosenDisks | NoDisks {
  const { servers, place, deed } = demand;
  const disks = disksFor(state, cluster, servers, supply);
  // Otherwise a provider whose sectors are too large would be asked again and again.
  const last = offeredDisks(state)
    .toSorted((a, b) => b.changedAt - a.changedAt)
    .flatMap(({ server, mountPoint }) => slotAt(cluster, server, mountPoint)?.filesystem ?? [])[0];
  const withNew = (added: readonly NewDisk[]): Cluster =>
    withDisks(
      cluster,
      added.map((disk) => ({ ...disk, sectorBytes: last?.sectorBytes })),
    );
  let sentence = `every server has ${supply.disksPerServer} provided disks, the limit disks.per_server`;
  for (const offered of offersOf(disks, cluster)) {
    const found = place(withNew(offered));
    if (typeof found === 'string') {
      sentence = `new disks of ${formatBytes(supply.sizeBytes)} would not help: ${found}`;
      continue;
    }
    const used = disksUsedBy(found, offered);
    const steps = deed === 'created' ? withoutSpare(cluster, used, demand) : used;
    if (steps.length === 0) continue;
    const cost = costOf(state, supply, steps);
    if (cost.excess !== null) return { kind: 'refused', sentence: cost.excess };
    return {
      kind: 'chosen',
      steps: sortedByText(steps, ({ name }) => name),
      addedBytes: bytesOf(steps),
      reasons: [`with ${describe(steps)}, it can be ${deed}`, ...cost.notes],
    };
  }
  const { thinPool } = supply;
  const without = thinPool === undefined ? [] : servers.filter((server) => !thinPoolNamed(server, thinPool));
  if (without.length > 0)
    return {
      kind: 'refused',
      sentence: `the thin pool ${thinPool} is not reported by ${listNames(without)}: create and activate it`,
    };
  // Would a higher limit help? An expansion can begin with one more disk, but a new volume is placed as a whole.
  const disksPerServer = deed === 'created' ? mostDisksPerServer : supply.disksPerServer + 1;
  const more = disks.length === 0 ? null : disksFor(state, cluster, servers, { ...supply, disksPerServer });
  const isLimited = more !== null && typeof place(withNew(more)) !== 'string';
  const limit = `more disks of ${formatBytes(supply.sizeBytes)} are needed than the limit disks.per_server allows, which is ${supply.disksPerServer}`;
  return { kind: 'refused', sentence: isLimited ? limit : sentence };
}

/** Why the provider is not asked for anything now; null if it may be. */
export function whyNoSupply({ problem, listed: list }: DiskSupply): NoDisks | null {
  if (problem !== null) return { kind: 'refused', sentence: `the disk provider failed: ${problem}` };
  return list === null ? { kind: 'waiting', sentence: 'the disk provider has not answered yet' } : null;
}

/**
 * The new disks that their `servers` (by name) cannot use yet, one sentence each. A failed disk with a brick does not prevent the creation of
 * others.
 */
export function lateDisks(state: State, cluster: Cluster, servers: readonly string[]): string[] {
  return offeredDisks(state).flatMap(({ name, server, mountPoint }) => {
    const slot = slotAt(cluster, server, mountPoint);
    const isLate = slot === undefined || (slot.slot.problem !== null && slot.bricks.length === 0);
    return isLate && servers.includes(server)
      ? [`the new disk ${name} has not appeared on ${server} yet`]
      : [];
  });
}

/** The sets of `disks` to try in turn. Existing empty slots are used first, so their servers get a disk only if the others are not sufficient. */
export function offersOf<Disk extends Pick<NewDisk, 'server'>>(disks: Disk[], cluster: Cluster): Disk[][] {
  const needy = disks.filter(({ server }) => !slotsOfServer(cluster, server).some(isFree));
  return (needy.length < disks.length ? [needy, disks] : [disks]).filter(({ length }) => length > 0);
}

function isFree({ slot, bricks }: ClusterSlot): boolean {
  return slot.problem === null && bricks.length === 0;
}

/** As many of the `offered` disks as `plan` uses on each server, in their order: those of one server are alike. */
function disksUsedBy(plan: Plan, offered: readonly NewDisk[]): NewDisk[] {
  const places = new Set(offered.map(({ server, mountPoint }) => `${server}:${mountPoint}`));
  const used = plan.steps.flatMap((step) =>
    step.kind === 'format-disk' && places.has(`${step.server}:${step.mountPoint}`) ? [step.server] : [],
  );
  return [...Map.groupBy(offered, ({ server }) => server)].flatMap(([server, disks]) =>
    disks.slice(0, used.filter((each) => each === server).length),
  );
}

/**
 * `disks` without those whose bricks also fit beside others, as placement prefers empty disks. Only a new volume is placed as a whole or not
 * at all. Each server keeps a slot, so the bricks stay in as many zones.
 */
function withoutSpare(
  cluster: Cluster,
  disks: readonly NewDisk[],
  { place }: DiskDemand,
): readonly NewDisk[] {
  return disks.reduceRight((kept, disk) => {
    const others = kept.filter((each) => each !== disk);
    const keepsSlot = [...others, ...cluster.slots].some(({ server }) => server === disk.server);
    return keepsSlot && typeof place(withDisks(cluster, others)) !== 'string' ? others : kept;
  }, disks);
}

function describe(steps: readonly NewDisk[]): string {
  const bySize = [...Map.groupBy(steps, ({ sizeBytes }) => formatBytes(sizeBytes))].map(([size, disks]) => {
    const servers = listed([...new Set(disks.map(({ server }) => server))]);
    return `${counted(disks.length, 'new disk')} of ${size} on ${servers}`;
  });
  return bySize.join(', and ');
}
