// A disk that fills up takes only a part of a write. The heal of a dispersed file counts that as a success (ec_heal_check), so the fragment
// keeps a hole, with the version of a good one. The reserve of a brick does not stop heals.
import type { Hazard } from './hazard.ts';

export const fragmentsTorn: Hazard = {
  id: 'fragments-torn',
  appliesTo: ({ volume }) => volume.volume.kind === 'disperse',
  trigger: 'A dispersed brick is healed while its disk fills up.',
  harm: 'Files can read wrong without an error.',
  response: 'Starts a heal that may not fit only with an approval. Scrubs the content afterwards.',
  advice: 'Repair `copies-differ`, and keep the other bricks.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
