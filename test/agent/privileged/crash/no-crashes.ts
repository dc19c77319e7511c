// For tests whose steps concern no crash.
import { createMarker } from '../../../../agent/privileged/crash/marker.ts';
import type { StepEdges } from '../../../../agent/privileged/verbs/verb.ts';
import { recordLog } from '../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';

export const noCrashes: Pick<StepEdges, 'crashes' | 'marker'> = {
  crashes: { of: () => undefined, withCrashes: async (bricks) => bricks, change: async () => undefined },
  marker: createMarker({ clock: createManualClock(), log: recordLog().log }),
};
