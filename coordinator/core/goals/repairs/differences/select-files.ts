// Decides which differing files one plan repairs. Some wait for others: a sharded file is repaired whole, and the heal of a directory would
// spread or delete what is undecided in it.
import { mostLevelledNames, mostNamesInTree } from '../../../../../shared/model/plan/level-copies.ts';
import { shardAt } from '../../../../../shared/model/report/file-parts.ts';
import type { Difference } from '../../../../../shared/model/report/scrub.ts';
import { type DifferingFile, holdingsOf, isArbiter } from './differing-files.ts';
import { type Choices, type SettledFile, settleDifference } from './settle-difference.ts';

export interface Selection {
  readonly settled: readonly SettledFile[];
  /** With the reason for each. Files that were not asked for are in neither list. */
  readonly skipped: ReadonlyMap<DifferingFile, string>;
}

const later = 'it follows in the next repair';

/** `isWhole` is false if the scrub has found more than `files`. */
export function selectFiles(
  files: readonly DifferingFile[],
  isWanted: (difference: Difference) => boolean,
  choices: Choices,
  isWhole: boolean,
): Selection {
  const wholes = [...Map.groupBy(files, (file) => shardedGfidOf(file) ?? file).values()];
  const wanted = wholes.filter((parts) => parts.some(({ differences }) => differences.some(isWanted)));
  const settled = new Map<DifferingFile, SettledFile>();
  const skipped = new Map<DifferingFile, string>();
  let room = mostLevelledNames;
  for (const file of wanted.flat()) {
    const result = file.differences.length > room ? later : settleDifference(file, choices);
    if (typeof result === 'string') skipped.set(file, result);
    else {
      settled.set(file, result);
      room -= file.differences.length;
    }
  }

  const parts = new Map(wholes.flatMap((own) => own.map((file) => [file, own])));
  const directories = files.filter(isDirectory);
  const hasFiles = [...settled.keys()].some((file) => !isDirectory(file));

  function whyWaits(file: DifferingFile, own: SettledFile): string | null {
    if (parts.get(file)?.some((part) => !settled.has(part))) return 'another part of its file is skipped';
    const isInDoubt = (directory: DifferingFile): boolean =>
      directory.differences.some(isOfNames) && movesNames(settled.get(directory));
    if (directories.some((directory) => isBelow(file, directory) && isInDoubt(directory)))
      return 'its directory is repaired first';
    if (!isDirectory(file) || movesNames(own)) return null;
    const open = files.filter((other) => !settled.has(other) && isBelow(other, file));
    if ([...own.names.values()].some(({ isTree }) => isTree)) {
      if (file.differences.some(({ below }) => (below?.names ?? 0) > mostNamesInTree))
        return `it has more than ${mostNamesInTree} names, too many to check before a heal`;
      return open.length > 0 ? 'a name in it is skipped' : null;
    }
    if (!file.differences.some(({ set }) => set.isDispersed)) return null;
    if (open.some((other) => other.differences.some((each) => isOfNames(each) && isIn(each, file))))
      return 'a name in it is skipped';
    return !isWhole && hasFiles ? later : null;
  }

  for (let before = Infinity; settled.size < before;) {
    before = settled.size;
    for (const [file, own] of settled) {
      const why = whyWaits(file, own);
      if (why === null) continue;
      settled.delete(file);
      skipped.set(file, why);
    }
  }
  return { settled: [...settled.values()], skipped };
}

/** The gfid of the sharded file of which `file` is a part; null if there is none. */
export function shardedGfidOf(file: DifferingFile): string | null {
  const gfids = holdingsOf(file).flatMap((holding) => {
    const { path, gfid, copy, difference } = holding;
    const isFirstShard =
      !difference.set.isDispersed && !isArbiter(holding) && (copy.fileSize ?? 0) > copy.size;
    return shardAt(path)?.gfid ?? (isFirstShard ? gfid : []);
  });
  return gfids[0] ?? null;
}

/** A directory that is not settled may still be renamed or deleted. */
function movesNames(directory: SettledFile | undefined): boolean {
  return directory?.changes.some(({ change }) => change.fate.kind !== 'overwrite') ?? true;
}

function isOfNames({ aspects }: Difference): boolean {
  return aspects.includes('name') || aspects.includes('gfid');
}

function isDirectory({ differences }: DifferingFile): boolean {
  return differences.some(({ copies }) => copies.some((copy) => copy?.type === 'directory'));
}

function isBelow(file: DifferingFile, directory: DifferingFile): boolean {
  const starts = ({ path }: Difference): boolean =>
    directory.differences.some((top) => top.path === '/' || path.startsWith(`${top.path}/`));
  return file !== directory && file.differences.some(starts);
}

function isIn({ path }: Difference, directory: DifferingFile): boolean {
  return directory.differences.some((top) => (path.slice(0, path.lastIndexOf('/')) || '/') === top.path);
}
