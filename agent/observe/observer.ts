// An observer reads one section of the report. It changes nothing and takes no cluster-wide lock.

import type { MountTable } from '../../shared/lib/mount-table.ts';
import type { SectionName, Sections, SectionValue } from '../../shared/model/report/report.ts';
import type { AgentConfig } from '../../shared/protocol/agent-config.ts';
import type { LookName, LookValue } from '../../shared/protocol/privileged.ts';
import type { OneAtATime } from '../../shared/runtime/one-at-a-time.ts';
import type { Files } from './files.ts';

export interface Observer<K extends SectionName> {
  /** Time after which the section counts as failed. The look continues in the background, and no second one starts. */
  limitMs: number;
  /** Returns the current data. Throws if it cannot be read; the section then reports the error. */
  look(): Promise<SectionValue<K>>;
}

export type Observers = { [K in SectionName]: Observer<K> };

/** Queries the privileged process for data that only root can read. */
export type Look = <K extends LookName>(name: K) => Promise<LookValue<K>>;

/** The limit of an observer that uses `Look`. Slightly longer than the client's timeout, so the client's error message is reported. */
export const rootLimitMs = 35_000;

/** What observers, beats and the watch for changes share. */
export interface Sources {
  files: Files;
  mounts: Mounts;
  oneAtATime: OneAtATime;
  /** All slots currently offered for bricks. */
  slots: () => AgentConfig['slots'];
  /** The newest sections. */
  sections: () => Sections;
}

export interface Mounts {
  /** Returns the current table, or the same object as before if nothing has changed. Throws if it cannot be read or parsed. */
  read(): MountTable;
  /** The result of the last read; null before the first one, and after a failure. */
  newest(): MountTable | null;
}
