// The type of an entry in the catalogue of findings.
import type { Severity } from '../severity.ts';

/**
 * Explains a finding. In a remedy, the placeholders VOLUME, BRICK, SERVER, PEER, MOUNT, NAME, NUMBER, TARGET, IDENTITY and OTHER (UUIDs of the server
 * and of the peer) are replaced if the finding has these values. A command is at the end without a full stop, after "Run:" (mortar, or gluster on any
 * server) or "On SERVER:". Values are quoted for the shell, so a placeholder must not be within quotes.
 */
export interface Advice {
  /** The usual cause. */
  readonly cause: string;
  /** A command, or where to look. */
  readonly remedy: string;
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
