// The mesh views of all servers. All servers reach each other unless a test changes that.
import type { SeenReading, SeenView } from '../../../coordinator/core/cluster/seen-view.ts';
import type { View } from '../../../shared/model/mesh/view.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { morning } from '../clusters/cluster-builder.ts';

/** Returns the differences in the reading of `to` by `from`; null removes the reading. */
export type ChangeReading = (from: string, to: string) => Partial<SeenReading> | null;

/** Returns recent views of the servers in `names`, with readings of each other and themselves. */
export function meshViews(
  names: readonly string[],
  change: ChangeReading = () => ({}),
): Map<ServerName, SeenView> {
  const servers = names as ServerName[];
  const readingOf = (from: string, to: ServerName): [ServerName, SeenReading][] => {
    const changed = change(from, to);
    if (changed === null) return [];
    const reading: SeenReading = {
      server: to,
      address: `10.0.0.${servers.indexOf(to) + 1}`,
      reach: 'answers',
      result: 'open',
      probedAt: morning - 1_000,
      answeredAt: morning - 1_000,
      helpers: { reached: 0, failed: 0 },
      open: [],
      closed: [],
    };
    return [[to, { ...reading, ...changed }]];
  };
  return new Map(
    servers.map((server): [ServerName, SeenView] => [
      server,
      {
        server,
        run: 'a-random-name',
        sequence: 1,
        heardAt: morning - 1_000,
        roster: '0123456789abcdef',
        slowness: 0,
        readings: new Map(servers.flatMap((to) => readingOf(server, to))),
      },
    ]),
  );
}

/** A reading of a server that does not respond, but was reached by `reached` of the helpers. */
export function unreachable(reached = 0): Partial<SeenReading> {
  return {
    reach: 'unreachable',
    result: 'timeout',
    answeredAt: morning - 60_000,
    helpers: { reached, failed: 0 },
  };
}

/** Returns the message at `now` that leads to `seen`. */
export function viewMessage(
  { server, run, sequence, roster, slowness, readings }: SeenView,
  now: number,
): View {
  const full = [...readings.values()].map(({ probedAt, answeredAt, ...rest }) => ({
    ...rest,
    probedAgoMs: now - probedAt,
    answeredAgoMs: answeredAt === null ? null : now - answeredAt,
  }));
  return { server, run, sequence, sentAt: now, isFull: true, roster, slowness, readings: full };
}
