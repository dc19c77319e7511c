// Carries the last facts about a brick that no longer answers into each new report, with which they are saved. Agents remember
// them too, except for bricks on a root filesystem.
import { type Brick, isRead, lastKnownOf } from '../../shared/model/report/brick.ts';
import type { Report } from '../../shared/model/report/report.ts';
import { seen } from '../../shared/model/report/section.ts';

/** `before` is the previous report of the same server. */
export function withLastKnown(report: Report, before: Report | undefined): Report {
  const { bricks } = report.sections;
  if (before === undefined) return report;
  if (bricks.kind !== 'seen') {
    const lastBricks = factsIn(before);
    return lastBricks.length === 0 ? report : { ...report, lastBricks };
  }
  if (!bricks.value.some(lacksFacts)) return report;
  const earlier = new Map(factsIn(before).map((brick) => [keyOf(brick), brick.lastKnown]));
  const value = bricks.value.map((brick) => {
    const lastKnown = lacksFacts(brick) ? earlier.get(keyOf(brick)) : undefined;
    return lastKnown === undefined ? brick : { ...brick, lastKnown };
  });
  return { ...report, sections: { ...report.sections, bricks: { ...bricks, value } } };
}

function factsIn({ sections, lastBricks = [] }: Report): NonNullable<Report['lastBricks']> {
  const facts = seen(sections.bricks)?.flatMap((brick) => {
    const lastKnown = lastKnownOf(brick);
    return lastKnown === undefined ? [] : { volumeId: brick.volumeId, path: brick.path, lastKnown };
  });
  return facts ?? lastBricks;
}

function lacksFacts(brick: Brick): boolean {
  return !isRead(brick) && brick.lastKnown === undefined;
}

function keyOf({ volumeId, path }: Pick<Brick, 'volumeId' | 'path'>): string {
  return `${volumeId} ${path}`;
}
