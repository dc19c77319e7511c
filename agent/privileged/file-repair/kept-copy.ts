// Proves, right before a losing copy is discarded, that the chosen one is still on its brick and is still the source of the heal.
import { MortarError } from '../../../shared/lib/errors.ts';
import type { LosingCopy } from '../../../shared/model/plan/copy-steps.ts';
import { describeEntry } from '../../../shared/model/report/heal-entries.ts';
import { isLinkFile } from '../entries/entry-parts.ts';
import type { GraphBrick } from '../gluster/parse-client-graph.ts';
import { type BrickCopy, isPending } from './file-work.ts';
import { hasGfid, type MountWork, withMounted } from './fresh-mounts.ts';

/** The files are no longer as the operator has seen them, so the approval does not hold. */
export class ChangedSincePreview extends MortarError {
  constructor(what: string) {
    super('order-refused', `${what} since the preview: run mortar repair again`);
  }
}

/** `own` is the losing brick. Plans of earlier versions name neither it nor the winner of a name. Throws `ChangedSincePreview`. */
export async function expectKept(copy: LosingCopy, own: GraphBrick | null, work: MountWork): Promise<void> {
  const { gfid, path, loses, kept } = copy;
  const spec = kept?.brick ?? (loses.kind === 'content' ? loses.winner : null);

  function isKept(found: BrickCopy): boolean {
    if (isLinkFile(found)) return false;
    if (kept === undefined) return loses.kind === 'content' || !hasGfid(found, gfid);
    if (kept.sizeBytes !== null && kept.sizeBytes !== Number(found.stats.size)) return false;
    if (kept.blamesLoser && !isPending(found, `trusted.afr.${own?.client}`)) return false;
    return hasGfid(found, kept.gfid);
  }

  const place = loses.kind === 'content' ? { path: null, gfid } : { path };
  for (const brick of work.graph.bricks)
    if (
      !brick.isArbiter &&
      brick.spec === (spec ?? brick.spec) &&
      (await withMounted(brick.client, place, work, isKept))
    )
      return;
  const where = spec === null ? '' : ` on ${spec}`;
  throw new ChangedSincePreview(
    `the copy of ${describeEntry(copy)} that was to be kept${where} is gone or has changed`,
  );
}
