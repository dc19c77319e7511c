// The rows of this folder in the table of the reader. Most readers never move a file, so the code is loaded when it is needed.
import { findMovable } from './find-movable.ts';
import type { HandOver } from './hand-over.ts';
import type { Batch } from './move-batch.ts';
import type { MoveTask } from './move-mounts.ts';

export const moveTasks = {
  'find-movable': findMovable,
  'move-files': async (batch: Batch) => (await import('./move-batch.ts')).moveBatch(batch),
  'hand-over': async (task: HandOver) => (await import('./hand-over.ts')).handOver(task),
  'settle-moves': async (task: MoveTask) => (await import('./settle-move.ts')).settleMoves(task),
};
