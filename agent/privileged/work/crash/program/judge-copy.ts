// Decides what the repair of a fenced brick does with one entry. PURE. It changes a copy only if all other copies agree, so a repaired copy
// never tips a vote. What it leaves is found by the comparison that follows, which asks an operator.
import {
  type Aspect,
  blameAttribute,
  blamedAspects,
  clientAttributes,
  msOf,
  timesIn,
} from '../../../brick/attributes.ts';
import type { Attributes, Entry } from '../../../brick/entry.ts';
import type { GraphBrick } from '../../../gluster/parse-client-graph.ts';

export interface Held extends Pick<Entry, 'status' | 'attributes'> {
  readonly brick: GraphBrick;
}

/** Those of GlusterFS that are equal on all bricks of a subvolume. */
export const sharedAttributes =
  /^trusted\.glusterfs\.(shard\.|dht$|dht\.(linkto|mds)$|quota\.limit-|namespace$)/;

export function commonAttributes({ attributes }: Pick<Held, 'attributes'>): Attributes {
  const shared = Object.entries(attributes).filter(([name]) => sharedAttributes.test(name));
  const ofClients = Object.entries(clientAttributes(attributes)).filter(
    ([name]) => !name.endsWith('.squota.size'),
  );
  return Object.fromEntries([...shared, ...ofClients].sort());
}

export function metadataOf(copy: Held): string {
  const { mode, uid, gid } = copy.status;
  return JSON.stringify([mode, uid, gid, commonAttributes(copy)]);
}

export function blames(accuser: Held, accused: Pick<Held, 'brick'>, aspect: Aspect): boolean {
  return blamedAspects(accuser.attributes[blameAttribute(accused.brick.client)]).includes(aspect);
}

/**
 * Whether `own` is right to say that `accused` lacks a change. A write needs a quorum, so a third brick says the same. Of two bricks, only
 * one that has crashed is believed, and not an old copy.
 */
export function isBlameTrue(
  own: Held,
  accused: Held,
  others: readonly Held[],
  aspect: Aspect,
  isCopy: boolean,
): boolean {
  const third = others.filter((each) => each !== accused);
  return (
    blames(own, accused, aspect) &&
    (third.length === 0 ? !isCopy : third.some((each) => blames(each, accused, aspect)))
  );
}

/** The copies that no other brick blames, among those that have the aspect. */
export function sourcesOf<Copy extends Held>(
  own: Held,
  others: readonly Copy[],
  aspect: Aspect,
  isCopy: boolean,
): Copy[] {
  return others.filter(
    (each) =>
      !(aspect === 'data' && each.brick.isArbiter) &&
      !others.some((accuser) => blames(accuser, each, aspect)) &&
      !isBlameTrue(own, each, others, aspect, isCopy),
  );
}

/** The time of the last change by a client, in ms since 1970. */
export function changedAt({ attributes, status }: Pick<Held, 'attributes' | 'status'>): number {
  const times = timesIn(attributes);
  return times === null ? status.ctimeMs : msOf(times.ctime);
}

/** Copies that no client has changed since `since`, and that have the same last change, differ for another reason. */
export function mayBeLostWrite(own: Held, source: Held, since: number): boolean {
  const [ownTimes, sourceTimes] = [timesIn(own.attributes), timesIn(source.attributes)];
  return ownTimes?.ctime !== sourceTimes?.ctime || changedAt(source) >= since;
}

/** The value of all `values`; undefined if they differ, or if there are none. */
export function agreed<T>(values: readonly T[]): T | undefined {
  return new Set(values).size === 1 ? values[0] : undefined;
}
