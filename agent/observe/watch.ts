// Decides when a section is read before the next round, so expensive looks only run when needed: after an order, after a change of a
// section that it depends on, after a connection problem, at the pace of pace.ts, and after a sign of a change. The signs are cheap: the
// mount table, the kernel's disks and addresses, the timestamps of glusterd's store and of files in /etc, and processes.
import { errorCodeOf } from '../../shared/lib/errors.ts';
import { memoize } from '../../shared/lib/memoize.ts';
import type { MountTable } from '../../shared/lib/mount-table.ts';
import type { OutcomeKind } from '../../shared/model/plan/order.ts';
import { type StepKind, sectionsOf } from '../../shared/model/plan/step.ts';
import type { Brick } from '../../shared/model/report/brick.ts';
import type { Beat, SectionName } from '../../shared/model/report/report.ts';
import { seen } from '../../shared/model/report/section.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import { timeOf } from './files.ts';
import { chooseMounts, holdersOf } from './filesystems.ts';
import { createStoreReader } from './gluster-store.ts';
import type { Resolver } from './names.ts';
import { type Observation, sectionNames } from './observation.ts';
import type { Sources } from './observer.ts';
import { periodOf } from './pace.ts';

export interface WatchEdges extends Sources {
  resolver: Pick<Resolver, 'localAddresses'>;
  clock: Clock;
  /** End time of the last look at a section, so that a slow look is not followed by the next one at once; null before the first one. */
  lookedAt: (name: SectionName) => number | null;
  isQuiet: () => boolean;
}

/** The beats in between read only some of the signs; those of a quiet agent none that costs a system call. */
const beatsPerAllSigns = 5;
/** The store is on the root disk. If that disk blocks for this long, the sign is skipped until the next second. */
const storeLimitMs = 1_000;
/** A failing probe repeats every second, and printing the rules of a large firewall takes 100 ms. */
const rulesRestMs = 5_000;

/** The sections that an order may have changed. A needless look at Gluster would delay the order that follows a new directory. */
export function sectionsChangedBy(step: StepKind, outcome: OutcomeKind): readonly SectionName[] {
  return step === 'make-brick-directory' && outcome === 'done' ? ['slots'] : sectionsOf(step);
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
  const changeOf = (path: string) => () =>
    edges.oneAtATime.run(path, storeLimitMs, () => timeOf(path, edges.files));
  // The beat has just read the mount table.
  const freeSigns: Sign[] = [
    { read: async () => mountsOfInterest(edges), tells: ['filesystems', 'slots', 'bricks'] },
    { read: async () => clientMounts(edges), tells: ['mounts', 'unmounted', 'configuration'] },
  ];
  const awakeSigns: Sign[] = [
    ...freeSigns,
    // Changes if a disk is added or grows, or a partition is created.
    {
      read: async () => edges.files.readKernelText('/proc/partitions'),
      tells: ['inventory', 'slots', 'thinPools'],
    },
    {
      read: () => edges.oneAtATime.run("glusterd's store", storeLimitMs, readStore),
      tells: ['gluster', 'bricks', 'slots', 'ports'],
    },
    { read: changeOf('/etc/hosts'), tells: ['configuration', 'names'] },
    // The addresses declared for this server are compared with these.
    { read: async () => [...edges.resolver.localAddresses()].sort().join(), tells: ['addresses', 'names'] },
  ];
  const allSigns: Sign[] = [
    ...awakeSigns,
    { read: async () => endedClients(edges), tells: ['mounts'] },
    { read: changeOf('/etc/fstab'), tells: ['unmounted', 'configuration'] },
    { read: changeOf('/etc/passwd'), tells: ['accounts'] },
  ];
  let beats = 0;
  const last = new Map<Sign, unknown>();
  const brickStates = new Map<string, boolean>();

  return async (beat) => {
    const names = new Set<SectionName>();
    // Only the store shows that a brick was started.
    const usual = edges.isQuiet() && beat.bricks.every(({ isUp }) => isUp) ? freeSigns : awakeSigns;
    const signs = beats++ % beatsPerAllSigns === 0 ? allSigns : usual;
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

function endedClients({ files, sections }: WatchEdges): string {
  const pids = (seen(sections().mounts) ?? []).flatMap(({ connections }) => connections?.pid ?? []);
  return pids.filter((pid) => !files.hasKernelFile(`/proc/${pid}/stat`)).join();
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

/** Whether `name` must be looked at before the next round. */
function isDue(name: SectionName, { sections, lookedAt, clock, isQuiet }: WatchEdges): boolean {
  const at = lookedAt(name);
  return at !== null && clock.now() - at >= periodOf(name, sections(), isQuiet());
}
