// For tests whose steps count no waste.
import {
  createWasteKeeper,
  type WasteKeeper,
} from '../../../../../agent/privileged/work/waste/waste-keeper.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

export const noWaste: WasteKeeper = createWasteKeeper(
  { clock: createManualClock(), log: recordLog().log, procDirectory: '/proc' },
  false,
);
