// The audit log in a group, where each write blocks until a majority has it. Changes are written at once. Refusals, which any viewer can cause,
// are written in batches, and a follower keeps its own until a leader takes them.
import { describeError } from '../../../shared/lib/errors.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';
import type { Log } from '../../../shared/runtime/log.ts';
import { createPeriodic } from '../../../shared/runtime/periodic.ts';
import type { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import { type AuditEntry, shortenEntry } from '../../store/audit.ts';
import type { Access } from '../typed-instance.ts';
import type { GroupEdges, LeaderLink } from './leader-link.ts';

export const auditPath = '/peer/audit';
/** Twice what one caller may request in a period, and far below the size of an entry of the shared log. */
export const batchSize = 200;
const periodMs = 1_000;
/** Further entries go to the log of the process. */
const mostWaiting = 5_000;

interface AuditEdges extends Pick<GroupEdges, 'leadership'> {
  readonly link: LeaderLink;
  readonly clock: Clock;
  readonly log: Log;
  readonly stack: ReleaseStack;
}

export function startGroupAudit(stored: Access['audit'], edges: AuditEdges): Access['audit'] {
  const { leadership, link, clock, log, stack } = edges;
  const waiting: AuditEntry[] = [];

  function giveUp(entries: readonly AuditEntry[], error: string): void {
    for (const { who, address, method, path, status } of entries)
      log.error({ who, address, method, path, status, error }, 'cannot write the audit log');
  }

  function write(...newest: AuditEntry[]): void {
    const batch = [...waiting.splice(0, batchSize), ...newest];
    try {
      if (batch.length > 0) stored.append(...batch);
    } catch (error) {
      giveUp(batch, describeError(error));
    }
  }

  async function flush(): Promise<void> {
    if (waiting.length === 0) return;
    if (leadership.isLeading()) return write();
    const batch = waiting.splice(0, batchSize);
    const headers = { 'content-type': 'application/json' };
    const answer = await link.ask({ method: 'POST', path: auditPath, headers, body: JSON.stringify(batch) });
    // After a lost answer, an entry may be written twice, which is better than never.
    if (answer.kind !== 'answered') waiting.unshift(...batch);
    else if (answer.response.statusCode !== 204) giveUp(batch, String(answer.body));
  }

  const onError = (error: unknown): void => log.error({ error }, 'cannot write the audit log');
  const flushing = createPeriodic({ clock, periodMs, task: flush, onError });
  flushing.start();
  stack.defer('the audit log', async () => {
    await flushing.stop();
    await flush();
    giveUp(waiting, 'the coordinator is stopping');
  });

  return {
    append(...entries) {
      if (entries.some(({ status }) => status < 400) && leadership.isLeading()) return write(...entries);
      waiting.push(...entries.map(shortenEntry));
      giveUp(waiting.splice(mostWaiting), 'too many entries are waiting');
    },
    page(query) {
      if (leadership.isLeading()) write();
      return stored.page(query);
    },
  };
}
