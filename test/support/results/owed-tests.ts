// Says which slow files are owed and why, and puts all of them in the order in which the gate takes them.
import type { TestFile } from '../runner/list-tests.ts';
import { type Fingerprints, isCoveredBy, listFiles, takeFingerprints } from './fingerprints.ts';
import { type Result, type Results, readResults } from './last-results.ts';
import { readRecentChanges } from './recent-changes.ts';

export interface History {
  readonly results: Results;
  readonly fingerprints: Fingerprints;
  /** All files of the project. */
  readonly paths: readonly string[];
  /** The paths of each change, the newest first. */
  readonly changes: readonly (readonly string[])[];
}

export function readHistory(root: string): History {
  return {
    results: readResults(root),
    fingerprints: takeFingerprints(root),
    paths: listFiles(root),
    changes: readRecentChanges(root),
  };
}

/** Returns null if the file has passed since the last change of what it covers. */
export function whyOwed(file: TestFile, { results, fingerprints }: History): string | null {
  const passedOn = results.get(file.path)?.passedOn;
  if (passedOn === undefined) return 'no result yet';
  if (passedOn === null) return 'failed last';
  return passedOn === fingerprints.ofCovered(file) ? null : 'changed since it passed';
}

export function hasFullyPassed(file: TestFile, { results, fingerprints }: History): boolean {
  return results.get(file.path)?.fullyPassedOn === fingerprints.ofAllCode(file);
}

/** Files that failed come first, then the other owed ones, then the rest. Otherwise, the file that has waited longer comes first. */
export function byUrgency(files: readonly TestFile[], history: History): TestFile[] {
  const resultOf = (file: TestFile): Result | undefined => history.results.get(file.path);
  const oldestFirst = files.toSorted((one, other) =>
    (resultOf(one)?.at ?? '').localeCompare(resultOf(other)?.at ?? ''),
  );
  const failed = oldestFirst.filter((file) => resultOf(file)?.passedOn === null);
  const owed = oldestFirst.filter((file) => !failed.includes(file) && whyOwed(file, history) !== null);
  return [...new Set([...failed, ...byChange(owed, history), ...oldestFirst])];
}

/**
 * Each change has a queue of the files that cover it, with the most specific one at its head. The queues take turns, and each starts one
 * turn after that of the next newer change. So neither a backlog nor a later, wide change keeps a change from its own tests.
 */
function byChange(owed: readonly TestFile[], { changes, paths }: History): TestFile[] {
  const ageOf = (file: TestFile): number => {
    const age = changes.findIndex((changed) => changed.some((path) => isCoveredBy(file, path)));
    return age < 0 ? changes.length : age;
  };
  const entries = owed
    .map((file) => ({
      file,
      age: ageOf(file),
      breadth: paths.filter((path) => !path.startsWith('test/') && isCoveredBy(file, path)).length,
    }))
    .sort((one, other) => one.age - other.age || one.breadth - other.breadth);
  return [...Map.groupBy(entries, ({ age }) => age).values()]
    .flatMap((queue, start) => queue.map(({ file }, place) => ({ file, turn: start + place })))
    .sort((one, other) => one.turn - other.turn)
    .map(({ file }) => file);
}
