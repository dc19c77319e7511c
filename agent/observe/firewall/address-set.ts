// Looks up an address in the elements of an nftables set. PURE. Block lists have tens of thousands, so each is parsed only once.
import { lastOf, type Network, parseNetwork } from '../../../shared/lib/ip-network.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { isObject, type Json } from './ruleset.ts';

interface Span extends Pick<Network, 'family' | 'first'> {
  readonly last: bigint;
}

interface AddressSet {
  has(address: Network): boolean;
  /** The elements that are not an address, a prefix or a range. */
  readonly others: readonly Json[];
}

export const addressSetOf = memoize((elements: readonly Json[]): AddressSet => {
  const spans = elements.map(spanOf);
  return {
    has: (address) => spans.some((span) => span !== null && isInSpan(address, span)),
    others: elements.filter((_, index) => spans[index] === null),
  };
});

export function isInSpan({ family, first: address }: Network, span: Span): boolean {
  return span.first <= address && address <= span.last && span.family === family;
}

/** Null if `value` is not an address, a prefix or a range. */
export function spanOf(value: Json | undefined): Span | null {
  if (typeof value === 'string') {
    const network = parseNetwork(value);
    return network && { family: network.family, first: network.first, last: lastOf(network) };
  }
  if (!isObject(value)) return null;
  if (isObject(value.elem)) return spanOf(value.elem.val);
  if (isObject(value.prefix)) return spanOf(`${value.prefix.addr}/${value.prefix.len}`);
  const [from, to] = Array.isArray(value.range) ? value.range.map(spanOf) : [];
  return from && to ? { ...from, last: to.last } : null;
}
