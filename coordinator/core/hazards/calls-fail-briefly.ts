// After an add-brick, a client creates each directory that it uses on the new bricks (dht_heal_path). If that fails because the parent is
// still missing there, so does the program's call.

import type { Hazard } from './hazard.ts';

export const callsFailBriefly: Hazard = {
  id: 'calls-fail-briefly',
  trigger: 'A client is busy at the moment when bricks are added.',
  harm: 'A call can fail with "Stale file handle" or "Invalid argument".',
  response: 'Does not detect this.',
  advice: 'Repeat the call, or expand at a quiet time.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
