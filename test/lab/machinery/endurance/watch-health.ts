// Runs `mortar health` every few seconds, and notes each change in the timeline.
import { setTimeout as sleep } from 'node:timers/promises';
import type { HealthView } from '../../../../coordinator/api/views/health-view.ts';
import { ask, type Cluster } from './cluster.ts';

export const lookMs = 3_000;

export interface Watch {
  /** The last answer; null if no coordinator gave one. */
  latest(): HealthView | null;
  /** Resolves with the answer to the next question. */
  next(): Promise<HealthView | null>;
  /** Since when all answers were OK, in ms since 1970; null if the last one was not. */
  okSince(): number | null;
}

export function watchHealth(cluster: Cluster, note: (line: string) => void, signal: AbortSignal): Watch {
  let latest: HealthView | null = null;
  let okSince: number | null = null;
  let upcoming = Promise.withResolvers<HealthView | null>();
  async function keepAsking(): Promise<void> {
    for (let told = ''; !signal.aborted; await sleep(lookMs)) {
      const current = upcoming;
      upcoming = Promise.withResolvers();
      latest = await ask<HealthView>(cluster, ['health']);
      okSince = latest?.status === 'ok' ? (okSince ?? Date.now()) : null;
      const line = describe(latest);
      if (line !== told && !signal.aborted) note(`health: ${line}`);
      told = line;
      current.resolve(latest);
    }
    upcoming.resolve(null);
  }
  void keepAsking();
  return { latest: () => latest, next: () => upcoming.promise, okSince: () => okSince };
}

function describe(health: HealthView | null): string {
  if (health === null) return 'no answer';
  const causes = health.findings.filter(({ severity, causedBy }) => severity !== 'info' && !causedBy);
  return [health.status, ...causes.map(({ code, subject }) => `${code} ${subject}`)].join(', ');
}
