// Moves for tests of other verbs.
import type { Moves } from '../../../../../agent/privileged/work/moves/moves.ts';

export const noMoves: Moves = {
  of: () => undefined,
  start: () => Promise.resolve(),
  stop: () => Promise.resolve(),
  withMoves: (gluster) => Promise.resolve(gluster),
  settleOpen: (bricks) => bricks,
};
