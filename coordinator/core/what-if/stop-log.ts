// Records the periods in which a volume was blocked. A continuous period is one entry with the sentence of its first day, because the
// sentence changes with each written byte.
import { present } from '../../../shared/lib/assert.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import { volumeOf } from '../../../shared/model/plan/goal.ts';
import type { Candidate, PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Decision } from '../../../shared/model/policy/decision.ts';
import type { Stop } from './outlook.ts';
import type { Unplaced } from './place-described.ts';

export interface StopLog {
  /** Begins, continues or ends a stop according to `decision` on `day`. `lookAtSlots` returns the slots for a new one. */
  see(decision: Decision, day: number, lookAtSlots: () => readonly Candidate[]): void;
  /** Records a volume that could not be created on `day`. */
  refuse(unplaced: Unplaced, day: number): void;
  /** Records a plan that failed on `day`. */
  fail(record: PlanRecord, day: number): void;
  /** All stops in the order of their beginning. */
  all(): Stop[];
}

export function createStopLog(): StopLog {
  const stops: Stop[] = [];
  const open = new Map<VolumeName, number>();
  return {
    see({ volume, kind, sentence, reasons }, day, lookAtSlots) {
      const at = open.get(volume);
      const known = at === undefined ? undefined : stops[at];
      if (known?.kind === kind) return;
      if (at !== undefined && known !== undefined) {
        stops[at] = { ...known, untilDay: day };
        open.delete(volume);
      }
      if (kind !== 'no-room' && kind !== 'blocked') return;
      open.set(volume, stops.length);
      stops.push({
        volume,
        kind,
        fromDay: day,
        untilDay: null,
        sentence,
        reasons,
        candidates: lookAtSlots(),
      });
    },
    refuse({ volume, sentence, candidates }, day) {
      stops.push({
        volume,
        kind: 'unplaced',
        fromDay: day,
        untilDay: null,
        sentence,
        reasons: [sentence],
        candidates,
      });
    },
    fail({ plan, message }, day) {
      const sentence = message ?? `${plan.id} failed`;
      stops.push({
        volume: present(volumeOf(plan.goal), plan.id),
        kind: 'failed',
        fromDay: day,
        untilDay: day,
        sentence,
        reasons: [sentence],
        candidates: plan.candidates,
      });
    },
    all: () => [...stops],
  };
}
