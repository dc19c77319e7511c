// Prints the journal entries of a running plan as they appear, and a line now and then during a long step.
import { setTimeout as sleep } from 'node:timers/promises';
import { formatDuration } from '../../shared/lib/duration.ts';
import type { Api } from '../../test/support/runtime/coordinator-process.ts';
import type { Say } from './show.ts';

const longestSilenceMs = 10_000;

/** Resolves when the plan `id` has ended. */
export async function followPlan(api: Api, id: string, say: Say): Promise<void> {
  let told = 0;
  let toldAt = performance.now();
  const tell = (line: string): void => {
    say(`Mortar: ${line}`);
    toldAt = performance.now();
  };
  for (;;) {
    const { journal, status, job } = await api.get(`/v1/plans/${id}`);
    for (const entry of journal.items.slice(told)) tell(`${entry.event}: ${entry.message}`);
    told = journal.items.length;
    if (['done', 'failed', 'cancelled'].includes(status)) return;
    if (job !== null && performance.now() - toldAt >= longestSilenceMs)
      tell(`the ${job.kind} has been running for ${formatDuration(Date.now() - job.startedAt)}`);
    await sleep(100);
  }
}
