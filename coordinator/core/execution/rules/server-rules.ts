// The rules of steps that concern one server alone: its disks, its directories and its glusterd. Their commands are cheap to repeat and
// continue where they were interrupted, so the outcome of a command finishes the step.

import { slotPathOf } from '../../../../shared/model/plan/brick-name.ts';
import type { StepKind } from '../../../../shared/model/plan/step.ts';
import { type Cluster, filesystemAt, serverNamed } from '../../cluster/cluster.ts';
import { slotAt } from '../../cluster/cluster-index.ts';
import { whyFormerDisk } from '../../cluster/disks/former-disks.ts';
import { thinPoolNamed } from '../../cluster/space/thin-pools.ts';
import { closedRestartGates, closedRetryGates } from '../../gates/restart-gates.ts';
import { whyDiskNeeded } from '../../gates/unused-disk.ts';
import { poolWith } from '../../pool/pool.ts';
import { failed, ownServer, type StepRule, unknown } from '../step-rule.ts';

/** A rule of this kind. `observe` is called only while the server is online; without it, only the outcome shows the effect. */
export function serverRule<K extends StepKind>(own: Partial<StepRule<K>> = {}): StepRule<K> {
  return {
    outcomeDone: 'finishes',
    isWholeAtAnyTime: true,
    witnesses: ownServer,
    whyNotYet: () => null,
    ...own,
    observe(step, cluster, progress) {
      if (serverNamed(cluster, step.server)?.isFresh !== true) return unknown(`${step.server} is offline`);
      return own.observe?.(step, cluster, progress) ?? { kind: 'absent' };
    },
  };
}

function whyPoolMissing(
  { server, thinPool }: { server: string; thinPool?: string },
  cluster: Cluster,
): string | null {
  return thinPool === undefined || thinPoolNamed(serverNamed(cluster, server), thinPool) !== undefined
    ? null
    : `${server} does not report the thin pool ${thinPool}: activate it`;
}

export const restorePeersRule = serverRule<'restore-peers'>({
  whyNotYet: ({ server, uuid, peers }, cluster) =>
    peers.length > 0 && poolWith(cluster, uuid).every((member) => member.uuid === uuid)
      ? `no running glusterd has ${server} as a peer`
      : null,
});

export const restartGlusterdRule = serverRule<'restart-glusterd'>({
  isWholeAtAnyTime: false,
  whyNotYet(step, cluster, progress) {
    const section = serverNamed(cluster, step.server)?.state.report.sections.gluster;
    // An interrupted order can leave glusterd stopped, and only the next one starts it. Before the first order, the report may still show
    // the restart of the step before, whose copy has not begun.
    const isStopped = section?.kind === 'failed' && section.code === 'command-failed';
    const isRetry = isStopped && (progress?.attempts ?? 0) > 0;
    return (isRetry ? closedRetryGates : closedRestartGates)(step, cluster)[0] ?? null;
  },
});

/**
 * Only the outcome shows that a provider has the disk. It is repeated after a lost outcome, because the disk is found by its name. Its
 * server may need more time to show it, which the next expansion waits for.
 */
export const provideDiskRule = serverRule<'provide-disk'>({
  // The disk may have been put to use since the plan was written.
  whyNotYet: (step, cluster) =>
    step.sizeBytes === null ? whyDiskNeeded(cluster, step) : whyPoolMissing(step, cluster),
});

/**
 * Slots list only names, so the step needs the outcome of its command, or an existing brick. Before an add-brick is repeated, the command
 * recreates the directory: glusterd may have marked it in the failed attempt, and would reject the mark ("already part of a volume").
 */
export const makeBrickDirectoryRule = serverRule<'make-brick-directory'>({
  isUndoneByRefusal: true,

  observe(step, cluster) {
    const directory = slotPathOf(step.path);
    const slot = slotAt(cluster, step.server, directory);
    if (slot === undefined) return unknown(`${step.server} no longer offers the slot ${directory}`);
    if (slot.bricks.some((brick) => brick.path === step.path)) return { kind: 'shown', note: null };
    const { problem } = slot.slot;
    if (problem === null) return { kind: 'absent' };
    const sentence = `the slot ${step.server}:${directory}: ${problem.sentence}`;
    // A server that is starting may still mount a disk. A read-only one stays so, and the wait would hold back all other plans.
    return problem.code === 'read-only' ? failed(sentence) : unknown(sentence);
  },
});

/**
 * Done when the server reports the disk as mounted on the slot. Until then the disk is blank or partly formatted, and the command continues
 * from there. While mkfs runs, the disk is reported as in use, so "refused" does not end the step.
 */
export const formatDiskRule = serverRule<'format-disk'>({
  whyAbandoned: (step, cluster) => whyFormerDisk(cluster, step),

  observe(step, cluster) {
    // A disk's slot is its own mount point.
    const slot = slotAt(cluster, step.server, step.mountPoint);
    const where = `${step.server}:${step.mountPoint}`;
    if (slot === undefined) return unknown(`${where} is no longer a slot`);
    // Reports have only declared disks, so the outcome decides.
    if (step.isUndeclared) return { kind: 'absent' };
    const disk = slot.slot.disk ?? null;
    if (disk === null || disk.device !== step.device || disk.state === 'refused') {
      const sentence = disk?.sentence ?? slot.slot.problem?.sentence ?? `no disk is declared for ${where}`;
      return unknown(`${where}: ${sentence}`);
    }
    return disk.state === 'mounted' ? { kind: 'shown', note: null } : { kind: 'absent' };
  },
});

/** Done when the server reports more space than before, or by the outcome: a filesystem that already fills its device does not change. */
export const growFilesystemRule = serverRule<'grow-filesystem'>({
  observe(step, cluster) {
    const where = `${step.server}:${step.mountPoint}`;
    const filesystem = filesystemAt(cluster, step.server, step.mountPoint);
    if (filesystem === undefined) return unknown(`nothing is seen mounted on ${where}`);
    if (filesystem.device !== step.device) {
      return failed(`${where} is on ${filesystem.device} now, and the plan was written for ${step.device}`);
    }
    return filesystem.sizeBytes > step.sizeBytesBefore ? { kind: 'shown', note: null } : { kind: 'absent' };
  },

  whyNotYet(step, cluster) {
    return filesystemAt(cluster, step.server, step.mountPoint)?.isReadOnly === true
      ? `the filesystem on ${step.server}:${step.mountPoint} is read-only`
      : whyPoolMissing(step, cluster);
  },
});
