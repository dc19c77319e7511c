// While a file moves, its setgid and sticky bits tell clients to write to both copies. chmod clears them, and the mover does not check.
// What the guards leave possible is the same for every move, so it is a caveat of each approval and no risk of a plan.
import type { Hazard } from './hazard.ts';

export const writesLostAfterChmod: Hazard = {
  id: 'writes-lost-after-chmod',
  trigger: 'A program runs chmod on a moving file.',
  harm: 'Later writes can be lost without an error.',
  response: 'Undoes the move of such a file. If it is too late for that, names the file.',
  advice: 'Pause programs that change permissions.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
};
