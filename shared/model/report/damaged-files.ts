// The files of a brick that a repair works on. Reports list only the first ones, and the rest follows when these are repaired.
import { type Static, Type } from 'typebox';
import { compareText } from '../../lib/compare-text.ts';
import { EntryPath, Gfid } from '../entry-names.ts';
import { OneOf } from '../schema.ts';

export const tamperKinds = [
  /** Without trusted.gfid, so not created by Gluster. For example a new file, or one that an editor replaced on saving. */
  'foreign',
  /** With a GFID, but without a link in .glusterfs: copied here with its attributes. */
  'unlinked',
  /** The link of its GFID is another file: the original was replaced by a copy with all attributes. */
  'replaced',
  /** Its time on the disk differs from the one that Gluster stored with it: it was written in place. */
  'changed',
  /** A link in .glusterfs without its file. */
  'removed',
] as const;
export type TamperKind = (typeof tamperKinds)[number];

export const mostDamagedFiles = 100;
/** For all paths together, because each brick of a server can have a list. */
const mostChars = 16_384;

const DamagedFile = Type.Object({
  sign: OneOf([...tamperKinds, 'half-moved', 'corrupt'] as const),
  path: EntryPath,
  /** If set, it identifies the file, and the path is only for operators. */
  gfid: Type.Optional(Gfid),
});
export type DamagedFile = Static<typeof DamagedFile>;

/** With these signs, the gfid does not show which file of the volume belongs under the name. */
export const namedSigns: readonly DamagedFile['sign'][] = ['foreign', 'replaced', 'unlinked'];

/** In reports, it is missing if there are none. */
export const DamagedFiles = Type.Array(DamagedFile, { maxItems: mostDamagedFiles });

/** The first of `files` by path, as many as a report may have. */
export function firstDamaged(files: readonly DamagedFile[]): DamagedFile[] {
  let chars = 0;
  return files
    .toSorted((a, b) => compareText(a.path, b.path))
    .filter(({ path }, at) => {
      chars += path.length;
      return at < mostDamagedFiles && chars <= mostChars;
    });
}
