// Compares what a mount shows with the records of the files. PURE.
import { type Answer, type Aspect, garbled, isDirectory, type Listing, none, type Seen } from './change.ts';
import { type Attempt, type Expectation, expectationOf } from './file-record.ts';

export interface Problem {
  /** `returned`: a deleted or renamed name is back. `short`: only its end is missing. `long`: it has too many blocks. */
  readonly kind:
    | 'missing'
    | 'returned'
    | 'short'
    | 'long'
    | 'unreadable'
    | 'wrong'
    | 'time'
    | 'links'
    | Aspect;
  readonly path: string;
  readonly sentence: string;
  /** Empty for a directory that cannot be listed. */
  readonly attempts: readonly Attempt[];
}

type Flaw = readonly [kind: Problem['kind'], sentence: string];

/** Returns a problem for each flaw of each name of a file or directory. Names that no record has are not judged. */
export function judgeFiles(records: readonly (readonly Attempt[])[], listing: Listing): Problem[] {
  const unlisted = Object.entries(listing).flatMap(([path, error]): Problem[] =>
    isDirectory(path) && typeof error === 'string'
      ? [{ kind: 'unreadable', path, sentence: `cannot be listed: ${error}`, attempts: [] }]
      : [],
  );
  if (unlisted.length > 0) return unlisted;
  return records.flatMap((attempts) => judgeFile(attempts, listing));
}

export function pathsOf(attempts: readonly Attempt[]): string[] {
  return [
    ...new Set(attempts.flatMap(({ change }) => ('to' in change ? [change.path, change.to] : change.path))),
  ];
}

/** Judges what a client has read from a file that it has deleted while open. */
export function judgeOrphan(attempts: readonly Attempt[], answer: Answer): Problem[] {
  const flaws: Flaw[] =
    typeof answer === 'string'
      ? [['unreadable', `cannot be read: ${answer}`]]
      : flawsOfContent(expectationOf(attempts), answer);
  const path = attempts.at(-1)?.change.path ?? '';
  return flaws.map(([kind, what]) => ({
    kind,
    path,
    sentence: `was deleted while open, and ${what}`,
    attempts,
  }));
}

function judgeFile(attempts: readonly Attempt[], listing: Listing): Problem[] {
  const expected = expectationOf(attempts);
  const { names, possibleNames, mayBeGone } = expected;
  function flawsOf(path: string): Flaw[] {
    const seen = listing[path];
    if (seen === undefined) return names.includes(path) ? [['missing', 'is missing']] : [];
    if (!names.includes(path) && !possibleNames.includes(path))
      return [['returned', 'was deleted or renamed, but exists']];
    if (typeof seen === 'string') return [['unreadable', `cannot be read: ${seen}`]];
    return [
      ...flawsOfContent(expected, seen.stamps),
      ...flawsOfAspects(expected, seen),
      ...flawsOfTime(expected, seen),
      ...(names.includes(path) && !isDirectory(path) ? flawsOfLinks(expected, seen, listing) : []),
    ];
  }
  const found = pathsOf(attempts).flatMap((path) =>
    flawsOf(path).map(([kind, sentence]) => ({ kind, path, sentence, attempts })),
  );
  const [path = ''] = possibleNames;
  const isGone = !mayBeGone && names.length === 0 && possibleNames.every((each) => !(each in listing));
  return isGone
    ? [{ kind: 'missing', path, sentence: 'is missing under all its names', attempts }, ...found]
    : found;
}

function flawsOfContent({ stamps, leastBlocks }: Expectation, seen: readonly number[]): Flaw[] {
  if (seen.length > stamps.length) return [['long', `has ${seen.length} blocks instead of ${stamps.length}`]];
  const wrong = seen.flatMap((stamp, at) => (stamps[at] === null || stamps[at] === stamp ? [] : at));
  const [first] = wrong;
  if (first === undefined)
    return seen.length < leastBlocks
      ? [['short', `has ${seen.length} blocks instead of ${leastBlocks}`]]
      : [];
  const content = { 0: 'zeros', [garbled]: 'garbage' }[seen[first] ?? 0] ?? `stamp ${seen[first]}`;
  return [
    [
      'wrong',
      `has ${wrong.length} wrong blocks: block ${first} has ${content} instead of stamp ${stamps[first]}`,
    ],
  ];
}

function flawsOfAspects({ aspects }: Expectation, seen: Seen): Flaw[] {
  return (Object.keys({ ...aspects, ...seen.aspects }) as Aspect[]).flatMap((aspect): Flaw[] => {
    const [value, right] = [seen.aspects[aspect] ?? none, aspects[aspect] ?? [none]];
    return right.includes(value) ? [] : [[aspect, `has ${aspect} ${value} instead of ${right.join(' or ')}`]];
  });
}

function flawsOfTime({ modified }: Expectation, { modifiedAt }: Seen): Flaw[] {
  if (modified === null || (modifiedAt >= modified[0] && modifiedAt <= modified[1])) return [];
  const [seen, from, to] = [modifiedAt, ...modified].map((at) => new Date(at).toISOString());
  return [['time', `was modified at ${seen} instead of ${from === to ? from : `between ${from} and ${to}`}`]];
}

function flawsOfLinks(
  { names, possibleNames }: Expectation,
  { inode, links }: Seen,
  listing: Listing,
): Flaw[] {
  const apart = names.find((name) => typeof listing[name] === 'object' && listing[name].inode !== inode);
  if (apart !== undefined) return [['links', `is no longer the same file as ${apart}`]];
  const isRight = links >= names.length && links <= names.length + possibleNames.length;
  return isRight ? [] : [['links', `has ${links} links instead of ${names.length}`]];
}
