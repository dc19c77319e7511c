// Mortar never deletes a saved copy automatically, so it tells when they take much space.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { keptFreeBytes, savedRoot } from '../../../../shared/model/plan/saved-copies.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { makeFinding } from '../make-finding.ts';

const largeShare = 0.1;
/** Less is not the reason for a full filesystem. */
const noticeableShare = 0.01;

export function savedFindings({ server, sections }: Report): Finding[] {
  const saved = seen(sections.savedCopies);
  if (saved?.disk == null) return [];
  const { storedBytes, unlisted, disk } = saved;
  const roomBytes = Math.max(0, disk.freeBytes - keptFreeBytes(disk.sizeBytes));
  const share = storedBytes / disk.sizeBytes;
  const isLarge = share >= largeShare || (share >= noticeableShare && storedBytes > roomBytes);
  if (!isLarge && unlisted === 0) return [];
  const many = unlisted === 0 ? '' : `; they are too many to list, and ${unlisted} are left out`;
  const sentence = `saved copies take ${formatBytes(storedBytes)} of ${formatBytes(disk.sizeBytes)} in ${server}:${savedRoot}, which leaves ${formatBytes(roomBytes)} for further repairs${many}`;
  return [makeFinding('saved-copies-large', server, sentence)];
}
