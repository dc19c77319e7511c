// The gates for giving each subvolume a third brick. All clients must learn of it, and the heal needs two complete copies that agree.
import { bricksOf } from '../cluster/cluster.ts';
import { listBricks } from '../cluster/wording.ts';
import { whyNotHealed } from '../redundancy/heal-daemons.ts';
import { whyUnproved } from '../redundancy/unfilled-bricks.ts';
import { closedLayoutGates, type GateInput } from './volume-gates.ts';

/** The sentences of all closed gates; empty if the bricks may be added. */
export function closedCopyGates(input: GateInput): string[] {
  const { volume, subvolumes } = input.volume;
  const corrupt = bricksOf(input.volume).filter(({ seen }) => seen?.hasCorruptFiles);
  const sentences = [
    ...closedLayoutGates(input),
    ...subvolumes.flatMap(({ bricks }) => whyNotHealed(volume, bricks) ?? whyUnproved(bricks) ?? []),
    ...(corrupt.length === 0
      ? []
      : [`files on ${listBricks(corrupt)} are corrupt, and the heal could stop at them`]),
  ];
  return [...new Set(sentences)];
}
