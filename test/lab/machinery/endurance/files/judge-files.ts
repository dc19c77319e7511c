// Compares what a mount shows with the records of the files. PURE.
import { garbled, type Listing } from './change.ts';
import { type Attempt, type Expectation, expectationOf } from './file-record.ts';

export interface Problem {
  /** `returned`: a deleted or renamed name is back. `short`: only its end is missing. `long`: it has too many blocks. */
  readonly kind: 'missing' | 'returned' | 'short' | 'long' | 'unreadable' | 'wrong';
  readonly path: string;
  readonly sentence: string;
  /** Empty for a directory. */
  readonly attempts: readonly Attempt[];
}

/** Returns a problem for each wrong name of a file or directory. Names that no record has are not judged. */
export function judgeFiles(records: readonly (readonly Attempt[])[], listing: Listing): Problem[] {
  const unlisted = Object.entries(listing).flatMap(([path, error]): Problem[] =>
    path.includes('/')
      ? []
      : [{ kind: 'unreadable', path, sentence: `cannot be listed: ${error}`, attempts: [] }],
  );
  if (unlisted.length > 0) return unlisted;
  return records.flatMap((attempts) => judgeFile(attempts, listing));
}

export function pathsOf(attempts: readonly Attempt[]): string[] {
  return [
    ...new Set(attempts.flatMap(({ change }) => ('to' in change ? [change.path, change.to] : change.path))),
  ];
}

function judgeFile(attempts: readonly Attempt[], listing: Listing): Problem[] {
  const expected = expectationOf(attempts);
  const { names, possibleNames, mayBeGone, stamps, leastBlocks } = expected;
  const problem = (kind: Problem['kind'], path: string, sentence: string) => ({
    kind,
    path,
    sentence,
    attempts,
  });
  const found = pathsOf(attempts).flatMap((path) => {
    const seen = listing[path];
    if (seen === undefined) return names.includes(path) ? problem('missing', path, 'is missing') : [];
    if (!names.includes(path) && !possibleNames.includes(path))
      return problem('returned', path, 'was deleted or renamed, but exists');
    if (typeof seen === 'string') return problem('unreadable', path, `cannot be read: ${seen}`);
    if (seen.length > stamps.length)
      return problem('long', path, `has ${seen.length} blocks instead of ${stamps.length}`);
    const difference = findDifference(expected, seen);
    if (difference !== null) return problem('wrong', path, difference);
    return seen.length < leastBlocks
      ? problem('short', path, `has ${seen.length} blocks instead of ${leastBlocks}`)
      : [];
  });
  const [anyName = ''] = possibleNames;
  const isGone = !mayBeGone && names.length === 0 && possibleNames.every((path) => !(path in listing));
  return isGone ? [...found, problem('missing', anyName, 'is missing under all its names')] : found;
}

function findDifference({ stamps }: Expectation, seen: readonly number[]): string | null {
  const wrong = seen.flatMap((stamp, at) => (stamps[at] === null || stamps[at] === stamp ? [] : at));
  const [first] = wrong;
  if (first === undefined) return null;
  const content = { 0: 'zeros', [garbled]: 'garbage' }[seen[first] ?? 0] ?? `stamp ${seen[first]}`;
  return `has ${wrong.length} wrong blocks: block ${first} has ${content} instead of stamp ${stamps[first]}`;
}
