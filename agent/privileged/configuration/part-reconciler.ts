// Keeps one part of the machine as the bundle says. It writes the part the first time. Later manual edits are reverted, or kept and
// reported.
import type {
  PartRepair,
  PartState,
  StateOf,
} from '../../../shared/model/configuration/configuration-state.ts';
import type { PartKind } from '../../../shared/model/configuration/part-kinds.ts';
import type { DriftPolicy } from '../../../shared/model/declared/declared-cluster.ts';
import { describeFailure } from '../../../shared/runtime/failures.ts';
import type { HostEdges } from '../host/host-edges.ts';
import type { Part, Wanted } from './part.ts';

/** How long a reverted edit stays in the report. */
const toldMs = 3_600_000;
const maxProblemChars = 2048;

export interface PartReconciler<K extends PartKind> {
  /** Checks the part once and fixes it if needed. Returns whether the wanted content is present, including tolerated edits. */
  reconcile(wanted: Wanted<K>, policy: { wasApplied: boolean; drift: DriftPolicy }): Promise<boolean>;
  /** Returns its state; changes nothing. */
  look(wanted: Wanted<K>, wasApplied: boolean): Promise<StateOf<K>>;
}

export function createPartReconciler<K extends PartKind>(
  part: Part<K>,
  { clock, log }: Pick<HostEdges, 'clock' | 'log'>,
): PartReconciler<K> {
  let problem: string | null = null;
  let repaired: PartRepair | null = null;

  async function stateOf(wanted: Wanted<K>, wasApplied: boolean) {
    const found = await part.look(wanted);
    const told = repaired !== null && clock.now() - repaired.at <= toldMs ? repaired : null;
    const state = (state: PartState['state'], more: Partial<PartState> = {}) => ({
      state,
      problem: null,
      difference: [],
      repaired: told,
      ...more,
      ...found.facts,
    });
    if (found.kind === 'refused')
      return state('refused', { problem: found.sentence.slice(0, maxProblemChars) });
    if (found.kind === 'as-wanted') return state('applied');
    if (found.kind === 'pending') return state('pending');
    const { difference } = found;
    if (problem !== null) return state('refused', { problem: problem.slice(0, maxProblemChars), difference });
    return state(wasApplied ? 'drifted' : 'pending', { difference });
  }

  return {
    async reconcile(wanted, { wasApplied, drift }) {
      const found = await part.look(wanted);
      const isEdited = found.kind === 'differs' && wasApplied;
      const isTolerated = isEdited && drift === 'report' && !part.isAlwaysRepaired;
      // The problem of the last write holds until the next one has ended.
      if (found.kind !== 'differs' || isTolerated) {
        problem = found.kind === 'refused' ? found.sentence : null;
        return problem === null && found.kind !== 'pending';
      }
      // An error, such as a full disk, must not stop the other parts.
      problem = await part.write(wanted).catch(describeFailure);
      if (problem === null && isEdited) {
        const { difference } = found;
        repaired = { at: Math.round(clock.now()), difference };
        log.warn({ difference }, `restored ${part.name} after a manual change`);
      }
      return problem === null;
    },
    // For a generic K, the compiler cannot see that the facts are those of the part's own state.
    look: (wanted, wasApplied) => stateOf(wanted, wasApplied) as Promise<unknown> as Promise<StateOf<K>>,
  };
}
