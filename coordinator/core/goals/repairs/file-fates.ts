// Decides what becomes of each tampered file. A copy is only replaced if another brick has the file. An only copy is brought into the
// volume, unless an operator lets it go by name.
import type { LostEntry } from '../../../../shared/model/plan/repair-files.ts';
import { mostSavedEntries } from '../../../../shared/model/plan/saved-copies.ts';
import type { DamagedFile } from '../../../../shared/model/report/damaged-files.ts';
import type { Tree } from '../../../../shared/model/report/file-parts.ts';
import { brickSpec, bricksOf, type ClusterBrick, type ClusterVolume } from '../../cluster/cluster.ts';
import { answersAbout } from '../../redundancy/heals/compared-entries.ts';
import { questionAbout, topOf } from '../../redundancy/heals/related-entries.ts';
import { type FileParts, partsOf } from './damaged-parts.ts';

export type Fate = {
  readonly file: DamagedFile;
  readonly size?: Pick<Tree, 'files' | 'bytes'>;
  readonly examples?: readonly string[];
  readonly parts?: FileParts;
} & (
  | { readonly kind: 'heal' | 'adopt' }
  /** `inside` have the name in the volume, and `outside` as a foreign entry. */
  | {
      readonly kind: 'join';
      readonly inside: readonly ClusterBrick[];
      readonly outside: readonly ClusterBrick[];
    }
  | { readonly kind: 'lose'; readonly lost: LostEntry }
  | { readonly kind: 'skip'; readonly why: string; readonly mayLeave?: true }
);

/** `leaving` are the paths that the operator has named in `--discard`. */
export function fatesOf(
  files: readonly DamagedFile[],
  own: ClusterBrick,
  volume: ClusterVolume,
  leaving: readonly string[],
): Fate[] {
  const fates = files.map((file) => fateOf(file, own, volume, leaving.includes(file.path)));
  const first = volume.volume.kind === 'disperse' ? findEndangered(fates, own, volume) : undefined;
  if (first === undefined) return fates;
  const why = `its heal could delete ${first}, which must be repaired first or with it`;
  return fates.map((fate) =>
    fate.kind === 'heal' || fate.kind === 'lose' ? { file: fate.file, kind: 'skip', why } : fate,
  );
}

/** The heal of a dispersed directory can delete the names that only one brick has. */
function findEndangered(
  fates: readonly Fate[],
  own: ClusterBrick,
  volume: ClusterVolume,
): string | undefined {
  if (own.seen?.walk?.hasMore && fates.some(({ kind }) => kind === 'adopt')) return 'other foreign files';
  const set = volume.subvolumes.find(({ bricks }) => bricks.includes(own))?.bricks ?? [];
  return set.flatMap((member) => {
    const damaged = member.seen?.walk?.damaged ?? [];
    const left = damaged.filter(
      (file) =>
        file.sign === 'foreign' &&
        topOf(file, damaged) === file &&
        !fates.some((fate) => fate.file === file && fate.kind !== 'skip') &&
        fateOf(file, member, volume, false).kind !== 'heal',
    );
    return left.map(({ path }) => `${brickSpec(member.brick)}/${path}`);
  })[0];
}

function fateOf(file: DamagedFile, own: ClusterBrick, volume: ClusterVolume, mayLeave: boolean): Fate {
  const question = questionAbout(file);
  const parts = partsOf(file, own, volume);
  if (typeof parts === 'string') return { file, kind: 'skip', why: parts };
  if (question === null)
    return {
      file,
      parts,
      kind: 'heal',
      ...(parts.bytes !== null && { size: { files: 1, bytes: parts.bytes } }),
    };
  const answers = answersAbout(question, bricksOf(volume));
  const here = answers.find(({ member }) => member === own);
  if (here === undefined || answers.length < bricksOf(volume).length)
    return { file, kind: 'skip', why: 'not all bricks are compared yet' };
  const others = answers.filter(({ member }) => member !== own);
  const namesakes = others.filter(({ member, copy, atPath }) => {
    const found = atPath ?? copy;
    return !member.brick.isArbiter && found !== null && found.isLinkFile !== true;
  });
  const entry = here.foreign ?? here.atPath ?? here.copy;
  if (entry === null) return { file, kind: 'skip', why: 'it is gone' };
  const isDirectory = entry.type === 'directory';
  if (isDirectory && here.tree === undefined)
    return { file, kind: 'skip', why: 'its files are not counted yet' };
  const bytes = parts.bytes ?? entry.sizeBytes;
  const size = isDirectory ? here.tree : { files: file.sign === 'removed' ? 0 : 1, bytes };
  const known = { file, parts, ...(size && { size }), ...(here.tree && { examples: here.tree.examples }) };
  if (namesakes.length > 0 && !isDirectory) return { ...known, kind: 'heal' };
  // No client can reach the remains of a file, and an empty directory has nothing to lose.
  const isWorthless = size?.files === 0 && (file.sign === 'removed' || namesakes.length > 0);
  if (mayLeave || isWorthless) {
    if (!size)
      return { file, kind: 'skip', why: `it has more than ${mostSavedEntries} entries, and cannot be saved` };
    // A fragment can be larger than its file.
    const most = isDirectory ? size.bytes : Math.max(size.bytes, entry.sizeBytes);
    return { ...known, kind: 'lose', lost: { path: file.path, files: size.files, bytes: most } };
  }
  const rival = others.find(({ foreign, atPath }) => foreign ?? atPath);
  if (file.sign === 'foreign' && rival === undefined) return { ...known, kind: 'adopt' };
  const inside = namesakes.map(({ member }) => member);
  const outside = [own, ...others.flatMap(({ member, foreign }) => (foreign ? member : []))];
  // An arbiter and a dispersed set cannot serve a foreign file, and a link file points to another one.
  const canJoin =
    volume.volume.kind !== 'disperse' &&
    !outside.some(({ brick }) => brick.isArbiter) &&
    !others.some(({ atPath }) => atPath?.isLinkFile) &&
    inside.length + outside.length > 1;
  if (file.sign === 'foreign' && canJoin) return { ...known, kind: 'join', inside, outside };
  const cause =
    rival === undefined
      ? 'no other brick has it, and it has the attributes of another file'
      : `${brickSpec(rival.member.brick)} has another entry of that name`;
  const remedy =
    file.sign === 'foreign'
      ? 'To keep both, rename it on this brick and repeat the repair; otherwise'
      : 'Copy what you need from the brick to a free name in a mount, and';
  const why = `${cause}. ${remedy} add --discard ${file.path}`;
  return { ...known, kind: 'skip', why, mayLeave: true };
}
