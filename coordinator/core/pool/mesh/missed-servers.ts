// Finds servers that have just gone offline. Agents are asked to probe them at once, so the cause is known within seconds.
import { compareText } from '../../../../shared/lib/compare-text.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { State } from '../../cluster/state.ts';

/** When to ask, ms after the server was last seen: after two missed beats, and then repeatedly in case an agent missed the request. */
const missedAtMs = [2_500, 5_000, 10_000, 20_000, 40_000];
/** If more servers go offline at once, the network is partitioned; this number is enough to show it. */
const mostMissed = 50;

/** The names of the servers to ask about now, if this is called every `everyMs`. */
export function missedServers({ servers, views }: State, now: number, everyMs: number): ServerName[] {
  return [...servers.values()]
    .filter(({ name, reportAt, beatAt }) => {
      const silentMs = now - Math.max(reportAt, beatAt ?? 0, views.get(name)?.heardAt ?? 0);
      return missedAtMs.some((at) => silentMs >= at && silentMs < at + everyMs);
    })
    .map(({ name }) => name)
    .sort(compareText)
    .slice(0, mostMissed);
}
