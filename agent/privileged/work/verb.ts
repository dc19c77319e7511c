// A verb implements one kind of step with a check and an action. The check runs before and after the action, so an interrupted verb can
// simply run again.

import type { StepKind, StepOf } from '../../../shared/model/plan/step.ts';
import type { OfferedSlot } from '../../../shared/model/report/offered-slot.ts';
import type { WithReader } from '../brick/run-task.ts';
import type { DiskEdges } from '../disks/disk-edges.ts';
import type { GlusterCli } from '../gluster/gluster-cli.ts';
import type { HostEdges } from '../host/host-edges.ts';

/** The verbs' access to the machine; main.ts creates the real edges. */
export interface StepEdges
  extends Pick<
      HostEdges,
      | 'readMounts'
      | 'filesystem'
      | 'stateDirectory'
      | 'storeDirectory'
      | 'runDirectory'
      | 'procDirectory'
      | 'runCommand'
      | 'clock'
    >,
    WithReader {
  gluster: GlusterCli;
  /** The disks that may be formatted, and access to the machine's disks. */
  disks: DiskEdges;
  /** The slots of agent.toml and of the newest bundle. */
  slots(): readonly OfferedSlot[];
  /** Aborts when the order is withdrawn. Only for a step that `givesWay`. */
  withdrawal?: AbortSignal;
}

/**
 * The result of an action before the check. applied: the change was requested and confirmed. begun: the same, but the check on this
 * server cannot see the effect. unknown: the change was requested, and the response was not received.
 */
export interface Applied {
  kind: 'applied' | 'begun' | 'busy' | 'failed' | 'refused' | 'unknown';
  message: string;
}

/** `Own` is what the verb needs from its own folder. */
export interface Verb<K extends StepKind, Own = unknown> {
  /** Whether the effect of `step` exists. Changes nothing; throws MortarError if that is unknown. */
  isDone(step: StepOf<K>, edges: StepEdges & Own): Promise<boolean>;
  /** Creates the effect after checking that it is allowed. Only throws if nothing was changed. */
  apply(step: StepOf<K>, edges: StepEdges & Own): Promise<Applied>;
}

/** The result of a step that is not allowed; nothing was changed. */
export function refused(message: string): Applied {
  return { kind: 'refused', message };
}

/** Runs `gluster WORDS`. Returns null if the change was accepted, else the result of the step. */
export async function problemOfChange(
  words: readonly string[],
  { gluster }: StepEdges,
): Promise<Applied | null> {
  const { kind, message } = await gluster.change(words);
  return kind === 'accepted' ? null : { kind, message };
}

/** Runs `gluster WORDS` as the last action of a step. `message` describes its success. */
export async function applyChange(
  words: readonly string[],
  message: string,
  edges: StepEdges,
): Promise<Applied> {
  return (await problemOfChange(words, edges)) ?? { kind: 'applied', message };
}
