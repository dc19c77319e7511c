// How often each section is read without a sign of a change. PURE. A round reads the sections before each periodic report. While the agent
// is quiet (quiet.ts), every second round leaves out most of them. The table has the exceptions.
import { minuteMs } from '../../shared/lib/time.ts';
import type { Brick } from '../../shared/model/report/brick.ts';
import { isSilent } from '../../shared/model/report/filesystem.ts';
import type { Gluster } from '../../shared/model/report/gluster.ts';
import type { SectionName, Sections, SectionValue } from '../../shared/model/report/report.ts';
import { hasFailed } from '../../shared/model/report/section.ts';
import { isTaskActive } from '../../shared/model/volume/volume.ts';
import { sectionNames } from './observation.ts';
import { thinPoolsPeriodMs } from './thin-pools.ts';

interface Pace<Value> {
  /** No round leaves it out. */
  readonly hasFreeSpace?: true;
  /** The interval of looks between the rounds. */
  periodMs(value: Value, isQuiet: boolean): number;
  /** The least interval, which keeps these looks cheap on a large server. */
  restMs?(value: Value): number;
}

const never = Number.POSITIVE_INFINITY;
/** The progress of a task is only in glusterd's memory. */
const runningTaskPeriodMs = 2_000;
/** The end of a heal, of a repair, of a peer's absence, of a probe or of a disk timeout leaves no sign, and plans wait for it. */
const troublePeriodMs = 5_000;
/** For each thing that a look reads. */
const restMsPer = { ownBrick: 100, brickOfPool: 10, pendingHeal: 0.5 };
/** Checking that a socket has no listener is cheap. */
const momentMs = 1_000;
/** A client process that hangs leaves no sign. Half a second less than five beats, because the last look took some time. */
const mountPeriodMs = 4_500;
/** A failed section should recover soon, but a failing look may be as expensive as a successful one. */
const failedPeriodMs = 10_000;

const paces: { readonly [K in SectionName]?: Pace<SectionValue<K>> } = {
  filesystems: { hasFreeSpace: true, periodMs: (filesystems) => during(filesystems.some(isSilent)) },
  thinPools: { hasFreeSpace: true, periodMs: thinPoolsPeriodMs },
  gluster: {
    periodMs: (gluster) => (isTaskRunning(gluster) ? runningTaskPeriodMs : during(isUnsettled(gluster))),
    restMs: ({ volumes }) =>
      volumes.reduce((ms, { bricks }) => ms + bricks.length * restMsPer.brickOfPool, 0),
  },
  bricks: {
    periodMs: (bricks) => during(bricks.some(isInTrouble)),
    restMs: (bricks) =>
      bricks.reduce(
        (ms, brick) => ms + restMsPer.ownBrick + (brick.pendingHeals ?? 0) * restMsPer.pendingHeal,
        0,
      ),
  },
  ports: { periodMs: (ports) => during(ports.some(({ isStalled }) => isStalled)) },
  mounts: {
    periodMs: (mounts, isQuiet) =>
      mounts.some(({ answer }) => !isQuiet || answer !== 'answers') ? mountPeriodMs : never,
  },
};

export const sectionsOfSpace = sectionNames.filter((name) => paces[name]?.hasFreeSpace);

/** The time from the end of a look at `name` to the next one; infinite if the rounds suffice. */
export function periodOf<K extends SectionName>(name: K, sections: Sections, isQuiet: boolean): number {
  const section = sections[name];
  const pace = paces[name];
  if (section.kind === 'seen')
    return pace ? Math.max(pace.periodMs(section.value, isQuiet), pace.restMs?.(section.value) ?? 0) : never;
  if (!hasFailed(section)) return never;
  return section.code === 'privileged-unavailable' ? momentMs : failedPeriodMs;
}

function during(hasTrouble: boolean): number {
  return hasTrouble ? troublePeriodMs : never;
}

function isTaskRunning({ volumes, moves = [] }: Gluster): boolean {
  return (
    volumes.some(({ rebalance }) => isTaskActive(rebalance.status)) ||
    moves.some(({ status }) => status === 'running')
  );
}

function isUnsettled(gluster: Gluster): boolean {
  if (gluster.unread !== undefined || gluster.interruptedMoves !== undefined) return true;
  // The first list of a scrub can take days.
  if (gluster.scrubs?.some(({ running, progress }) => running !== null && (progress?.leftMs ?? 0) < minuteMs))
    return true;
  if (gluster.directoryJobs?.some(({ status }) => status === 'running')) return true;
  return gluster.peers.some((peer) => !peer.isConnected || !peer.isMember);
}

function isInTrouble({
  pendingHeals,
  walk,
  usageRefresh,
  isHealDaemonDown = false,
  isDiskHanging = false,
  fence,
  waste,
}: Brick): boolean {
  return (
    pendingHeals !== 0 ||
    isHealDaemonDown ||
    isDiskHanging ||
    usageRefresh?.isRunning === true ||
    fence !== undefined ||
    waste?.isCounting === true ||
    (walk?.tampered.length ?? 0) > 0 ||
    walk?.halfMoved !== undefined
  );
}
