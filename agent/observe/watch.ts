// Decides when a section is read before the next full look, so expensive looks only run when needed: after an order, after a change of a
// section that it depends on, after a connection problem, at short intervals during trouble, and after a sign of a change. The signs are
// cheap and read every second: the mount table, the kernel's disks and addresses, the timestamps of glusterd's store, and the processes in
// the beat.
import { errorCodeOf } from '../../shared/lib/errors.ts';
import { memoize } from '../../shared/lib/memoize.ts';
import type { MountTable } from '../../shared/lib/mount-table.ts';
import type { OutcomeKind } from '../../shared/model/plan/order.ts';
import type { StepKind } from '../../shared/model/plan/step.ts';
import type { Brick } from '../../shared/model/report/brick.ts';
import { isSilent } from '../../shared/model/report/filesystem.ts';
import type { Beat, SectionName, Sections } from '../../shared/model/report/report.ts';
import { hasFailed, seen } from '../../shared/model/report/section.ts';
import { isTaskActive } from '../../shared/model/volume/volume.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import { timeOf } from './files.ts';
import { chooseMounts, holdersOf } from './filesystems.ts';
import { createStoreReader } from './gluster-store.ts';
import type { Resolver } from './names.ts';
import { type Observation, sectionNames } from './observation.ts';
import type { Sources } from './observer.ts';
import { thinPoolsPeriodMs } from './thin-pools.ts';

export interface WatchEdges extends Sources {
  resolver: Pick<Resolver, 'localAddresses'>;
  clock: Clock;
  /** End time of the last look at a section, so that a slow look is not followed by the next one at once; null before the first one. */
  lookedAt: (name: SectionName) => number | null;
}

/** The progress of a task is only in glusterd's memory. */
const runningTaskPeriodMs = 2_000;
/** The end of a heal, of a repair, of a peer's absence, of a probe or of a disk timeout leaves no sign, and plans wait for it. */
const troublePeriodMs = 5_000;
/** The least interval of looks, for each thing that they read. It keeps early looks cheap on a large server. */
const restMsPer = { ownBrick: 100, brickOfPool: 10, pendingHeal: 0.5 };
/** Checking that a socket has no listener is cheap. */
const momentMs = 1_000;
/** A client process that ends or hangs leaves no sign. Half a second less than five beats, because the last look took some time. */
const mountPeriodMs = 4_500;
/** A failed section should recover soon, but a failing look may be as expensive as a successful one. */
const failedPeriodMs = 10_000;
/** The store is on the root disk. If that disk blocks for this long, the sign is skipped until the next second. */
const storeLimitMs = 1_000;
/** A failing probe repeats every second, and printing the rules of a large firewall takes 100 ms. */
const rulesRestMs = 5_000;

const hostsPath = '/etc/hosts';

/** The sections that an order may have changed. A needless look at Gluster would delay the order that follows a new directory. */
export function sectionsChangedBy(step: StepKind, outcome: OutcomeKind): readonly SectionName[] {
  if (step === 'make-brick-directory' && outcome === 'done') return ['slots'];
  if (step === 'trim-thin-pool' || step === 'extend-thin-pool') return ['thinPools'];
  if (step === 'take-census') return ['gluster'];
  // An expansion may follow, which depends on the deleted files of the bricks.
  if (step === 'reclaim-space') return ['filesystems', 'bricks'];
  return ['gluster', 'slots', 'bricks', 'filesystems', 'ports'];
}

/**
 * Sections that depend on another section, and are read again when it changes. Ports are read after bricks because a new brick may have
 * opened its port between the two looks.
 */
export const dependentSections: { readonly [K in SectionName]?: readonly SectionName[] } = {
  gluster: ['names'],
  bricks: ['filesystems', 'ports'],
  configuration: ['names', 'slots', 'filesystems'],
  names: ['firewall'],
  ports: ['firewall'],
};

/** Looks for firewall rules that may cause a connection problem, unless that was just done. */
export function lookForRules(observation: Observation, clock: Clock): void {
  const before = observation.lookedAt('firewall');
  if (before !== null && Math.abs(clock.now() - before) < rulesRestMs) return;
  void observation.look(['firewall']);
}

/** Returns the sections to look at, given the newest beat. The first call only stores the current state. */
export function createWatch(edges: WatchEdges): (beat: Beat) => Promise<Set<SectionName>> {
  const readStore = createStoreReader(edges.files);
  const signs: Sign[] = [
    { read: async () => mountsOfInterest(edges), tells: ['filesystems', 'slots', 'bricks'] },
    { read: async () => clientMounts(edges), tells: ['mounts', 'unmounted', 'configuration'] },
    // Changes if a disk is added or grows, or a partition is created.
    {
      read: async () => edges.files.readKernelText('/proc/partitions'),
      tells: ['inventory', 'slots', 'thinPools'],
    },
    {
      read: () => edges.oneAtATime.run("glusterd's store", storeLimitMs, readStore),
      tells: ['gluster', 'bricks', 'slots', 'ports'],
    },
    {
      read: () =>
        edges.oneAtATime.run('the table of hosts', storeLimitMs, () => timeOf(hostsPath, edges.files)),
      tells: ['configuration', 'names'],
    },
    // The addresses declared for this server are compared with these.
    { read: async () => [...edges.resolver.localAddresses()].sort().join(), tells: ['addresses', 'names'] },
  ];
  const last = new Map<Sign, unknown>();
  const brickStates = new Map<string, boolean>();

  return async (beat) => {
    const names = new Set<SectionName>();
    // An unreadable sign counts as a state of its own, so entering or leaving it is a change.
    const states = await Promise.all(signs.map((sign) => sign.read().catch(errorCodeOf)));
    for (const [index, sign] of signs.entries()) {
      const now = states[index];
      if (last.has(sign) && last.get(sign) !== now) for (const name of sign.tells) names.add(name);
      last.set(sign, now);
    }
    if (takeFlips(brickStates, beat.bricks, seen(edges.sections().bricks) ?? []))
      for (const name of sectionsOfBrick) names.add(name);
    for (const name of sectionNames) if (isDue(name, edges)) names.add(name);
    return names;
  };
}

/** Leaves out the temporary mounts that systemd creates for each service. Null if the mounts cannot be read. */
function mountsOfInterest({ slots, mounts, sections }: WatchEdges): string | null {
  const table = mounts.newest();
  if (table === null) return null;
  return describeMounts(table, holdersOf(table, slots(), seen(sections().bricks)));
}

const describeMounts = memoize((table: MountTable, holders: ReadonlySet<string>): string =>
  JSON.stringify(chooseMounts(table, holders)),
);

/** The mounted Gluster volumes, each with its kernel mount ID. */
function clientMounts({ mounts }: WatchEdges): string | null {
  const visible = mounts.newest()?.visible ?? null;
  if (visible === null) return null;
  const volumes = visible.filter(({ type }) => type === 'fuse.glusterfs');
  return volumes.map(({ id, mountPoint, source }) => `${id} ${source} ${mountPoint}`).join('\n');
}

interface Sign {
  read(): Promise<unknown>;
  tells: readonly SectionName[];
}

const sectionsOfBrick = ['gluster', 'bricks', 'ports'] as const;

/** Whether a brick went up or down since the last beat, or since the last look of the privileged process. Stores the new states. */
function takeFlips(states: Map<string, boolean>, bricks: Beat['bricks'], looked: readonly Brick[]): boolean {
  let hasFlipped = false;
  for (const { path, isUp } of bricks) {
    const before = states.get(path) ?? looked.find((brick) => brick.path === path)?.isUp;
    if (typeof before === 'boolean' && before !== isUp) hasFlipped = true;
    states.set(path, isUp);
  }
  // Most entries belong to removed bricks. A brick that was only unreadable this second is in the next beat.
  if (states.size > 2 * bricks.length + 100) states.clear();
  return hasFlipped;
}

/** Whether `name` must be looked at before the next full look. */
function isDue(name: SectionName, { sections, lookedAt, clock }: WatchEdges): boolean {
  const periodMs = shortPeriodOf(name, sections());
  const at = lookedAt(name);
  return periodMs !== null && at !== null && clock.now() - at >= Math.max(periodMs, restOf(name, sections()));
}

function shortPeriodOf(name: SectionName, sections: Sections): number | null {
  const section = sections[name];
  if (hasFailed(section)) {
    return section.code === 'privileged-unavailable' ? momentMs : failedPeriodMs;
  }
  if (name === 'gluster' && isTaskRunning(sections)) return runningTaskPeriodMs;
  if (name === 'thinPools') return thinPoolsPeriodMs(seen(sections.thinPools) ?? []);
  if (name === 'mounts' && (seen(sections.mounts)?.length ?? 0) > 0) return mountPeriodMs;
  return hasTrouble(name, sections) ? troublePeriodMs : null;
}

function restOf(name: SectionName, { gluster, bricks }: Sections): number {
  const { ownBrick, brickOfPool, pendingHeal } = restMsPer;
  if (name === 'gluster')
    return (seen(gluster)?.volumes ?? []).reduce((ms, volume) => ms + volume.bricks.length * brickOfPool, 0);
  if (name === 'bricks')
    return (seen(bricks) ?? []).reduce(
      (ms, brick) => ms + ownBrick + (brick.pendingHeals ?? 0) * pendingHeal,
      0,
    );
  return 0;
}

function hasTrouble(name: SectionName, sections: Sections): boolean {
  if (name === 'filesystems') return (seen(sections.filesystems) ?? []).some(isSilent);
  if (name === 'ports') return (seen(sections.ports) ?? []).some(({ isStalled }) => isStalled);
  if (name === 'bricks') return (seen(sections.bricks) ?? []).some(isInTrouble);
  const gluster = name === 'gluster' ? seen(sections.gluster) : null;
  if (gluster === null) return false;
  if (gluster.unread !== undefined || gluster.interruptedMoves !== undefined) return true;
  if (gluster.censuses?.some(({ running }) => running !== null)) return true;
  if (gluster.directoryJobs?.some(({ status }) => status === 'running')) return true;
  return gluster.peers.some((peer) => !peer.isConnected || !peer.isMember);
}

function isInTrouble({
  pendingHeals,
  walk,
  isHealDaemonDown = false,
  isDiskHanging = false,
}: Brick): boolean {
  return (
    pendingHeals !== 0 ||
    isHealDaemonDown ||
    isDiskHanging ||
    (walk?.tampered.length ?? 0) > 0 ||
    walk?.halfMoved !== undefined
  );
}

function isTaskRunning(sections: Sections): boolean {
  return (seen(sections.gluster)?.volumes ?? []).some(({ rebalance }) => isTaskActive(rebalance.status));
}
