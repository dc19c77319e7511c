// The real jobs of rebalances in a temporary directory, with the answers of a test to their tasks.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { HostEdges } from '../../../agent/privileged/host/host-edges.ts';
import { openMoves } from '../../../agent/privileged/work/moves/moves.ts';
import { systemFilesystem } from '../../../shared/runtime/filesystem.ts';
import { recordLog } from '../runtime/log-recorder.ts';
import { createManualClock } from '../runtime/manual-clock.ts';
import { answerTasks } from './answer-tasks.ts';
import { withRunner } from './job-runner.ts';

export async function movesHere(answers: Parameters<typeof answerTasks>[0]) {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-moves-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const clock = createManualClock();
  const host = {
    clock,
    log: recordLog().log,
    filesystem: systemFilesystem,
    stateDirectory: directory,
    storeDirectory: directory,
  };
  const moves = await openMoves(
    withRunner({ ...(host as Partial<HostEdges> as HostEdges), runTask: answerTasks(answers) }),
  );
  return { moves, clock, directory };
}
