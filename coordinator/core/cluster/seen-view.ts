// Stores what one agent reports about the servers that it probes, in the coordinator's own time. The size is bounded by the agent, because
// a full view replaces all earlier ones.

import type { Reading, View } from '../../../shared/model/mesh/view.ts';
import type { ServerName } from '../../../shared/model/names.ts';

export type SeenReading = Omit<Reading, 'probedAgoMs' | 'answeredAgoMs'> & {
  /** ms since 1970 by the coordinator's clock. */
  readonly probedAt: number;
  readonly answeredAt: number | null;
};

export interface SeenView {
  readonly server: ServerName;
  readonly run: string;
  readonly sequence: number;
  readonly heardAt: number;
  readonly roster: View['roster'];
  readonly slowness: number;
  /** By the probed server, including the agent's own. */
  readonly readings: ReadonlyMap<ServerName, SeenReading>;
  /** The addresses in `readings`: the same object as in the view before, unless one has changed. Missing if never compared. */
  readonly addresses?: Addresses;
}

/** The address of each probed server whose name resolves. */
export type Addresses = ReadonlyMap<ServerName, string>;

export function addressesIn(readings: SeenView['readings']): Addresses {
  const addresses = new Map<ServerName, string>();
  for (const { server, address } of readings.values()) if (address !== null) addresses.set(server, address);
  return addresses;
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
  const found = addressesIn(readings);
  const addresses =
    before?.addresses !== undefined && isSame(found, before.addresses) ? before.addresses : found;
  return { server, run, sequence, heardAt: now, roster, slowness, readings, addresses };
}

function isSame(one: Addresses, other: Addresses): boolean {
  if (one.size !== other.size) return false;
  for (const [server, address] of one) if (other.get(server) !== address) return false;
  return true;
}
