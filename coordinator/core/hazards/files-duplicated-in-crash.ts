// The source of a move does not sync the deletion of its copy. That copy returns without the marks by which half-moved files are found.
import { type Hazard, warn } from './hazard.ts';

const risk = warn(
  'files-duplicated-in-crash',
  'after a crash, the old copies of moved files can also return: check for names that are listed twice',
);

export const filesDuplicatedInCrash: Hazard = {
  id: 'files-duplicated-in-crash',
  trigger: 'A server crashes just after a removal has moved files off it.',
  harm: 'Their old copies can return.',
  response: 'Warns, and reports them.',
  advice: 'Keep one copy.',
  guide: { page: 'recovery.md', heading: 'Compare the copies' },
  effects: { add: [], layout: [], move: [], remove: [risk], commit: [], replace: [] },
};
