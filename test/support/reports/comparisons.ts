// The result of a census that has found nothing.
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { Comparison } from '../../../shared/model/report/census.ts';

const none = { count: 0, examples: [] };

export const cleanComparison: Comparison = {
  names: 100,
  lost: none,
  doubtful: none,
  doubled: none,
  changed: none,
  directories: none,
  report: '/var/lib/mortar/privileged/moves/plan.txt' as AbsolutePath,
};
