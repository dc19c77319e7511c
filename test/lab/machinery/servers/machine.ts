// The operations that differ between a container and a virtual machine. server.ts builds all others on them.
import type { LabRecord } from '../host/lab-record.ts';
import type { ProcessIdentity } from '../host/process-identity.ts';

export interface Machine {
  /** The default limit for a command. */
  readonly commandTimeoutMs: number;
  /** Returns the process with which the server lives and ends; null if it is off. */
  find(): ProcessIdentity | null;
  /** Resolves with that process when the server has booted. */
  boot(record: LabRecord, index: number): Promise<ProcessIdentity>;
  /** Returns the command of this machine that runs `command` in the server. */
  enter(main: ProcessIdentity, command: readonly string[]): string[];
  cutPower(main: ProcessIdentity): Promise<void>;
  growDisk(n: number, sizeBytes: number): void;
}
