// add-brick crashes glusterd if the volume has a thin arbiter. One that is reported prevents every change (gates/unsupported-volume.ts).
import type { Hazard } from './hazard.ts';

export const thinArbiter: Hazard = {
  id: 'thin-arbiter',
  trigger: 'A volume with a thin arbiter gets new bricks.',
  harm: 'glusterd crashes.',
  response: 'Never changes such a volume.',
  advice: 'Copy the files to a volume with a full arbiter.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
