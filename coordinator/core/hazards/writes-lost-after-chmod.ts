// While a file moves, its setgid and sticky bits tell clients to write to both copies. chmod clears them, and the mover does not check.
import { type Hazard, warn } from './hazard.ts';

const lastMoment = warn(
  'writes-lost-after-chmod',
  'if a program changes a file in the last milliseconds of its move, GlusterFS can lose that change; the plan and a finding then name the file',
);

export const writesLostAfterChmod: Hazard = {
  id: 'writes-lost-after-chmod',
  trigger: 'A program runs chmod on a moving file.',
  harm: 'Later writes can be lost without an error.',
  response: 'Undoes the move of such a file. If it is too late for that, names the file.',
  advice: 'Pause programs that change permissions.',
  effects: { add: [], layout: [], move: [lastMoment], remove: [lastMoment], commit: [], replace: [] },
};
