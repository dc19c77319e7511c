// Findings about disks: the slots of online servers, the filesystems of their bricks and of glusterd's own files, and the disk provider with
// its failures, its cost, and disks that have not appeared or that no volume uses.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { isWithin } from '../../../shared/lib/mount-table.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import { isSilent } from '../../../shared/model/filesystem.ts';
import type { Finding } from '../../../shared/model/finding.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { ProvidedDisk } from '../../../shared/model/provided-disk.ts';
import type { Report } from '../../../shared/model/report.ts';
import { seen } from '../../../shared/model/section.ts';
import type { Slot } from '../../../shared/model/slot.ts';
import { brickSpec, bricksOf, type Cluster, type ClusterBrick, serverNamed } from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';
import { existingDisks, offeredDisks } from '../cluster/disk-supply.ts';
import { searchSubvolumes } from '../cluster/search-subvolumes.ts';
import type { State } from '../cluster/state.ts';
import { listBricks } from '../cluster/wording.ts';
import { describeFullStores, isStoreFull } from '../gates/glusterd-store.ts';
import { whyTooCostly } from '../growth/disk-cost.ts';
import { makeFinding } from './make-finding.ts';

/** One finding for each filesystem, however many bricks are on it. Provided disks have their own findings until they are mounted. */
export function diskFindings(state: State, cluster: Cluster): Finding[] {
  const provided = offeredDisks(state);
  const fresh = cluster.servers.filter(({ isFresh }) => isFresh);
  const isAwaited = (server: ServerName, { path, problem }: RefusedSlot): boolean =>
    problem.code === 'disk-refused' &&
    provided.some((disk) => disk.server === server && disk.mountPoint === path);
  return [
    ...fresh
      .filter((server) => server.role === 'server' && isStoreFull(server))
      .map(({ name }) => makeFinding('store-full', name, describeFullStores([name]))),
    ...findSupplyProblems(state, cluster),
    ...findReadOnly(cluster.volumes.flatMap(readOnlyIn)),
    ...fresh.flatMap(({ name, state: { report } }) =>
      refusedSlots(report)
        .filter((slot) => !isAwaited(name, slot))
        .map((slot) => describeRefused(cluster, name, slot)),
    ),
  ];
}

const readOnlyIn = searchSubvolumes(({ bricks }) =>
  bricks.filter(({ server, filesystem }) => server?.isFresh === true && filesystem?.isReadOnly === true),
);

export function silentDiskFindings({ server, sections }: Report): Finding[] {
  const silent = (seen(sections.filesystems) ?? []).filter(isSilent);
  return silent.map(({ mountPoint, device, error }) => {
    const subject = `${server}:${mountPoint}`;
    const sentence = `the filesystem ${subject} on ${device} does not respond: ${error}`;
    return makeFinding('disk-not-answering', subject, sentence);
  });
}

function findReadOnly(readOnly: readonly ClusterBrick[]): Finding[] {
  const byDisk = Map.groupBy(
    readOnly,
    ({ server, filesystem }) => `${server?.name}:${filesystem?.mountPoint}`,
  );
  return sortedByText(byDisk, ([subject]) => subject).map(([subject, members]) => {
    const sentence = `the filesystem ${subject} is read-only. Affected bricks: ${listBricks(members)}`;
    const [first] = members;
    if (first?.filesystem?.type !== 'xfs') return makeFinding('disk-read-only', subject, sentence);
    return makeFinding('disk-read-only', subject, sentence, {
      as: 'xfs',
      VOLUME: first.seen?.volume,
      SERVER: subject.slice(0, subject.indexOf(':')),
      BRICK: brickSpec(first.brick),
      MOUNT: first.filesystem.mountPoint,
      DEVICE: first.filesystem.device,
    });
  });
}

type RefusedSlot = Slot & { readonly problem: NonNullable<Slot['problem']> };

const refusedSlots = memoize(({ sections }: Report): readonly RefusedSlot[] =>
  (seen(sections.slots) ?? []).filter((slot): slot is RefusedSlot => slot.problem !== null),
);

function describeRefused(cluster: Cluster, server: ServerName, slot: RefusedSlot): Finding {
  const subject = `${server}:${slot.path}`;
  const sentence = `the slot ${subject} cannot be used: ${slot.problem.sentence}`;
  if (slot.problem.code !== 'unmounted') return makeFinding('slot-refused', subject, sentence);
  const isOnSlot = (each: ClusterBrick) =>
    each.server?.name === server && isWithin(each.brick.path, slot.path);
  for (const volume of cluster.volumes) {
    const found = bricksOf(volume).find(isOnSlot);
    if (found === undefined) continue;
    const [VOLUME, BRICK] = [volume.volume.name, brickSpec(found.brick)];
    const details = { as: 'with-bricks', VOLUME, BRICK, SERVER: server, MOUNT: slot.mountPoint };
    return makeFinding('slot-unmounted', subject, sentence, details);
  }
  return makeFinding('slot-unmounted', subject, sentence);
}

/** An expansion that is pending approval may use the disk within this time. */
const unusedMs = dayMs;

function findSupplyProblems(state: State, cluster: Cluster): Finding[] {
  const { diskSupply: supply } = state;
  const listed = new Set(supply?.listed?.disks.map(({ name }) => name));
  // No list shows logical volumes.
  const mayExist = ({ name, state, volumeGroup }: ProvidedDisk): boolean =>
    state !== 'requested' || volumeGroup !== null || listed.has(name);
  const disks = existingDisks(state).filter(mayExist);
  const findings = [
    ...disks.flatMap((disk) => findUnusableDisk(disk, cluster)),
    ...findUnknownDisks(state, cluster),
  ];
  if (supply === undefined) return findings;
  if (supply.problem !== null)
    findings.push(
      makeFinding('disk-provider-failed', 'disks', `the disk provider failed: ${supply.problem}`),
    );
  const excess = whyTooCostly(state, supply);
  if (excess !== null) findings.push(makeFinding('disk-cost-exceeded', 'disks', excess));
  return findings;
}

function findUnusableDisk(disk: ProvidedDisk, cluster: Cluster): Finding[] {
  const { name, server, mountPoint, sizeBytes, state, changedAt } = disk;
  if (serverNamed(cluster, server)?.isFresh !== true) return [];
  const subject = `${server}:${mountPoint}`;
  const details = { SERVER: server, MOUNT: mountPoint };
  const slot = slotAt(cluster, server, mountPoint);
  const problem = slot === undefined ? 'the server does not report it' : slot.slot.problem?.sentence;
  if (state === 'attached' && problem !== undefined) {
    const sentence = `the disk ${name} was created for ${subject}, but cannot be used: ${problem}`;
    return [makeFinding('disk-not-there', subject, sentence, details)];
  }
  const isUsed = (slot?.bricks.length ?? 0) > 0;
  if (isUsed || cluster.now < changedAt + unusedMs) return [];
  const deed = state === 'requested' ? 'requested' : 'created';
  const sentence = `the disk ${name} of ${formatBytes(sizeBytes)} was ${deed} for ${subject}, but has no brick`;
  return [makeFinding('disk-unused', subject, sentence, details)];
}

/** Disks with the names that this cluster gives, which are not in the database. */
function findUnknownDisks({ diskSupply, providedDisks }: State, { servers }: Cluster): Finding[] {
  return (diskSupply?.listed?.disks ?? []).flatMap(({ name, server }) => {
    const uuid = servers.find((each) => each.name === server)?.gluster?.uuid.slice(0, 8);
    if (uuid === undefined || !name.includes(`-${uuid}-`) || providedDisks?.has(name) === true) return [];
    const sentence = `the disk provider lists the disk ${name} of ${server}, which Mortar does not know`;
    return [makeFinding('disk-unused', name, sentence, { as: 'unknown' })];
  });
}
