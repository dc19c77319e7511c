// Removes outdated numbers from beats. A beat has the free space of a filesystem, but not its size. Free space from before a resize,
// combined with the new size from a report, would make an expanded filesystem look fuller than before.

import type { ServerName } from '../../shared/model/names.ts';
import { answering } from '../../shared/model/report/filesystem.ts';
import type { Beat, Report } from '../../shared/model/report/report.ts';
import { seen } from '../../shared/model/report/section.ts';
import type { ServerState } from '../core/cluster/cluster.ts';

/** An agent may send a measurement from before its report in one beat, and repeat it in four more (agent/link/beat.ts). */
const outdatedBeats = 5;
/** Smaller changes are not a resize: the size of a ZFS dataset varies with the use of its pool. */
const leastChangeShare = 0.01;

export function createResizes() {
  /** By server: the resized filesystems, and the number of beats that may still have their old numbers. */
  const recent = new Map<ServerName, { readonly mountPoints: readonly string[]; readonly beats: number }>();
  return {
    /** Notes the filesystems that `report` shows with another size than `known`. Returns the known beat without them. */
    afterReport({ name, report: before, beat }: ServerState, report: Report): Beat | null {
      const resized = resizedBetween(before, report);
      if (resized.length === 0) return beat;
      const mountPoints = [...new Set([...(recent.get(name)?.mountPoints ?? []), ...resized])];
      recent.set(name, { mountPoints, beats: outdatedBeats });
      return beat && without(beat, resized);
    },
    /** Returns a new beat without the filesystems that it may have measured before their resize. */
    inBeat(beat: Beat): Beat {
      const found = recent.get(beat.server);
      if (found === undefined) return beat;
      if (found.beats > 1) recent.set(beat.server, { ...found, beats: found.beats - 1 });
      else recent.delete(beat.server);
      return without(beat, found.mountPoints);
    },
  };
}

/** The mount points of the filesystems whose size differs between two reports. */
function resizedBetween(before: Report, after: Report): string[] {
  const filesystemsOf = ({ sections }: Report) => answering(seen(sections.filesystems) ?? []);
  const sizes = new Map(filesystemsOf(before).map(({ mountPoint, sizeBytes }) => [mountPoint, sizeBytes]));
  return filesystemsOf(after).flatMap(({ mountPoint, sizeBytes }) => {
    const changeBytes = Math.abs(sizeBytes - (sizes.get(mountPoint) ?? sizeBytes));
    return changeBytes > sizeBytes * leastChangeShare ? mountPoint : [];
  });
}

function without(beat: Beat, mountPoints: readonly string[]): Beat {
  return {
    ...beat,
    filesystems: beat.filesystems.filter(({ mountPoint }) => !mountPoints.includes(mountPoint)),
  };
}
