// Reports of servers that have saved copies.
import { hourMs } from '../../../shared/lib/time.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import type { SavedPart, SavedParts } from '../../../shared/model/report/saved-part.ts';
import { GiB, morning } from '../clusters/cluster-builder.ts';

/** A file of the volume `films`, as the first release has saved it from /bricks/b1/films. */
export function savedPart(path: string, more: Partial<SavedPart> = {}): SavedPart {
  return {
    folder: 'films',
    name: `${path.replaceAll(/\W/g, '_')}.3f9c2a71d04be658`,
    source: `/bricks/b1/films/${path}`,
    type: 'file',
    holds: 'content',
    gfid: '5a0c1e52-7d1b-4c55-9d0e-3b6f8a2c4e71',
    sizeBytes: 4_096,
    storedBytes: 16_384,
    savedAt: morning - hourMs,
    ...more,
  };
}

/** Servers that are left out cannot read their saved copies. */
export function withSaved(
  byServer: Readonly<Record<string, SavedPart[]>>,
  more: Partial<SavedParts> = {},
): (report: Report) => Report {
  return (report) => {
    const parts = byServer[report.server];
    const failed = {
      kind: 'failed',
      failedAt: 0,
      code: 'internal',
      message: 'unreadable',
      lastSeenAt: null,
    } as const;
    if (parts === undefined) return { ...report, sections: { ...report.sections, savedCopies: failed } };
    const storedBytes = parts.reduce((sum, part) => sum + part.storedBytes, 0);
    const value = {
      parts,
      unlisted: 0,
      storedBytes,
      disk: { sizeBytes: 100 * GiB, freeBytes: 50 * GiB },
      ...more,
    };
    return {
      ...report,
      sections: { ...report.sections, savedCopies: { kind: 'seen', seenAt: morning, value } },
    };
  };
}
