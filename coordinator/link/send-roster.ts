// Sends the roster to the agents: to all of them when it changes, and to a server whose view shows another one. Also requests probes of
// missing servers. Nothing is repeated on a timer, because the next view shows whether an agent missed the roster.

import type { Roster } from '../../shared/model/mesh/roster.ts';
import type { View } from '../../shared/model/mesh/view.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { encodeMessage, maxMessageBytes } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import type { Bus } from '../../shared/runtime/bus.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { DroppedMessages } from '../../shared/runtime/dropped-messages.ts';

/**
 * Minimum time between two rosters to all agents, for each server on it. A thousand agents receive 100 kB each at most every ten seconds,
 * however often bricks start.
 */
const restPerServerMs = 10;
/** A server needs a moment to show a new roster in its view. */
const answerRestMs = 3_000;

export function createRosterSender(edges: { bus: Bus; clock: Clock; drop: DroppedMessages['drop'] }) {
  const { bus, clock, drop } = edges;
  let newest: { epoch: number; generation: string; bytes: Uint8Array } | null = null;
  let toldAt = Number.NEGATIVE_INFINITY;
  const answeredAt = new Map<ServerName, number>();

  return {
    /** Sends `roster` to all agents if it differs from the last one and enough time has passed. */
    sendRoster(roster: Roster): void {
      const isRested = clock.elapsed() - toldAt >= restPerServerMs * roster.servers.length;
      const { epoch, generation } = roster;
      // Agents reject a roster from an older epoch, so send it again after the coordinator has taken a new one.
      if ((newest?.epoch === epoch && newest.generation === generation) || !isRested) return;
      const bytes = encodeMessage('roster', roster);
      if (bytes.byteLength > maxMessageBytes) {
        drop(
          'roster',
          `it has ${bytes.byteLength} bytes, more than the bus accepts; no server is probed`,
          'limit',
        );
        return;
      }
      newest = { epoch, generation, bytes };
      toldAt = clock.elapsed();
      answeredAt.clear();
      bus.publish(subjects.roster(), bytes);
    },
    /** Sends the roster to a server whose view shows another one. */
    answer({ server, roster }: View): void {
      if (newest === null || roster === newest.generation) return;
      const now = clock.elapsed();
      const before = Math.max(toldAt, answeredAt.get(server) ?? 0);
      // A view may still show the old roster while the new one is on its way.
      if (roster !== null && now - before < answerRestMs) return;
      answeredAt.set(server, now);
      bus.publish(subjects.rosterOf(server), newest.bytes);
    },
    /** Makes the watchers of `servers` probe them now. */
    miss(servers: readonly ServerName[]): void {
      for (const target of servers)
        bus.publish(subjects.rumour(target, null), encodeMessage('rumour', { server: null, target }));
    },
  };
}
