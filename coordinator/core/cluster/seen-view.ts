// Stores what one agent reports about the servers that it probes, in the coordinator's own time. The size is bounded by the agent, because
// a full view replaces all earlier ones.

import type { Reading, View } from '../../../shared/model/mesh/view.ts';
import type { HostName, ServerName } from '../../../shared/model/names.ts';

export type SeenReading = Omit<Reading, 'probedAgoMs' | 'answeredAgoMs'> & {
  /** ms since 1970 by the coordinator's clock. */
  readonly probedAt: number;
  readonly answeredAt: number | null;
};

/** The name or address that was probed. */
export function probedHost({ host, server }: SeenReading): HostName {
  return host ?? server;
}

export interface SeenView {
  readonly server: ServerName;
  readonly run: string;
  readonly sequence: number;
  readonly heardAt: number;
  readonly roster: View['roster'];
  readonly slowness: number;
  /** By the probed server, including the agent's own. */
  readonly readings: ReadonlyMap<ServerName, SeenReading>;
}

/** Merges `view`, which arrived at `now`, into the known one; null if it is older. */
export function mergeView(before: SeenView | null, view: View, now: number): SeenView | null {
  const { server, run, sequence, roster, slowness } = view;
  if (before?.run === run && sequence <= before.sequence) return null;
  const kept = view.isFull || before?.run !== run ? [] : before.readings;
  const readings = new Map(kept);
  for (const { probedAgoMs, answeredAgoMs, ...rest } of view.readings) {
    const answeredAt = answeredAgoMs === null ? null : now - answeredAgoMs;
    readings.set(rest.server, { ...rest, probedAt: now - probedAgoMs, answeredAt });
  }
  return { server, run, sequence, heardAt: now, roster, slowness, readings };
}
