// Findings about the disk provider: its failures, its cost, and disks that have not appeared or that no volume uses.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { isWithin } from '../../../../shared/lib/mount-table.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { ProvidedDisk } from '../../../../shared/model/plan/provided-disk.ts';
import type { FormerBrick } from '../../../../shared/model/plan/volume-steps.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { type Cluster, serverNamed } from '../../cluster/cluster.ts';
import { slotAt } from '../../cluster/cluster-index.ts';
import { deletedVolumes } from '../../cluster/deleted-volumes.ts';
import { existingDisks } from '../../cluster/disks/disk-supply.ts';
import type { State } from '../../cluster/state.ts';
import { whyDisksUnknown, whyMayHoldData } from '../../gates/unused-disk.ts';
import { whyTooCostly } from '../../growth/disk-cost.ts';
import { makeFinding } from '../make-finding.ts';

/** An expansion that is pending approval may use the disk within this time. */
const unusedMs = dayMs;

export function diskSupplyFindings(state: State, cluster: Cluster): Finding[] {
  const { diskSupply: supply } = state;
  const listed = new Set(supply?.listed?.disks.map(({ name }) => name));
  // No list shows logical volumes.
  const mayExist = ({ name, state, volumeGroup }: ProvidedDisk): boolean =>
    state !== 'requested' || volumeGroup !== null || listed.has(name);
  const disks = existingDisks(state).filter(mayExist);
  const kept = disks.length === 0 ? [] : deletedVolumes(state, cluster).flatMap(({ bricks }) => bricks);
  const findings = [
    ...disks.flatMap((disk) => findUnusableDisk(disk, cluster, kept)),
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

/** `kept` are the bricks of deleted volumes, whose files must stay until they are purged. */
function findUnusableDisk(disk: ProvidedDisk, cluster: Cluster, kept: readonly FormerBrick[]): Finding[] {
  const { name, server, mountPoint, sizeBytes, state, changedAt } = disk;
  const owner = serverNamed(cluster, server);
  // Unread slots have their own finding.
  if (owner?.isFresh !== true || seen(owner.state.report.sections.slots) === null) return [];
  const subject = `${server}:${mountPoint}`;
  const details = { SERVER: server, MOUNT: mountPoint };
  const slot = slotAt(cluster, server, mountPoint);
  const problem = slot === undefined ? 'the server does not report it' : slot.slot.problem?.sentence;
  const mayHoldData = (): boolean =>
    kept.some((brick) => brick.server === server && isWithin(brick.path, mountPoint)) ||
    whyMayHoldData(cluster, disk) !== null;
  if (state === 'attached' && problem !== undefined) {
    const sentence = `the disk ${name} was created for ${subject}, but cannot be used: ${problem}`;
    const as = mayHoldData() ? 'needed' : undefined;
    return [makeFinding('disk-not-there', subject, sentence, { ...details, as })];
  }
  const isUsed = (slot?.bricks.length ?? 0) > 0;
  if (isUsed || cluster.now < changedAt + unusedMs || mayHoldData()) return [];
  const deed = state === 'requested' ? 'requested' : 'created';
  const sentence = `the disk ${name} of ${formatBytes(sizeBytes)} was ${deed} for ${subject}, but has no brick`;
  return [makeFinding('disk-unused', subject, sentence, details)];
}

/** Disks with the names that this cluster gives, which are not in the database. */
function findUnknownDisks({ diskSupply, providedDisks }: State, cluster: Cluster): Finding[] {
  return (diskSupply?.listed?.disks ?? []).flatMap(({ name, server }) => {
    const uuid = serverNamed(cluster, server)?.gluster?.uuid.slice(0, 8);
    if (uuid === undefined || !name.includes(`-${uuid}-`) || providedDisks?.has(name) === true) return [];
    if (diskSupply?.problem !== null || whyDisksUnknown(cluster, server) !== null) return [];
    const sentence = `the disk provider lists the disk ${name} of ${server}, which Mortar does not know`;
    return [makeFinding('disk-unused', name, sentence, { as: 'unknown' })];
  });
}
