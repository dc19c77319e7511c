// Proves, right before a losing copy is discarded, that the chosen one is still on its brick and is still the source of the heal.
import { MortarError } from '../../../../shared/lib/errors.ts';
import type { LosingCopy } from '../../../../shared/model/plan/copy-steps.ts';
import { describeEntry } from '../../../../shared/model/report/heal-entries.ts';
import type { BrickCopy } from '../../brick/entries/entry-attributes.ts';
import { isLinkFile } from '../../brick/entries/entry-parts.ts';
import type { GraphBrick } from '../../gluster/parse-client-graph.ts';
import { hasGfid, type MountWork, withMounted } from '../../mount/fresh-mounts.ts';
import { isPending } from './file-work.ts';

/** The files are no longer as the operator has seen them, so the approval does not hold. */
export class ChangedSincePreview extends MortarError {
  constructor(what: string) {
    super('order-refused', `${what} since the preview: run mortar repair again`);
  }
}

/** `own` is the losing brick. Throws `ChangedSincePreview`. */
export async function expectKept(copy: LosingCopy, own: GraphBrick, work: MountWork): Promise<void> {
  const { gfid, path, loses, kept } = copy;
  if (kept === undefined)
    throw new MortarError('order-refused', 'the step does not name the copy that is to be kept');
  const isKept = (found: BrickCopy): boolean =>
    !isLinkFile(found) &&
    (kept.sizeBytes === null || kept.sizeBytes === Number(found.stats.size)) &&
    (!kept.blamesLoser || isPending(found, `trusted.afr.${own.client}`)) &&
    hasGfid(found, kept.gfid);
  const place = loses.kind === 'content' ? { path: null, gfid } : { path };
  const keeper = work.graph.bricks.find(({ spec, isArbiter }) => spec === kept.brick && !isArbiter);
  if (keeper !== undefined && (await withMounted(keeper.client, place, work, isKept))) return;
  throw new ChangedSincePreview(
    `the copy of ${describeEntry(copy)} that was to be kept on ${kept.brick} is gone or has changed`,
  );
}
