// While a file moves, its setgid and sticky bits tell clients to write to both copies. chmod clears them, and the mover does not check.
import { type Hazard, warn } from './hazard.ts';

const risk = warn(
  'writes-lost-after-chmod',
  'if a program runs chmod on a file that is being moved, GlusterFS can lose later writes to it without an error: pause programs that change permissions',
);

export const writesLostAfterChmod: Hazard = {
  id: 'writes-lost-after-chmod',
  trigger: 'A program runs chmod on a moving file.',
  harm: 'Later writes can be lost without an error.',
  response: 'Warns. By default, moves need approval.',
  advice: 'Pause programs that change permissions.',
  effects: { add: [], layout: [], move: [risk], remove: [risk], commit: [], replace: [] },
};
