// One difference between the declared and the real cluster, with the request that removes it.
import type { PlacedProblem } from '../../../shared/lib/json-pointer.ts';
import type { PlanRequest } from '../../../shared/model/plan/goal.ts';

export interface DeclaredWork {
  /** The object of the piece as one word: `alpha:/bricks/b1`, `pool`, a volume's name, or `films/shares`. */
  readonly subject: string;
  /** Null if the difference is only reported. */
  readonly request: PlanRequest | null;
  /** The difference. */
  readonly sentence: string;
  /** Why it is impossible, however long it waits. Such a declaration is refused. */
  readonly obstacles: readonly PlacedProblem[];
}
