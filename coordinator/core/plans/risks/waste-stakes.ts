// What is lost if waste is freed, and what clients can notice.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import { type Risk, riskOf } from '../../../../shared/model/plan/risk.ts';
import type { Stake } from '../../../../shared/model/plan/stake.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';

/** It may be all that is left of files that were deleted by mistake. The agent deletes only the entries of the step's list. */
export function wasteStakes({ server, path, inodes, bytes }: StepOf<'free-waste'>): Stake[] {
  const name = `${server}:${path}`;
  const sentence = `${name} loses ${counted(inodes, 'entry', 'entries')} without a name (${formatBytes(bytes)}) for good: nothing is saved, so first copy from .glusterfs what was deleted by mistake`;
  const loss = { code: 'only-copy-lost', sentence, name, files: inodes, bytes } as const;
  return inodes === 0 ? [] : [{ subject: name, survivors: [], writers: [], losses: [loss] }];
}

/** The agent leaves what was deleted after the count. */
export function trashStakes(step: StepOf<'empty-trash'>): Stake[] {
  const [name, files, bytes] = [`${step.server}:${step.path}`, step.inodes, step.bytes + step.shardedBytes];
  const sentence = `the trash of ${name} loses ${counted(files, 'file')} (${formatBytes(bytes)}) for good: nothing is saved, so first restore what was deleted by mistake`;
  const loss = { code: 'only-copy-lost', sentence, name, files, bytes } as const;
  return [{ subject: name, survivors: [], writers: [], losses: [loss] }];
}

/** A brick checks for the directory, and then links the new entry there. If that fails, it removes the entry again. */
export function emptyDirectoryRisks(own: readonly StepOf<'free-waste'>[]): Risk[] {
  const sentence =
    'a file or directory that is created at the moment when its empty directory in .glusterfs is removed fails on that brick: a FUSE client tries again and a set heals it, but other clients can get "No such file or directory" once';
  return riskOf('create-fails', own.some(({ hasDirectories }) => hasDirectories) ? sentence : null);
}
