// The IDs of NFS exports. Clients keep file handles that contain them, so the ID of a share never changes, and no other share has it.
import { sha256Hex } from '../../lib/hash.ts';
import { memoize } from '../../lib/memoize.ts';
import { firstExportId, lastExportId, type Share } from './share.ts';

type Identified = Pick<Share, 'name' | 'exportId'>;

const mostIds = lastExportId - firstExportId + 1;

/** Usually the hash of the name. It is not stored, so a share that is declared to a new coordinator has its old ID. */
export const exportIdOf = memoize(
  ({ name, exportId }: Identified): number =>
    exportId ?? firstExportId + (Number.parseInt(sha256Hex(name).slice(0, 8), 16) % mostIds),
);

/** `share` with the next free ID if one of `others` has its own. */
export function withFreeId<T extends Identified>(share: T, others: readonly Identified[]): T {
  const taken = new Set(others.map((other) => exportIdOf(other)));
  let exportId = exportIdOf(share);
  if (!taken.has(exportId)) return share;
  while (taken.has(exportId)) exportId = exportId === lastExportId ? firstExportId : exportId + 1;
  return { ...share, exportId };
}
