// What a slot can take.
import type { TreeSlot } from './zone-tree.ts';

export type BrickRole = 'data' | 'arbiter';

export interface SlotVerdict extends TreeSlot {
  /** What fits on the slot. A slot for data also fits an arbiter. */
  readonly fits: BrickRole | 'nothing';
  /** Why nothing fits, or only an arbiter. */
  readonly reason: string;
  /** Whether a free port is all that it lacks. */
  readonly lacksPort?: true;
}
