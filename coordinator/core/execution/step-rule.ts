// The rule of a kind of step: how its effect is detected, when it may be ordered, what its outcome proves and how it is stopped.

import type { VolumeId } from '../../../shared/model/names.ts';
import type { RefusalCode } from '../../../shared/model/plan/order.ts';
import type { Plan, StepProgress } from '../../../shared/model/plan/plan.ts';
import type { Step, StepKind, StepOf } from '../../../shared/model/plan/step.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { MaintenanceWindow } from '../../../shared/model/policy/window.ts';
import {
  type Cluster,
  type ClusterServer,
  type ClusterVolume,
  serverNamed,
  volumeById,
} from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { closedGates, type VolumeGateName } from '../gates/volume-gates.ts';
import { poolOf } from '../pool/pool.ts';

/** What the reports show of a step's effect. */
export type StepObservation =
  /** The effect is there; `note` is stored with the step. */
  | { readonly kind: 'shown'; readonly note: string | null }
  /** All servers that would show the effect report that it is absent. */
  | { readonly kind: 'absent' }
  /** Some servers show it and some do not. With `mayPass`, the cause can be another change that not all have reported yet. */
  | { readonly kind: 'partial'; readonly sentence: string; readonly mayPass?: true }
  /** Gluster is working on it, without a time limit. */
  | { readonly kind: 'running'; readonly sentence: string }
  /** It has failed for good. `endedTask` is our task if it failed without being stopped; another one may then be started. */
  | { readonly kind: 'failed'; readonly sentence: string; readonly endedTask?: string }
  /** A server that would show it is offline. */
  | { readonly kind: 'unknown'; readonly sentence: string };

/** What follows for the current step of a plan. */
export type Transition =
  | { readonly kind: 'done'; readonly message: string | null }
  | { readonly kind: 'fail'; readonly sentence: string }
  /** With `followUp`, that is ordered instead of the step. */
  | { readonly kind: 'order'; readonly isReminder?: true; readonly followUp?: Step }
  | {
      readonly kind: 'retry';
      readonly at: number;
      readonly message: string;
      readonly refusalCode?: RefusalCode | undefined;
      /** The failed task, which no longer counts as ours. */
      readonly taskIdBefore?: string;
    }
  /** Nothing to do before `until`; null waits for a new report, within the limits of withTimeout. */
  | { readonly kind: 'wait'; readonly message: string | null; readonly until: number | null }
  /** Gluster is working on it (`hasBegun`: on a task of its own), or an operator must do something first, without a time limit. */
  | { readonly kind: 'watch'; readonly message: string; readonly hasBegun?: true };

export const partial = (sentence: string): StepObservation => ({ kind: 'partial', sentence });
export const running = (sentence: string): StepObservation => ({ kind: 'running', sentence });
export const failed = (sentence: string): StepObservation => ({ kind: 'failed', sentence });
export const unknown = (sentence: string): StepObservation => ({ kind: 'unknown', sentence });

export interface WorkDone {
  /** Files and bytes moved so far, on all servers together; null if not counted. */
  readonly files: number | null;
  readonly bytes: number | null;
  /** Pending heals of the set; null if nothing is healed, or if unknown. */
  readonly pending: number | null;
  /** The finished share, from 0 to 1; null if unknown. */
  readonly share: number | null;
  /** Whether the work stands still, so that it has no speed. */
  readonly isWaiting?: boolean;
}

export interface StepRule<K extends StepKind> {
  observe(step: StepOf<K>, cluster: Cluster, progress: StepProgress): StepObservation;
  /** Servers whose reports show whether a lost order had an effect, once they are newer than the order. */
  witnesses(step: StepOf<K>, cluster: Cluster): readonly ClusterServer[];
  /** Why the step must not be ordered yet, in one sentence; null if it may be. Asks the same gates as the approval, which can be days old. */
  whyNotYet(step: StepOf<K>, cluster: Cluster, progress?: StepProgress): string | null;
  /** Why the plan fails instead of waiting, because its approval no longer holds; null if it does. */
  whyAbandoned?(step: StepOf<K>, cluster: Cluster, state: State): string | null;
  /**
   * What an operator must do first, in one sentence with the command; null if nothing. The plan waits for it without a time limit, and
   * meanwhile holds back no plans of other volumes.
   */
  awaitsOperator?(step: StepOf<K>, cluster: Cluster, progress: Pick<StepProgress, 'refusals'>): string | null;
  /**
   * What the outcome "done" proves. finishes: the step is done. must-show: the reports of all servers must show it too. starts: Gluster has
   * begun, and only the reports show the end.
   */
  readonly outcomeDone: 'finishes' | 'must-show' | 'starts';
  /** Set if the message of that outcome stays in the plan. */
  readonly keepsOutcome?: true;
  /** If set, an order that has started work is repeated after this time. Infinity after the last reminder. */
  repeatAfterMs?(step: StepOf<K>, cluster: Cluster, progress: StepProgress): number;
  /** What to order after the effect of the step, to repair a side effect (follow-up.ts); null if nothing. */
  followUp?(step: StepOf<K>): Step | null;
  /** Set if a refusal of the next step may undo this one. It is then done again before the next attempt. */
  readonly isUndoneByRefusal?: true;
  /**
   * Whether an operator may cancel the plan while the step is running: its volume stays consistent at all times, or the step can be
   * stopped.
   */
  readonly isWholeAtAnyTime: boolean;
  /**
   * For work that continues after its order: the step that stops it, if it was ordered and may still be running. `done` are the finished
   * steps of the plan, which may leave nothing to stop. The stop step checks the state before it stops anything.
   */
  stop?(step: StepOf<K>, progress: StepProgress, done: readonly Step[], plan: Plan): Step | null;
  /** For steps that load the whole volume for a long time: the window in which they begin; null for any time. */
  window?(step: StepOf<K>, policy: Policy, plan: Plan | undefined): MaintenanceWindow | null;
  /** Set if a repeated order continues work that may have been stopped for days, so that hazards can refuse it. */
  readonly resumesWork?: true;
  /** For long work: its progress; null if unknown. */
  workDone?(step: StepOf<K>, cluster: Cluster, progress: StepProgress): WorkDone | null;
}

/** The rule of a step that is one gluster command which changes the pool or a volume on all servers. */
export const changeByCommand = {
  outcomeDone: 'must-show',
  isWholeAtAnyTime: false,
} as const;

export function ownServer(step: Pick<Step, 'server'>, cluster: Cluster): ClusterServer[] {
  const server = serverNamed(cluster, step.server);
  return server === undefined ? [] : [server];
}

/** A step that changes a volume. The id is null until a new volume is reported. */
export interface VolumeStep {
  readonly volume: string;
  readonly volumeId: VolumeId | null;
}

export function volumeOfStep({ volumeId }: VolumeStep, cluster: Cluster): ClusterVolume | undefined {
  return volumeId === null ? undefined : volumeById(cluster, volumeId);
}

/** All servers in the pool of the step's volume that have reported. */
export function poolServers(step: VolumeStep, cluster: Cluster): ClusterServer[] {
  const volume = volumeOfStep(step, cluster);
  return volume === undefined ? [] : poolOf(cluster, volume).flatMap(({ server }) => server ?? []);
}

/** The first closed gate of the step's volume, in one sentence; null if the volume may be changed. The gates in `except` are skipped. */
export function whyVolumeClosed(
  step: VolumeStep,
  cluster: Cluster,
  except: readonly VolumeGateName[],
): string | null {
  const volume = volumeOfStep(step, cluster);
  if (volume === undefined) return `no server knows ${step.volume}`;
  return closedGates({ cluster, volume }, except)[0] ?? null;
}
