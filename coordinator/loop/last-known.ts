// Carries the last facts about a brick that no longer answers into each new report, with which they are saved. Current agents remember
// them too, except for bricks on a root filesystem.
import { type Brick, isRead, lastKnownOf } from '../../shared/model/report/brick.ts';
import type { Report } from '../../shared/model/report/report.ts';
import { seen } from '../../shared/model/report/section.ts';

/** `before` is the previous report of the same server. */
export function withLastKnown(report: Report, before: Report | undefined): Report {
  const { bricks } = report.sections;
  if (before === undefined || bricks.kind !== 'seen' || !bricks.value.some(lacksFacts)) return report;
  const earlier = new Map(seen(before.sections.bricks)?.map((brick) => [keyOf(brick), brick]));
  const value = bricks.value.map((brick) => {
    const last = lacksFacts(brick) ? earlier.get(keyOf(brick)) : undefined;
    const lastKnown = last && lastKnownOf(last);
    return lastKnown === undefined ? brick : { ...brick, lastKnown };
  });
  return { ...report, sections: { ...report.sections, bricks: { ...bricks, value } } };
}

function lacksFacts(brick: Brick): boolean {
  return !isRead(brick) && brick.lastKnown === undefined;
}

function keyOf({ volumeId, path }: Brick): string {
  return `${volumeId} ${path}`;
}
