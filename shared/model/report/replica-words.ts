// Words for geo-replication sessions, as `mortar` and the dashboard show them.
import { counted } from '../../lib/counted.ts';
import type { ReplicaCheck } from './replication.ts';

/** Describes the last comparison of some files with their copies. */
export function describeCheck(check: ReplicaCheck | null): string {
  if (check === null) return 'not compared yet';
  if (check.problem !== null) return 'comparison failed';
  if (check.files === 0) return 'no files to compare yet';
  const { length } = check.differing;
  return `${length === 0 ? 'no differences' : `${length} different`} in ${counted(check.files, 'compared file')}`;
}
