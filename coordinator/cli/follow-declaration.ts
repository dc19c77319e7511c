// Waits until the cluster, or a part of it, is as declared. Each plan of the declaration is a phase.
import { counted } from '../../shared/lib/counted.ts';
import { formatDuration } from '../../shared/lib/duration.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { minuteMs } from '../../shared/lib/time.ts';
import type { PlanSummary } from '../api/views/plan-view.ts';
import { planPath } from './commands/plans.ts';
import { follow } from './follow.ts';
import { describeProgress } from './follow-plan.ts';
import type { Run } from './run.ts';

/** Longer than the longest delay between two attempts of an agent. */
const mostIdleMs = 10 * minuteMs;
const mostReasons = 8;

interface Awaited {
  /** The line for the time in which no plan runs. */
  readonly phase: string;
  readonly findDifferences: () => Promise<readonly { sentence: string }[]>;
}

/** The newest plans that failed or were cancelled. Repairs are never part of a declaration, and their proposals replace each other. */
export async function newestFailures({ client }: Run): Promise<PlanSummary[]> {
  const pages = await Promise.all(
    ['failed', 'cancelled'].map((status) => client.get('/v1/plans', { status, limit: 20 })),
  );
  return pages.flatMap(({ items }) => items).filter(({ goal }) => goal !== 'repair');
}

/**
 * Resolves when no plan of the declaration runs and no difference is left. Throws MortarError if a plan fails or is cancelled that is not
 * in `before`: it starts again only with the next declaration.
 */
export async function followDeclaration(
  run: Run,
  before: readonly PlanSummary[],
  { phase, findDifferences }: Awaited,
): Promise<void> {
  const { client } = run;
  const known = new Set(before.map(({ id }) => id));
  let ended: PlanSummary | undefined;
  let idle = { left: '', since: performance.now() };
  await follow(
    run,
    async () => {
      const differences = await findDifferences();
      const open = await client.list('/v1/plans', { open: 'true' });
      const running = open.filter(({ status }) => status !== 'proposed');
      const plan = running.find(({ approvedBy }) => approvedBy === 'declaration');
      if (plan === undefined) {
        const failed = differences.length === 0 ? [] : await newestFailures(run);
        ended = failed.find(({ id }) => !known.has(id));
        const left = differences.map(({ sentence }) => sentence).join('\n');
        // The next change may have to wait for another plan.
        if (left !== idle.left || running.length > 0) idle = { left, since: performance.now() };
        const isStuck = left !== '' && performance.now() - idle.since >= mostIdleMs;
        if (differences.length === 0 || ended !== undefined || isStuck) return null;
        const detail = `${counted(differences.length, 'difference')} left`;
        return { phase, detail, reason: differences[0]?.sentence, isGap: true };
      }
      idle = { left: '', since: performance.now() };
      const view = await client.get(planPath(plan.id), { limit: 1 });
      const { phase: step, detail = step, reason } = describeProgress(view);
      if (view.status !== 'running') return { phase: `${plan.purpose}, ${step}` };
      return { phase: plan.purpose, detail, reason };
    },
    () => whyNoPlanStarts(run),
  );
  if (ended !== undefined) {
    const how = ended.status === 'failed' ? 'failed' : 'was cancelled';
    throw new MortarError('conflict', `${ended.id} ${how}: ${ended.message}`);
  }
  if (idle.left !== '') {
    const [first] = idle.left.split('\n');
    throw new MortarError(
      'command-timed-out',
      `no progress for ${formatDuration(mostIdleMs)}: ${first}\nTo list all differences: mortar diff. To see what prevents changes: mortar status`,
    );
  }
}

async function whyNoPlanStarts({ client }: Run): Promise<string[]> {
  const { cluster } = await client.get('/v1/cluster/declared');
  if (cluster === null) return [];
  const { work } = await client.send('POST', '/v1/cluster/declared/preview', { cluster, remove: [] });
  return [...new Set(work.flatMap(({ waitsFor }) => waitsFor))].slice(0, mostReasons);
}
