// What a slot can take.
import type { TreeSlot } from './zone-tree.ts';

export type BrickRole = 'data' | 'arbiter';

export interface SlotVerdict extends TreeSlot {
  /** What fits on the slot. A slot for data also fits an arbiter. */
  readonly fits: BrickRole | 'nothing';
  /** Why nothing fits, or only an arbiter. */
  readonly reason: string;
  /** How many of the wanted arbiters fit on it, if it takes no data; 1 if missing. */
  readonly arbiterRoom?: number;
  /** How many arbiters of the volume its filesystem has or will get; none if missing. */
  readonly arbitersThere?: number;
  /** Whether a free port is all that it lacks. */
  readonly lacksPort?: true;
}

/** How many bricks of one request a slot can take. */
export function capacityOf({ fits, arbiterRoom = 1 }: SlotVerdict): number {
  return { nothing: 0, data: 1, arbiter: arbiterRoom }[fits];
}
