// The gates of a volume: conditions for changing its topology, in addition to the gates of its pool. All of them are checked, so an
// operator sees all obstacles at once. Unknown state closes a gate. The sentences contain no ages or counters, which would make a waiting
// volume look busy.

import { type BrickName, includesBrick, placeOf, slotPathOf } from '../../../shared/model/plan/brick-name.ts';
import { versionNumbers } from '../../../shared/model/report/gluster-version.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { isBlankDisk, isRootSlot } from '../../../shared/model/report/slot.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { describeVolumeType } from '../../../shared/model/volume/volume-type.ts';
import { differInAllowListAlone } from '../clients/allow-list.ts';
import { areClientsChecked } from '../clients/stranded-clients.ts';
import {
  brickSpec,
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterVolume,
  serverNamed,
} from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';
import { describeUnread, findUnread } from '../cluster/unread.ts';
import { freshReportsOf, isRebalancing } from '../cluster/volume-reports.ts';
import { listBricks, listed } from '../cluster/wording.ts';
import { deadMembers, type PoolMember, poolOf } from '../pool/pool.ts';
import { canRepairTls, whyTlsFails } from '../pool/tls.ts';
import { serversOf } from '../view/view-volumes.ts';
import { closedOf, type GateName, type Gates, gateTable } from './gate-table.ts';
import { isEvenlyMarked, isSettled, whyHealsPending } from './heal-backlog.ts';
import { closedPoolGates, type PoolQuestion } from './pool-gates.ts';
import { whyUnsupported } from './unsupported-volume.ts';

export interface IgnoredMembers {
  readonly bricks: readonly ClusterBrick[];
  readonly members: readonly PoolMember[];
}

export interface GateInput extends Pick<PoolQuestion, 'cluster' | 'running' | 'intent' | 'adding'> {
  readonly volume: ClusterVolume;
  /** Dead servers and bricks that are not checked because they do not prevent the change (replacement-gates.ts). */
  readonly givenUp?: IgnoredMembers;
  /** The bricks that the asking plan has marked as leaving. */
  readonly emptied?: readonly BrickName[];
}

/** The input with the remaining parts of the volume and its pool. */
export interface GateQuestion extends PoolQuestion, GateInput {
  readonly bricks: readonly ClusterBrick[];
}

export const volumeGates: Gates<GateName<'volume'>, GateQuestion> = {
  'volume-started': ({ volume: { volume } }) =>
    volume.status === 'started' ? null : `${volume.name} is not started (it is ${volume.status})`,

  'holders-known': ({ bricks, members }) => {
    const peers = new Set(members.map(({ uuid }) => uuid));
    const lost = bricks.filter(({ server, brick }) => server === null && !peers.has(brick.peer));
    return lost.length === 0 ? null : `no agent reports from the server of ${listBricks(lost)}`;
  },

  'volume-read': ({ volume: { volume, knownBy }, members }) => {
    for (const { server } of members) {
      const unread = server?.gluster?.unread;
      if (!server?.isFresh || unread === undefined) continue;
      const entry = findUnread(unread, volume);
      if (entry !== undefined && (entry.listedBrickCount !== undefined || !knownBy.includes(server.name)))
        return describeUnread(server.name, { ...entry, name: volume.name });
    }
    return null;
  },

  'volume-consistent': ({ volume: { isConsistent, volume } }) => {
    if (isConsistent === true) return null;
    return isConsistent === null
      ? `the configuration of ${volume.name} could not be compared on all servers`
      : `the servers have different configurations of ${volume.name}`;
  },

  'bricks-up': (question) => {
    // Another gate reports the stopped volume, and its bricks are down on purpose.
    if (question.volume.volume.status !== 'started') return null;
    const bricks = observed(question);
    const down = bricks.filter((member) => member.isUp === false);
    const unknown = bricks.filter(({ isUp }) => isUp === null);
    if (down.length > 0) return `${listBricks(down)} ${down.length === 1 ? 'is' : 'are'} down`;
    return unknown.length === 0 ? null : `the state of ${listBricks(unknown)} is unknown`;
  },

  'brick-ports-listening': (question) => {
    if (question.volume.volume.status !== 'started') return null;
    const unheard = observed(question).filter(({ isUp, server, seen: brick }) => {
      const ports = server && seen(server.state.report.sections.ports);
      // Bricks that are down or have unknown ports are reported elsewhere.
      if (isUp !== true || brick === null || ports === null) return false;
      return brick.port === null || !ports.some((listening) => listening.port === brick.port);
    });
    if (unheard.length === 0) return null;
    return `${listBricks(unheard)} ${unheard.length === 1 ? 'is up but listens' : 'are up but listen'} on no known port`;
  },

  'tls-usable': ({ cluster, volume: { volume }, bricks, adding = [] }) => {
    const targets = adding.map((brick) => serverNamed(cluster, placeOf(brick).host));
    const servers = [...bricks.map(({ server }) => server), ...targets];
    return servers.flatMap((server) => whyTlsFails(server, volume.name) ?? [])[0] ?? null;
  },

  'targets-in-pool': ({ members, adding = [] }) => {
    // A member without an agent could be any of them.
    if (adding.length === 0 || members.some(({ server }) => server === null)) return null;
    const inPool = new Set(members.map(({ server }) => server?.name));
    const host = adding.map((brick) => placeOf(brick).host).find((each) => !inPool.has(each));
    return host === undefined
      ? null
      : `${host} is not in the pool. To add it again: gluster peer probe ${host}`;
  },

  'targets-mounted': ({ cluster, adding = [] }) => {
    for (const { host, path } of adding.map(placeOf)) {
      const directory = slotPathOf(path);
      const slot = slotAt(cluster, host, directory);
      const where = `the slot ${host}:${directory}`;
      if (slot === undefined || !slot.isFresh) return `no recent data about ${where}`;
      if (slot.slot.problem !== null) return `${where}: ${slot.slot.problem.sentence}`;
      if (isBlankDisk(slot.slot)) return `${where} is a blank disk that is not formatted yet`;
      if (
        slot.filesystem === null ||
        slot.filesystem.isRoot !== isRootSlot(slot.slot) ||
        slot.filesystem.isReadOnly
      ) {
        return `${where} is not on a writable filesystem of its own`;
      }
    }
    return null;
  },

  'brick-filesystems-mounted': (question) => {
    const bricks = observed(question);
    const unmarked = bricks.filter((member) => member.seen?.hasVolumeId === false);
    const lost = bricks.filter((member) => member.filesystem === null);
    const readOnly = bricks.filter((member) => member.filesystem?.isReadOnly === true);
    const unread = bricks.filter((member) => member.seen?.hasVolumeId == null);
    if (unmarked.length > 0) return `the directory at ${listBricks(unmarked)} has no volume ID`;
    if (lost.length > 0) return `the filesystem of ${listBricks(lost)} is not reported as mounted`;
    if (readOnly.length > 0) return `the filesystem of ${listBricks(readOnly)} is read-only`;
    return unread.length === 0
      ? null
      : `getfattr could not read the volume ID of the directory at ${listBricks(unread)}`;
  },

  'no-task-running': ({ cluster, volume }) => {
    for (const { server, volume: word } of freshReportsOf(cluster.servers, volume.volume)) {
      const { status } = word.rebalance;
      if (isRebalancing({ server, volume: word })) {
        return `a rebalance of ${word.name} is running on ${server.name}`;
      }
      if (status === 'unknown')
        return `the state of the last rebalance of ${word.name} on ${server.name} is unknown`;
    }
    return null;
  },

  'no-removal-open': ({ volume: { volume }, emptied }) => whyRemovalOpen(volume, emptied),

  'heals-done': (question) => whyHealsPending(question.volume, observed(question)),
};

export function whyMoveUnsettled(whole: GateQuestion['volume']): string | null {
  const { id, name } = whole.volume;
  const server = serversOf(whole).find(({ gluster }) =>
    gluster?.unsettledMoves?.some(({ volumeId }) => volumeId === id),
  );
  return server ? `an interrupted move of a file of ${name} is not settled yet on ${server.name}` : null;
}

export const layoutGates: Gates<GateName<'layout'>, GateQuestion> = {
  /** Other changes do not wait, because the move may need a brick to be started or replaced. */
  'moves-settled': ({ volume }) => whyMoveUnsettled(volume),

  /** Without the observations of this gate, stranded clients would go unnoticed (hazards/clients-stranded.ts). */
  'clients-follow': () => null,
};

/** The sentences of the gate of pending heals alone. */
export function closedHealGate({ cluster, volume }: GateInput): string[] {
  return closedOf(gateTable.volume, volumeGates, questionOf({ cluster, volume }), ['heals-done']);
}

export type VolumeGateName = GateName<'volume'>;
const names = Object.keys(volumeGates) as VolumeGateName[];

/** An option changes no brick, and may be what an unhealthy volume needs. */
const notAskedOfOptions = [
  'volume-started',
  'bricks-up',
  'brick-ports-listening',
  'brick-filesystems-mounted',
  'no-task-running',
  'no-removal-open',
  'heals-done',
] as const satisfies readonly VolumeGateName[];

/** The gates that are skipped for setting `options`. Setting the allow list is the remedy if only that differs, and TLS options can be one too. */
export function gatesWithoutOptions(
  cluster: Cluster,
  volume: ClusterVolume,
  options: readonly string[] = [],
): readonly VolumeGateName[] {
  const skipped: VolumeGateName[] = [...notAskedOfOptions];
  if (differInAllowListAlone(cluster, volume)) skipped.push('volume-consistent');
  if (options.some(canRepairTls)) skipped.push('tls-usable');
  return skipped;
}

/**
 * The closed gates for changing who may mount the volume. Dead servers do not prevent that, because their successors must be admitted
 * first. A server that returns takes the newer configuration from its peers.
 */
export function closedAccessGates(input: GateInput): string[] {
  const { cluster, volume } = input;
  const members = deadMembers(poolOf(cluster, volume));
  const bricks = bricksOf(volume).filter(({ brick }) => members.some(({ uuid }) => uuid === brick.peer));
  return closedGates({ ...input, givenUp: { bricks, members } }, gatesWithoutOptions(cluster, volume));
}

/**
 * The sentences of all closed gates, those of the pool first, each table in its order; empty if the volume may be changed. For an
 * unsupported volume this is the only sentence. The gates in `except` are skipped.
 */
export function closedGates(input: GateInput, except: readonly VolumeGateName[] = []): string[] {
  return findClosed(input, except, false);
}

/** The same for a change of subvolumes or of the places of files, which every client must learn of. */
export function closedLayoutGates(input: GateInput, except: readonly VolumeGateName[] = []): string[] {
  return findClosed(input, except, true);
}

function findClosed(input: GateInput, except: readonly VolumeGateName[], changesLayout: boolean): string[] {
  const never = whyUnsupported(input.volume.volume);
  if (never !== null) return [never];
  const question = questionOf(input);
  const asked = names.filter((name) => !except.includes(name));
  const ofVolume = closedOf(gateTable.volume, volumeGates, question, asked);
  const layout = areClientsChecked(input.volume) ? undefined : (['moves-settled'] as const);
  const ofLayout = changesLayout ? closedOf(gateTable.layout, layoutGates, question, layout) : [];
  return [...new Set([...closedPoolGates(question), ...ofVolume, ...ofLayout])];
}

/** These were expanded with hundreds of pending heals of files and directories, and all were healed completely afterwards. */
const triedWhileHealing = {
  types: ['replica 3', 'replica 3 arbiter 1', 'disperse 3 redundancy 1'],
  majorVersions: [10, 11],
};

/**
 * The same for new bricks and a new layout. They move no files, so pending heals do not matter where this was tried. A fix-layout failed if
 * a directory was in split-brain. A growth in place changes no layout.
 */
export function closedGrowthGates(input: GateInput, { isInPlace = false } = {}): string[] {
  const { volume } = input;
  const { types, majorVersions } = triedWhileHealing;
  const isTried =
    types.includes(describeVolumeType(volume.volume)) &&
    serversOf(volume).every(({ gluster }) =>
      majorVersions.includes(versionNumbers(gluster?.version ?? '').major),
    );
  // A full volume must not wait for single files that are marked on all bricks: their heal may need the new space.
  const ignoresHeals = isEvenlyMarked(volume) || (isTried && !mayBeInSplitBrain(volume));
  return findClosed(input, ignoresHeals ? ['heals-done'] : [], !isInPlace);
}

/**
 * In a split-brain, each brick of the set is outdated for another one. With client quorum, all of them then have marks for others, and after
 * an outage only those that were up. On a dispersed set, files that are being written have marks on all bricks, and do not count.
 */
function mayBeInSplitBrain({ volume, subvolumes }: ClusterVolume): boolean {
  const hasQuorum = (volume.options['cluster.quorum-type'] ?? 'auto') === 'auto';
  const isUnmarked = (member: ClusterBrick) => isSettled(volume.kind, member);
  return !hasQuorum || !subvolumes.every(({ bricks }) => bricks.some(isUnmarked));
}

/** The bricks and the pool of the volume that `input` is about, without what is given up. */
export function questionOf<Input extends GateInput>(input: Input): Input & GateQuestion {
  const { cluster, volume, adding = [], givenUp = { bricks: [], members: [] } } = input;
  const pool = poolOf(cluster, volume);
  const hosts = [...volume.volume.bricks, ...adding].map(({ host }) => host);
  return {
    ...input,
    // The same list for all volumes, so that they share what is cached with it.
    members: givenUp.members.length === 0 ? pool : pool.filter((member) => !givenUp.members.includes(member)),
    names: [...pool.map((member) => member.name), ...hosts],
    bricks: bricksOf(volume).filter((brick) => !givenUp.bricks.includes(brick)),
  };
}

/** The bricks that their servers currently report. Missing reports are covered by the observations. */
function observed({ bricks }: GateQuestion): ClusterBrick[] {
  return bricks.filter(
    ({ server }) => server?.isFresh === true && seen(server.state.report.sections.bricks) !== null,
  );
}

/** The unfinished removal of bricks, in one sentence, or null. */
export function whyRemovalOpen({ bricks }: Volume, except: readonly BrickName[] = []): string | null {
  // Gluster accepts an add-brick in this state, and the leaving bricks would never get new files again.
  const leaving = bricks.filter((brick) => brick.isLeaving && !includesBrick(except, brick));
  if (leaving.length === 0) return null;
  return `the removal of ${listed(leaving.map(brickSpec))} was started but neither committed nor stopped`;
}
