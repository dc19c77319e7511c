// What is lost if waste is freed.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import type { Stake } from '../../../shared/model/plan/stake.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';

/** It may be all that is left of files that were deleted by mistake. The agent deletes only the entries of the step's list. */
export function wasteStakes({ server, path, inodes, bytes }: StepOf<'free-waste'>): Stake[] {
  const name = `${server}:${path}`;
  const sentence = `${name} loses ${counted(inodes, 'entry', 'entries')} without a name (${formatBytes(bytes)}) for good: nothing is saved, so first copy from .glusterfs what was deleted by mistake`;
  const loss = { code: 'only-copy-lost', sentence, name, files: inodes, bytes } as const;
  return inodes === 0 ? [] : [{ subject: name, survivors: [], writers: [], losses: [loss] }];
}
