// Converts the times of servers to the coordinator's clock. The sections of a report may be older than the report.
import { minuteMs } from '../../../shared/lib/time.ts';
import type { Section } from '../../../shared/model/report/section.ts';
import type { ServerState } from './cluster.ts';

/** How long before `sentAt` the section was read, ms, by the same clock. Limited to a minute in case that clock was changed. */
export function ageOf(section: Section<unknown>, sentAt: number): number {
  return section.kind === 'seen' ? Math.min(Math.max(0, sentAt - section.seenAt), minuteMs) : 0;
}

/** When the server last looked at everything that the steps of plans change. */
export function changesSeenAt({ report, reportAt }: ServerState): number {
  const { gluster, bricks, slots } = report.sections;
  return reportAt - Math.max(...[gluster, bricks, slots].map((section) => ageOf(section, report.sentAt)));
}

/**
 * How far the clock of a server is behind the coordinator's, ms; negative if it is ahead. Transport time only increases the difference, so
 * the smaller value is more accurate.
 */
export function lateBy({ report, reportAt, beat, beatAt }: ServerState): number {
  const byReport = reportAt - report.sentAt;
  return beat === null || beatAt === null ? byReport : Math.min(byReport, beatAt - beat.sentAt);
}
