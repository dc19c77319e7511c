// A hazard is a bug of GlusterFS that can harm a volume: when it applies, what it means for each operation, and the words for operators.
// Conditions that would also hold for a flawless GlusterFS, such as online servers, are gates.

import type { FindingCode } from '../../../shared/model/findings/finding.ts';
import type { BrickName } from '../../../shared/model/plan/brick-name.ts';
import type { RiskCode } from '../../../shared/model/plan/risk.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';

/** The changes to the bricks of a volume or to the places of its files. plans/harm-table.ts has those of each step. */
export const allOperations = ['add', 'layout', 'move', 'remove', 'commit', 'replace'] as const;
export type Operation = (typeof allOperations)[number];

/** A volume, and as much as is known about its change. */
export interface Situation {
  readonly state: Pick<State, 'declaration' | 'shares'>;
  readonly cluster: Cluster;
  readonly volume: ClusterVolume;
  /** A brick, or all bricks, of each subvolume that is removed. */
  readonly leaving?: readonly BrickName[];
  /** The steps of the volume in a written plan, or the one that is ordered next. */
  readonly steps?: readonly Step[];
  readonly isOrdering?: boolean;
}

/** One sentence if the hazard is present or cannot be ruled out; null if it is absent. A text stands for a hazard that is always present. */
export type Detector = string | ((situation: Situation) => string | null);

/** An option that a plan sets before an operation. `note` tells the operator why. */
export interface Setting {
  readonly option: string;
  readonly value: string;
  readonly note: string;
}

export function setsOption(step: Step, { option, value }: Pick<Setting, 'option' | 'value'>): boolean {
  return step.kind === 'set-option' && step.option === option && step.value === value;
}

export type Effect =
  /** The operation is ruled out, and Mortar looks for another way. */
  | { readonly kind: 'refuse'; readonly detect: Detector }
  /** The operation remains the right one, after a repair or a search. */
  | { readonly kind: 'wait'; readonly detect: Detector }
  /** The plan names a risk, which its approval accepts. */
  | { readonly kind: 'warn'; readonly detect: Detector; readonly code: RiskCode }
  | { readonly kind: 'set-first'; readonly detect: Detector; readonly setting: Setting };

export const refuse = (detect: Detector): Effect => ({ kind: 'refuse', detect });
export const wait = (detect: Detector): Effect => ({ kind: 'wait', detect });
export const warn = (code: RiskCode, detect: Detector): Effect => ({ kind: 'warn', detect, code });

export function setFirst(setting: Setting, isNeeded: (situation: Situation) => boolean): Effect {
  return { kind: 'set-first', setting, detect: (situation) => (isNeeded(situation) ? setting.note : null) };
}

/** A finding without the texts of the catalogue (health/make-finding.ts). */
export interface Symptom {
  readonly code: FindingCode;
  readonly subject: string;
  readonly sentence: string;
  readonly details?: {
    [K in 'as' | 'VOLUME' | 'SERVER' | 'BRICK' | 'SOURCE' | 'NUMBER']?: string | undefined;
  };
}

export interface Hazard {
  /** Stable, because scripts use it. */
  readonly id: string;
  /** The versions of GlusterFS with the bug. Default: all. */
  readonly versions?: { readonly name: string; includes(version: string): boolean };
  /** Whether a volume of this type and with these options can have the bug. Default: every volume. */
  appliesTo?(situation: Situation): boolean;
  readonly trigger: string;
  readonly harm: string;
  /** What Mortar does. */
  readonly response: string;
  /** What an operator can do, and the section of the guide with the commands. */
  readonly advice: string;
  readonly guide?: { readonly page: string; readonly heading: string };
  /** An empty list states that the operation needs no precaution in a plan. */
  readonly effects: { readonly [O in Operation]: readonly Effect[] };
  findings?(situation: Situation): readonly Symptom[];
  /** For findings that belong to no single, readable volume. */
  poolFindings?(cluster: Cluster): readonly Symptom[];
}
