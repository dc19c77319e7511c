// Creates the beat that an agent would send with a report, with the same changing numbers.
import { answering } from '../../../shared/model/report/filesystem.ts';
import type { Beat, Report } from '../../../shared/model/report/report.ts';

/** Returns the beat that follows `report`, from the same run and time. */
export function beatOf(report: Report): Beat {
  const { filesystems, bricks } = report.sections;
  return {
    server: report.server,
    run: report.run,
    sequence: report.sequence + 1,
    sentAt: report.sentAt,
    filesystems:
      filesystems.kind === 'seen'
        ? answering(filesystems.value).map(({ mountPoint, freeBytes, inodesFree }) => ({
            mountPoint,
            freeBytes,
            inodesFree,
          }))
        : [],
    bricks:
      bricks.kind === 'seen'
        ? bricks.value.flatMap(({ path, isUp }) => (isUp === null ? [] : [{ path, isUp }]))
        : [],
  };
}
