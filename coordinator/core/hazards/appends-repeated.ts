// While a file moves, a client sends each write to both copies. With O_APPEND, the new copy appends it even if it was already copied.
// A lock for each write does not help. One lock for the whole move does, but makes a removal fail.
import { type Hazard, warn } from './hazard.ts';

const risk = warn(
  'appends-repeated',
  'if a program appends to a file that is being moved, GlusterFS can store that write twice: pause such programs, for example loggers',
);

export const appendsRepeated: Hazard = {
  id: 'appends-repeated',
  trigger: 'A program appends to a file that a removal is moving.',
  harm: 'The write can be stored twice.',
  response: 'Warns.',
  advice: 'Pause such programs, for example loggers.',
  effects: { add: [], layout: [], move: [], remove: [risk], commit: [], replace: [] },
};
