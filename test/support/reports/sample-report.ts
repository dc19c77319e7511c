// A minimal report and a minimal beat, for tests in which the content does not matter.
import { version } from '../../../shared/lib/version.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { type Beat, type Report, type Sections, sectionValues } from '../../../shared/model/report/report.ts';
import type { FailedSection } from '../../../shared/model/report/section.ts';

/** Returns a report of `server` in which every section has failed; `over` replaces fields. */
export function sampleReport(server: string, over: Partial<Report> = {}): Report {
  const failed: FailedSection = {
    kind: 'failed',
    failedAt: 1,
    code: 'internal',
    message: 'a sample',
    lastSeenAt: null,
  };
  return {
    server: server as ServerName,
    run: 'run-one-1',
    sequence: 0,
    sentAt: 0,
    agentVersion: version,
    epoch: 0,
    sections: Object.fromEntries(Object.keys(sectionValues).map((name) => [name, failed])) as Sections,
    ...over,
  };
}

/** Returns an empty beat of `server`. */
export function sampleBeat(server: string, over: Partial<Beat> = {}): Beat {
  return {
    server: server as ServerName,
    run: 'run-one-1',
    sequence: 0,
    sentAt: 0,
    filesystems: [],
    bricks: [],
    ...over,
  };
}
