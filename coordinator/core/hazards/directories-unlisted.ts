// A fix-layout or rebalance creates missing directories on new bricks from all servers at once. Seen on 10.3, a few of these calls fail, and
// the directory can then vanish from listings. The add-brick step creates all directories beforehand, so plans need no precaution.
import type { Hazard } from './hazard.ts';

export const directoriesUnlisted: Hazard = {
  id: 'directories-unlisted',
  trigger: 'A fix-layout or rebalance creates directories on new bricks.',
  harm: 'A few directories can vanish from listings, although their content is intact.',
  response: 'Creates them beforehand when it adds bricks.',
  advice: 'Add bricks only with Mortar.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
