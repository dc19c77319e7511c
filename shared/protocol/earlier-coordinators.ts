// Keeps reports readable for coordinators of the first release. They drop a whole report for one invalid value, and treat an unlisted
// volume as deleted. A section with new content is therefore sent as failed, and complete in `newer`.

import { isServerName, type VolumeName } from '../model/names.ts';
import type { Gluster } from '../model/report/gluster.ts';
import type { Report, ReportedSections, SectionName } from '../model/report/report.ts';

const longestName = 63;

/** Returns `report` without content that an earlier coordinator would reject or misinterpret. */
export function forEarlierCoordinators(report: Report): Report {
  const { sections } = report;
  const newer: Partial<ReportedSections> = {};
  if (sections.gluster.kind === 'seen' && isNewGluster(sections.gluster.value))
    newer.gluster = sections.gluster;
  if (sections.bricks.kind === 'seen' && sections.bricks.value.some(({ volume }) => isNewName(volume)))
    newer.bricks = sections.bricks;
  if (sections.mounts?.kind === 'seen' && sections.mounts.value.some(({ volume }) => isNewName(volume)))
    newer.mounts = sections.mounts;
  if (Object.keys(newer).length === 0) return report;
  const failed = Object.entries(newer).map(([name, section]) => [
    name,
    whatFailed(name as SectionName, section),
  ]);
  return { ...report, sections: { ...sections, ...Object.fromEntries(failed) }, newer };
}

/** Returns `report` with its original sections. */
export function withNewerSections({ newer, ...report }: Report): Report {
  return newer === undefined ? report : { ...report, sections: { ...report.sections, ...newer } };
}

function whatFailed(name: SectionName, section: ReportedSections[SectionName]) {
  const seenAt = section?.kind === 'seen' ? section.seenAt : 0;
  const message = `this coordinator is of an earlier version, which has no word for something in its ${name}: update it`;
  return { kind: 'failed', failedAt: seenAt, code: 'unsupported', message, lastSeenAt: seenAt } as const;
}

/** An unreadable peer without a UUID is still being probed and not a member yet. Earlier coordinators can ignore it. */
function isNewGluster({ volumes, unread = [] }: Gluster): boolean {
  return (
    unread.some(({ kind, id }) => kind === 'volume' || id !== null) ||
    volumes.some(({ name, bricks }) => isNewName(name) || bricks.some(({ host }) => !isServerName(host)))
  );
}

function isNewName(volume: VolumeName | null): boolean {
  return volume !== null && volume.length > longestName;
}
