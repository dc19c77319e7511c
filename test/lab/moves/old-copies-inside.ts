// Runs inside a server without Mortar: searches a brick with the real reader and real mounts. Reads the step as JSON from standard input,
// and prints its result as JSON.
import { readFileSync } from 'node:fs';
import { createTaskRunner } from '../../../agent/privileged/brick/run-task.ts';
import type { StepEdges } from '../../../agent/privileged/work/verb.ts';
import { searchBrick } from '../../../agent/privileged/work/volumes/check-emptied.ts';
import { glusterdStore } from '../../../shared/model/report/gluster.ts';
import { systemClock } from '../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../shared/runtime/run-command.ts';

const step = JSON.parse(readFileSync(0, 'utf8'));
const runTask = createTaskRunner(runCommand, '/opt/reader.mjs');
const edges = {
  runCommand,
  runTask,
  clock: systemClock,
  filesystem: systemFilesystem,
  storeDirectory: glusterdStore,
};
const result = await searchBrick(step, edges as StepEdges);
process.stdout.write(JSON.stringify(result), () => process.exit());
