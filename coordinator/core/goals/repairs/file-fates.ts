// Decides what becomes of each tampered file. A copy is only replaced if another brick has the file. An only copy is brought into the
// volume, unless an operator lets it go by name.
import type { LostEntry } from '../../../../shared/model/plan/repair-files.ts';
import { mostSavedEntries } from '../../../../shared/model/plan/saved-copies.ts';
import type { DamagedFile } from '../../../../shared/model/report/damaged-files.ts';
import type { Tree } from '../../../../shared/model/report/file-parts.ts';
import { brickSpec, bricksOf, type ClusterBrick, type ClusterVolume } from '../../cluster/cluster.ts';
import { answersAbout } from '../../redundancy/heals/compared-entries.ts';
import { questionAbout } from '../../redundancy/heals/related-entries.ts';

export type Fate = {
  readonly file: DamagedFile;
  readonly size?: Pick<Tree, 'files' | 'bytes'>;
  readonly examples?: readonly string[];
} & (
  | { readonly kind: 'heal' | 'adopt' }
  | { readonly kind: 'lose'; readonly lost: LostEntry }
  | { readonly kind: 'skip'; readonly why: string; readonly mayLeave?: true }
);

/** `mayLeave`: whether the operator has named the file in `--discard`. */
export function fateOf(file: DamagedFile, own: ClusterBrick, volume: ClusterVolume, mayLeave: boolean): Fate {
  const question = questionAbout(file);
  if (question === null) return { file, kind: 'heal' };
  const answers = answersAbout(question, bricksOf(volume));
  const here = answers.find(({ member }) => member === own);
  if (here === undefined || answers.length < bricksOf(volume).length)
    return { file, kind: 'skip', why: 'not all bricks are compared yet' };
  const others = answers.filter(({ member }) => member !== own);
  const namesakes = others.filter(
    ({ member, copy, atPath }) => !member.brick.isArbiter && (atPath ?? copy) !== null,
  );
  const entry = here.foreign ?? here.atPath ?? here.copy;
  if (entry === null)
    return { file, kind: 'skip', why: `it is gone, or the agent of ${own.brick.host} needs an upgrade` };
  const isDirectory = entry.type === 'directory';
  if (isDirectory && here.tree === undefined)
    return { file, kind: 'skip', why: 'its files are not counted yet' };
  const size = isDirectory ? here.tree : { files: file.sign === 'removed' ? 0 : 1, bytes: entry.sizeBytes };
  const known = { file, ...(size && { size }), ...(here.tree && { examples: here.tree.examples }) };
  if (namesakes.length > 0 && !isDirectory) return { ...known, kind: 'heal' };
  // No client can reach the remains of a file, and an empty directory has nothing to lose.
  const isWorthless = size?.files === 0 && (file.sign === 'removed' || namesakes.length > 0);
  if (mayLeave || isWorthless) {
    if (!size)
      return { file, kind: 'skip', why: `it has more than ${mostSavedEntries} entries, and cannot be saved` };
    return { ...known, kind: 'lose', lost: { path: file.path, files: size.files, bytes: size.bytes } };
  }
  const rival = others.find(({ foreign, atPath }) => foreign ?? atPath);
  if (file.sign === 'foreign' && rival === undefined) return { ...known, kind: 'adopt' };
  const cause =
    rival === undefined
      ? 'no other brick has it, and it has the attributes of another file'
      : `${brickSpec(rival.member.brick)} has another entry of that name`;
  const why = `${cause}. Copy what you need through a mount, and add --discard ${file.path}`;
  return { ...known, kind: 'skip', why, mayLeave: true };
}
