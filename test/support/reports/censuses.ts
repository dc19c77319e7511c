// The censuses that bricks report. Each task is done as soon as it is ordered.
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { BrickCensus, CensusTask } from '../../../shared/model/report/census.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { cleanComparison } from './comparisons.ts';
import { gluster } from './section-changes.ts';

export interface Census {
  readonly tasks: StepOf<'take-census'>[];
  /** Replaces parts of what a brick reports after a task. */
  readonly results: { [T in CensusTask]?: Partial<BrickCensus> };
}

export function withCensuses(report: Report, { tasks, results }: Census): Report {
  const byPath = new Map<string, BrickCensus>();
  for (const { server, census: id, volume, volumeId, path, task } of tasks) {
    if (server !== report.server) continue;
    const before = byPath.get(path);
    const state = {
      done: [...(before?.id === id ? before.done : []), task],
      running: null,
      problem: null,
      comparison: task === 'compare' ? cleanComparison : null,
    };
    if (task === 'close') byPath.delete(path);
    else byPath.set(path, { id, volume, volumeId, path, key: 'a'.repeat(32), ...state, ...results[task] });
  }
  if (byPath.size === 0 || report.sections.gluster.kind === 'failed') return report;
  const own = gluster(() => ({ censuses: [...byPath.values()] }))(report.sections);
  return { ...report, sections: { ...report.sections, ...own } };
}
