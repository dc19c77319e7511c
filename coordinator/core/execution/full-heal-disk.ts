// Notices that a heal has filled the disk of its new brick. GlusterFS then retries forever, and the plan would hold back an expansion.

import type { StepOf } from '../../../shared/model/plan/step.ts';
import { answering, type Filesystem, lacksInodes } from '../../../shared/model/report/filesystem.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { brickSpec, type ClusterBrick } from '../cluster/cluster.ts';
import { failed, running, type StepObservation } from './step-rule.ts';

/** The self-heal daemon also writes into storage.reserve, but a full filesystem still reports some free blocks. */
const leastFreeBytes = 1024 ** 2;

/** One sample must not fail a plan, so a report of this age must agree with the newest beat. */
const confirmMs = 10_000;

/** What follows for the unfinished heal of a brick; null if its disk is not full. */
export function observeFullDisk(
  { brick, volume }: StepOf<'heal'>,
  { server, filesystem }: ClusterBrick,
  now: number,
): StepObservation | null {
  if (server === null || filesystem === null || !isFull(filesystem)) return null;
  const { report, reportAt } = server.state;
  const wasFull = answering(seen(report.sections.filesystems) ?? []).some(
    (each) => each.mountPoint === filesystem.mountPoint && isFull(each),
  );
  const sentence = `the disk of ${brickSpec(brick)} is full, so its heal is incomplete. Enlarge the disk, or delete files through a mount. GlusterFS may stop the brick, so then run: gluster volume start ${volume} force && sleep 10 && gluster volume heal ${volume}`;
  return wasFull && now - reportAt >= confirmMs ? failed(sentence) : running(sentence);
}

function isFull(filesystem: Filesystem): boolean {
  return filesystem.freeBytes < leastFreeBytes || lacksInodes(filesystem, 1);
}
