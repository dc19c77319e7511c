// Findings about the redundancy of volumes: sets that have lost too many bricks, copies on one server, and pending heals.

import { counted } from '../../../../shared/lib/counted.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { describeEntry } from '../../../../shared/model/report/heal-entries.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import { isUnavailable } from '../../cluster/brick-port.ts';
import {
  brickSpec,
  bricksOf,
  type Cluster,
  type ClusterVolume,
  type Subvolume,
} from '../../cluster/cluster.ts';
import { belongsOnRoot } from '../../cluster/space/root-reserve.ts';
import type { State } from '../../cluster/state.ts';
import { listBricks, listed, subvolumeSubject } from '../../cluster/wording.ts';
import { accessWith, countCopies, describeCopies } from '../../gates/count-copies.ts';
import { describeUnknownBacklog, healBacklog } from '../../gates/heal-backlog.ts';
import { whyUnsupported } from '../../gates/unsupported-volume.ts';
import { neededServers, needsServerQuorum } from '../../pool/server-quorum.ts';
import {
  bricksWithoutDaemon,
  describeDaemonsDown,
  isHealingOff,
  needsHealDaemon,
  volumesWithoutDaemon,
} from '../../redundancy/heal-daemons.ts';
import { isFullyInspected } from '../../redundancy/heals/compared-entries.ts';
import { type FaultyEntry, splitEntries, stuckEntries } from '../../redundancy/heals/faulty-entries.ts';
import { neededBricks } from '../../redundancy/needed-bricks.ts';
import { hasAllFiles, unevenSets, unfilledBricks } from '../../redundancy/unfilled-bricks.ts';
import { describeCrash } from '../crashed-processes.ts';
import { makeFinding } from '../make-finding.ts';
import { hasAdvancingPlan, newlyHealing } from './plan-findings.ts';

export function redundancyFindings(state: State, cluster: Cluster): Finding[] {
  return cluster.volumes
    .filter(({ volume }) => volume.status === 'started')
    .flatMap((volume) => [
      ...findHeals(state, cluster, volume),
      ...healFindings(volume),
      ...findDaemonsDown(state, cluster, volume),
      ...findUnfilled(state, volume, cluster.now),
      ...findPairs(volume),
      ...findFragileQuorum(volume),
    ]);
}

export function setFindings(volume: Volume, subvolume: Subvolume): Finding[] {
  if (volume.status !== 'started') return [];
  return [
    ...findDown(volume, subvolume),
    ...findRebuild(volume, subvolume),
    ...findTogether(volume, subvolume),
    ...findUnknownHeals(volume, subvolume),
    ...findFullArbiter(volume, subvolume),
  ];
}

function findDown(volume: Volume, { index, bricks }: Subvolume): Finding[] {
  if (!bricks.some(isUnavailable)) return [];
  const { down, needed, total, canWrite } = countCopies(volume, bricks);
  if (canWrite) return [];
  const state = down.some(({ isUp }) => isUp !== false) ? 'not responding' : 'down';
  const as = total - down.length >= needed ? 'only-copy' : undefined;
  const rule = as ? ', and the other bricks lack files' : `, but ${needed} of its ${total} bricks must be up`;
  const why = `${listBricks(down)} ${down.length === 1 ? 'is' : 'are'} ${state}${total === 1 ? '' : rule}`;
  const sentence = `subvolume ${index + 1} of ${volume.name} is offline: ${why}`;
  return [makeFinding('subvolume-down', subvolumeSubject(volume, index), sentence, { as })];
}

function findRebuild(volume: Volume, { index, bricks }: Subvolume): Finding[] {
  if (!bricks.some(({ isRebuilding }) => isRebuilding)) return [];
  const sentence = `subvolume ${index + 1} of ${volume.name} has ${describeCopies(countCopies(volume, bricks))}`;
  return [
    makeFinding('subvolume-rebuilding', subvolumeSubject(volume, index), sentence, { VOLUME: volume.name }),
  ];
}

/** The space of an arbiter is not part of the space of its volume, so no other finding shows this. */
function findFullArbiter({ name }: Volume, { bricks }: Subvolume): Finding[] {
  const arbiter = bricks.find(({ brick }) => brick.isArbiter);
  if (arbiter?.freeBytes !== 0 || arbiter.isUp !== true) return [];
  const spec = brickSpec(arbiter.brick);
  const sentence = `the arbiter ${spec} of ${name} has no free space: if a data brick fails, clients cannot create files`;
  return [makeFinding('arbiter-full', spec, sentence, { VOLUME: name, BRICK: spec })];
}

/** Whether the failure of one server takes down more bricks of the set than it can lose. */
function findTogether(volume: Volume, { index, bricks }: Subvolume): Finding[] {
  if (bricks.length === 1 || whyUnsupported(volume) !== null) return [];
  const byServer = Map.groupBy(bricks, ({ brick }) => brick.peer);
  const worst = [...byServer.values()].find(
    (members) =>
      members.length > 1 &&
      !accessWith(
        volume,
        bricks,
        bricks.filter((each) => !members.includes(each)),
      ).canWrite,
  );
  if (worst === undefined) return [];
  const sentence = `subvolume ${index + 1} of ${volume.name} depends on one server, which holds ${listBricks(worst)}`;
  const details = { VOLUME: volume.name, BRICK: worst.map(({ brick }) => brickSpec(brick)).at(-1) };
  return [makeFinding('copies-together', subvolumeSubject(volume, index), sentence, details)];
}

/** Only if all members are up: heals for an offline one must wait. A plan monitors its own heal, but cannot turn self-heal on. */
function findHeals(state: State, cluster: Cluster, whole: ClusterVolume): Finding[] {
  const { volume } = whole;
  if (volume.kind === 'distribute') return [];
  const waiting = whole.subvolumes
    .filter(({ bricks }) => bricks.every(({ isUp }) => isUp === true))
    .flatMap(({ bricks }) => healBacklog(volume.kind, bricks));
  if (
    waiting.length === 0 ||
    (hasAdvancingPlan(state, cluster, volume, 'heals-waiting') && !isHealingOff(volume))
  )
    return [];
  const ofKind = volume.kind === 'disperse' ? 'dispersed' : undefined;
  const as = isHealingOff(volume) ? 'disabled' : ofKind;
  return [
    makeFinding('heals-waiting', volume.name, `${volume.name} has pending heals on ${listBricks(waiting)}`, {
      as,
    }),
  ];
}

/** A brick whose attributes cannot be read either has another problem than its index. */
function findUnknownHeals({ name, kind }: Volume, { bricks }: Subvolume): Finding[] {
  if (kind === 'distribute') return [];
  return bricks.flatMap((member) => {
    const { brick, server, seen, isUp } = member;
    if (seen?.pendingHeals !== null || !seen.hasVolumeId || !isUp || !server?.isFresh) return [];
    const as = kind === 'disperse' ? 'dispersed' : undefined;
    const details = { as, VOLUME: name, SERVER: server.name, SOURCE: brick.path };
    return makeFinding('heals-unknown', brickSpec(brick), describeUnknownBacklog([member]), details);
  });
}

function findDaemonsDown(state: State, cluster: Cluster, whole: ClusterVolume): Finding[] {
  const { volume } = whole;
  const bricks = bricksWithoutDaemon(whole);
  if (bricks.length === 0 || !needsHealDaemon(volume)) return [];
  const [first, ...others] = volumesWithoutDaemon(bricks);
  const { ending, as } = describeCrash(state, cluster, whole, bricks);
  const details = { as: as ?? (first === volume.name && others.length > 0 ? 'several' : undefined) };
  return [
    makeFinding('heal-daemon-down', volume.name, `${describeDaemonsDown(volume, bricks)}${ending}`, details),
  ];
}

/** A plan restarts a forgotten heal itself, but that does not always help. */
function findUnfilled(state: State, whole: ClusterVolume, now: number): Finding[] {
  return unevenSets(whole)
    .flatMap((set) => findForgotten(whole.volume, set))
    .filter(({ subject }) => !newlyHealing(state, whole.volume, now).includes(subject));
}

function findForgotten(volume: Volume, { bricks }: Subvolume): Finding[] {
  const isIdle = bricks.every(({ isUp, seen }) => isUp === true && seen?.pendingHeals === 0);
  // If all roots are dirty, clients are changing them, and the counts are from different moments.
  if (!isIdle || bricks.every(({ seen, staysUnfilled }) => seen?.isRootDirty && !staysUnfilled)) return [];
  const unfilled = unfilledBricks(bricks);
  const ofKind = volume.kind === 'disperse' ? 'dispersed' : undefined;
  return unfilled.map((member) => {
    const { brick, server, filesystem } = member;
    const spec = brickSpec(brick);
    const sentence = `the brick ${spec} of ${volume.name} lacks most files of its subvolume, and no heal is pending`;
    const withoutDisk = server?.filesystems.length === 0 ? 'disk-unknown' : 'on-root';
    const ofDisk = filesystem?.isRoot === false || belongsOnRoot(member, bricks) ? ofKind : withoutDisk;
    const as = hasAllFiles(volume, bricks, unfilled) ? ofDisk : 'no-source';
    return makeFinding('brick-not-healed', spec, sentence, {
      as,
      VOLUME: volume.name,
      BRICK: spec,
      SERVER: server?.name,
    });
  });
}

/** Skipped if the volume may have a thin arbiter, because Gluster does not accept a normal one in addition. */
function findPairs({ volume }: ClusterVolume): Finding[] {
  const isPair = volume.kind === 'replicate' && volume.replicaCount === 2;
  if (!isPair || volume.unsupported?.length !== 0) return [];
  const sentence = `${volume.name} has two copies of each file and no arbiter`;
  return [makeFinding('two-copies', volume.name, sentence)];
}

/** Copies that do not keep the volume online. The option group virt has this effect on two servers. */
function findFragileQuorum(whole: ClusterVolume): Finding[] {
  const { volume } = whole;
  if (volume.kind === 'distribute' || whyUnsupported(volume) !== null) return [];
  const gluster = bricksOf(whole).find(({ server }) => server?.gluster)?.server?.gluster;
  const needsAll =
    gluster?.peers.length === 1 && needsServerQuorum(volume) && neededServers(2, gluster.quorumPercent) === 2;
  const needsBoth = volume.replicaCount === 2 && neededBricks(volume, false) > 1;
  if (!needsAll && !needsBoth) return [];
  const why = needsAll
    ? 'either server fails: its server quorum needs both'
    : 'the first brick of a subvolume fails: cluster.quorum-type requires it';
  return [
    makeFinding('quorum-fragile', volume.name, `${volume.name} has copies, but goes offline if ${why}`),
  ];
}

/** `mortar heals` has the whole paths. */
const longestPath = 120;

/** Findings about entries that waiting does not heal. */
function healFindings(volume: ClusterVolume): Finding[] {
  return [
    ...findEntries('split-brain', 'in split-brain', volume, splitEntries(volume)),
    ...findEntries('heals-stuck', 'that cannot heal', volume, stuckEntries(volume)),
  ];
}

function findEntries(
  code: Finding['code'],
  state: string,
  whole: ClusterVolume,
  entries: readonly FaultyEntry[],
): Finding[] {
  if (entries.length === 0) return [];
  const { name } = whole.volume;
  const count = `${isFullyInspected(whole) ? '' : 'at least '}${counted(entries.length, 'entry', 'entries')}`;
  const paths = entries.map(describeEntry).sort().map(shorten);
  return [makeFinding(code, name, `${name} has ${count} ${state}: ${listed(paths)}`)];
}

function shorten(path: string): string {
  return path.length > longestPath ? `…${path.slice(-longestPath).toWellFormed()}` : path;
}
