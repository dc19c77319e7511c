// The source of a move does not sync the deletion of its copy. That copy returns without the marks by which half-moved files are found.
import { type Hazard, warn } from './hazard.ts';

const risk = warn(
  'files-duplicated-in-crash',
  'after a crash, the old copies of moved files can also return: check for names that are listed twice',
);

export const filesDuplicatedInCrash: Hazard = {
  id: 'files-duplicated-in-crash',
  trigger: 'A server crashes just after files have left it.',
  harm: 'Their old copies can return.',
  response: 'Warns, but does not detect them.',
  advice: 'Check for names that are listed twice.',
  effects: { add: [], layout: [], move: [risk], remove: [risk], commit: [], replace: [] },
};
