// The type of an entry in the catalogue of findings.

import type { ActionKind } from '../action.ts';
import type { Severity } from '../severity.ts';

/**
 * Explains a finding. In all but the cause, placeholders such as VOLUME, BRICK and SERVER are replaced if the finding has these values;
 * IDENTITY and OTHER are the UUIDs of the server and of its peer. Values are quoted for the shell, so a placeholder must not be within quotes.
 */
export interface Advice {
  /** The usual cause. */
  readonly cause: string;
  /** What to do or where to look, in whole sentences. */
  readonly remedy: string;
  /** What to paste after that. */
  readonly command?: string;
  /** Where to paste it, such as `SERVER`. Missing for `mortar`, and for `gluster` on any server. */
  readonly on?: string;
  /** One for each command of Mortar that the texts name, the most useful first. */
  readonly actions?: readonly ActionKind[];
  /** Whether Mortar solves it automatically, so that the remedy asks for nothing. */
  readonly isAutomatic?: true;
}

export interface FindingKind extends Advice {
  readonly severity: Severity;
  /** In ms. The finding is only `info` until this time has passed, because normal operations can cause it briefly. */
  readonly graceMs?: number;
  /** In ms, instead of `graceMs`. The finding has its severity at once, but is sent and journaled only after this time. */
  readonly quietMs?: number;
  /** Other causes and remedies for cases that the reports can distinguish. */
  readonly cases?: Readonly<Record<string, Advice>>;
}

/** The end of an advice that has a row in the coordinator's table of repairs. */
export const byRepair = { command: 'mortar repair CODE SUBJECT', actions: ['repair'] } as const;

/** The case of a crashed process that Mortar starts again. */
export const restarting = {
  cause: 'The process has crashed. Its log under /var/log/glusterfs has the backtrace.',
  remedy: 'No action is required: Mortar restarts it. If that fails, start it again.',
  ...byRepair,
  isAutomatic: true,
} as const;
