// Evaluates an nftables condition for a packet. PURE. Returns true, false, or null if unknown. It never guesses, because an operator may
// delete a rule based on the result.
import { addressSetOf, isInSpan, spanOf } from './address-set.ts';
import { type Field, fieldOf, flagNames, type Packet } from './packet.ts';
import { chainKey, isObject, type Json, type JsonObject, type Ruleset } from './ruleset.ts';

export type Truth = boolean | null;

/** Evaluates `match`, a condition of a rule in `table`, for `packet`. */
export function holds(match: JsonObject, packet: Packet, table: string, ruleset: Ruleset): Truth {
  const { op, left, right } = match;
  const field = fieldOf(left, packet);
  if (field.kind === 'unknown') return null;
  // nft checks the protocol first, which the listing leaves out. A packet of another protocol matches no condition, not even "!=".
  if (field.kind === 'absent' && isObject(left) && left.payload !== undefined) return false;
  if (isObject(left) && left['&'] !== undefined) {
    if (packet.protocol !== 'tcp') return false;
    // Of the tested flags, the packet has only SYN set.
    if (/[<>]/.test(`${op}`) || (typeof right === 'string' && right.startsWith('@'))) return null;
    const wanted = (isObject(right) && Array.isArray(right.set) ? right.set : [right]).map(flagNames);
    const isEqual = wanted.some((flags) => flags.join() === (field.kind === 'words' ? 'syn' : ''));
    return op === '!=' ? !isEqual : isEqual;
  }
  const value = contains(right, field, table, ruleset);
  switch (op) {
    case '==':
    case 'in':
      return value;
    case '!=':
      return value === null ? null : !value;
    default:
      return compared(`${op}`, field, right);
  }
}

/** Whether `field` equals `value` or is in a set of values. */
export function contains(
  value: Json | undefined,
  field: Field,
  table: string,
  ruleset: Ruleset,
  depth = 0,
): Truth {
  if (field.kind === 'absent') return false;
  if (field.kind === 'unknown' || value === undefined || depth > 8) return null;
  if (field.kind === 'address') {
    const span = spanOf(value);
    if (span !== null) return isInSpan(field.network, span);
  }
  const any = (values: readonly Json[]): Truth => {
    const isListed = field.kind === 'address' && addressSetOf(values).has(field.network);
    if (isListed) return true;
    const open = field.kind === 'address' ? addressSetOf(values).others : values;
    return open.reduce<Truth>(
      (found, each) => either(found, contains(each, field, table, ruleset, depth + 1)),
      isListed,
    );
  };
  if (Array.isArray(value)) return any(value);
  if (typeof value === 'string' && value.startsWith('@')) {
    const elements = ruleset.sets.get(chainKey(table, value.slice(1)));
    return elements === undefined ? null : any(elements);
  }
  if (isObject(value)) {
    if (Array.isArray(value.set)) return any(value.set);
    if (Array.isArray(value['|'])) return any(value['|']);
    if (isObject(value.elem)) return contains(value.elem.val, field, table, ruleset, depth + 1);
    if (Array.isArray(value.range)) return isInRange(value.range, field);
    return null;
  }
  return value === null || typeof value === 'boolean' ? null : isOne(value as string | number, field);
}

function isOne(value: string | number, field: Field): Truth {
  if (value === '*') return true;
  switch (field.kind) {
    case 'words':
      return field.words.includes(value) || (/\*$/.test(`${value}`) ? null : false);
    case 'not-lo':
      return value === 'lo' || value === 1 ? false : null;
    default:
      return null;
  }
}

function isInRange([from, to]: readonly Json[], field: Field): Truth {
  const numbers = field.kind === 'words' ? field.words.filter((word) => typeof word === 'number') : [];
  if (numbers.length === 0 || typeof from !== 'number' || typeof to !== 'number') return null;
  return numbers.some((number) => from <= number && number <= to);
}

function compared(op: string, field: Field, right: Json | undefined): Truth {
  const number = field.kind === 'words' ? field.words.find((word) => typeof word === 'number') : undefined;
  if (typeof number !== 'number' || typeof right !== 'number') return null;
  const results: Record<string, boolean> = {
    '<': number < right,
    '>': number > right,
    '<=': number <= right,
    '>=': number >= right,
  };
  return results[op] ?? null;
}

function either(one: Truth, other: Truth): Truth {
  if (one === true || other === true) return true;
  return one === null || other === null ? null : false;
}
