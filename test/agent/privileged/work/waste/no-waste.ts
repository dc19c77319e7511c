// For tests whose steps count no waste.

import { createJobRunner } from '../../../../../agent/privileged/jobs/runner.ts';
import {
  createWasteKeeper,
  type WasteKeeper,
} from '../../../../../agent/privileged/work/waste/waste-keeper.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { runTaskHere } from '../../../../support/agent/run-task.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

const clock = createManualClock();
const runner = createJobRunner({ clock, log: recordLog().log, runCommand, runTask: runTaskHere });

export const noWaste: WasteKeeper = createWasteKeeper({ clock, runner, procDirectory: '/proc' }, false);
