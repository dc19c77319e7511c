// A law is a rule of the design that is checked against every event in a simulated world and against its end. It uses the world's true
// state and the coordinator's saved state, never the in-memory state of a process.

import type { StoredIntents } from '../../../coordinator/store/store.ts';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Decision } from '../../../shared/model/policy/decision.ts';
import type { Happening } from '../history.ts';
import type { Scenario } from '../scenario.ts';
import type { Truth } from '../truth.ts';

/** The data available to laws. */
export interface Evidence {
  readonly scenario: Scenario;
  readonly truth: Truth;
  /** The last saved record of every plan. */
  readonly plans: ReadonlyMap<string, PlanRecord>;
  now(): number;
  /** Returns the current content of the database. */
  stored(): StoredIntents;
  /** Whether the bus admits a server. */
  isAdmitted(server: string): boolean;
}

/** The final state of a world. */
export interface End {
  readonly plans: readonly PlanRecord[];
  readonly decisions: readonly Decision[];
  readonly findings: readonly Finding[];
  /** The coordinator's space values for each volume, if known. */
  readonly spaces: readonly { readonly volume: string; readonly freeBytes: number }[];
  /** Removed subvolumes that still have a history. */
  readonly keptInVain: readonly string[];
  /** How the databases of a group differ from its log. */
  readonly differences: readonly string[];
  /** Whether the world came to rest within the time limit. */
  readonly isQuiet: boolean;
  /** Continuing activity or obstacles, one sentence each. */
  readonly unrest: readonly string[];
}

export interface Law {
  /** The law's number in the design, or a word if it has none. */
  readonly number: string;
  readonly name: string;
  /** Returns the violation in one sentence; null if there is none. */
  readonly judge?: (happening: Happening) => string | null;
  readonly judgeEnd?: (end: End) => string | null;
}

export type LawMaker = (evidence: Evidence) => Law;
