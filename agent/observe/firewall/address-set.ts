// Looks up an address in the elements of an nftables set. PURE. Block lists have tens of thousands, so each is parsed only once.
import { lastOf, type Network, parseNetwork } from '../../../shared/lib/ip-network.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { isObject, type Json } from './ruleset.ts';

interface Span extends Pick<Network, 'family' | 'first'> {
  readonly last: bigint;
}

interface AddressSet {
  /** As `isInSpan`. */
  has(network: Network): boolean | null;
  /** The elements that are not an address, a prefix or a range. */
  readonly others: readonly Json[];
}

export const addressSetOf = memoize((elements: readonly Json[]): AddressSet => {
  const spans = elements.map(spanOf);
  return {
    has(network) {
      const wanted = spanOfNetwork(network);
      const met = spans.filter((span): span is Span => span !== null && overlaps(wanted, span));
      return met.length > 0 && (met.some((span) => isInSpan(network, span)) || null);
    },
    others: elements.filter((_, index) => spans[index] === null),
  };
});

/** Null if only some addresses of `network` are. */
export function isInSpan(network: Network, span: Span): boolean | null {
  const inner = spanOfNetwork(network);
  return overlaps(inner, span) && ((span.first <= inner.first && inner.last <= span.last) || null);
}

function overlaps(one: Span, other: Span): boolean {
  return one.first <= other.last && other.first <= one.last && one.family === other.family;
}

function spanOfNetwork(network: Network): Span {
  return { family: network.family, first: network.first, last: lastOf(network) };
}

/** Null if `value` is not an address, a prefix or a range. */
export function spanOf(value: Json | undefined): Span | null {
  if (typeof value === 'string') {
    const network = parseNetwork(value);
    return network && spanOfNetwork(network);
  }
  if (!isObject(value)) return null;
  if (isObject(value.elem)) return spanOf(value.elem.val);
  if (isObject(value.prefix)) return spanOf(`${value.prefix.addr}/${value.prefix.len}`);
  const [from, to] = Array.isArray(value.range) ? value.range.map(spanOf) : [];
  return from && to ? { ...from, last: to.last } : null;
}
