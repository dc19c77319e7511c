// Says which slow files are owed and why, and puts all of them in the order in which the gate takes them.
import type { TestFile } from '../runner/list-tests.ts';
import { type Fingerprints, isCoveredBy, takeFingerprints } from './fingerprints.ts';
import { type Results, readResults } from './last-results.ts';
import { readRecentChanges } from './recent-changes.ts';

export interface History {
  readonly results: Results;
  readonly fingerprints: Fingerprints;
  /** The paths of each change, the newest first. */
  readonly changes: readonly (readonly string[])[];
}

export function readHistory(root: string): History {
  return {
    results: readResults(root),
    fingerprints: takeFingerprints(root),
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

/**
 * Files that failed come first. Then come the other owed ones, those of the newest change first, so that a backlog cannot keep a change from
 * its tests. Otherwise, the file that has waited longer comes first.
 */
export function byUrgency(files: readonly TestFile[], history: History): TestFile[] {
  const { results, changes } = history;
  const rankOf = (file: TestFile): number => {
    if (results.get(file.path)?.passedOn === null) return -1;
    if (whyOwed(file, history) === null) return changes.length + 1;
    const age = changes.findIndex((paths) => paths.some((path) => isCoveredBy(file, path)));
    return age < 0 ? changes.length : age;
  };
  return files
    .map((file) => ({ file, rank: rankOf(file), at: results.get(file.path)?.at ?? '' }))
    .sort((one, other) => one.rank - other.rank || one.at.localeCompare(other.at))
    .map(({ file }) => file);
}
