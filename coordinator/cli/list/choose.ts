// `--sort`, `--filter` and `--columns`, PURE: which items and columns of a list are shown, and in which order.

import { nearest, suggestion } from '../../../shared/lib/did-you-mean.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { tryOrNull } from '../../../shared/runtime/failures.ts';
import type { Field, NamedThing } from '../../columns/field.ts';
import { keyOf, textOf } from '../../columns/field.ts';
import type { Value } from '../../columns/kinds.ts';
import { kinds, readAge, readMoment } from '../../columns/kinds.ts';
import type { List } from './list.ts';

export interface Choice {
  /** Columns, separated by commas; `-free` for the opposite order. */
  readonly sort?: string | undefined;
  /** Conditions such as `free<20%`. All must hold. */
  readonly filter?: readonly string[] | undefined;
  /** Columns, separated by commas. */
  readonly columns?: string | undefined;
}

/** Created at its first use, because that takes a tenth of the start of the command. */
let collator: Intl.Collator | undefined;

/** Compares names. Numbers in them count as numbers, so gluster2 comes before gluster10. */
export function compareNames(a: string, b: string): number {
  collator ??= new Intl.Collator('en', { numeric: true });
  return collator.compare(a, b);
}

/** Returns the items that match all conditions, in the wanted order. Throws MortarError('bad-input') for an unknown column or value. */
export function chooseItems<Item>(
  { fields }: Pick<List<Item>, 'fields'>,
  items: readonly Item[],
  { sort, filter = [] }: Choice,
  now: number,
): readonly Item[] {
  const conditions = filter.map((text) => readCondition(fields, items, text, now));
  const chosen = items.filter((item) => conditions.every((holds) => holds(item)));
  const order = sort === undefined ? [] : sort.split(',').map((name) => readOrder(fields, name));
  if (order.length === 0) return chosen;
  return chosen.toSorted((a, b) => {
    for (const compare of order) {
      const difference = compare(a, b);
      if (difference !== 0) return difference;
    }
    return 0;
  });
}

/** Returns the fields in `columns`, in that order, or all of them. */
export function chooseFields<Item>(
  fields: readonly Field<Item>[],
  columns: string | undefined,
): readonly Field<Item>[] {
  if (columns === undefined) return fields.filter(({ isOptional }) => !isOptional);
  // A requested column is never left out.
  return columns.split(',').map((name) => {
    const { isWide, canDrop, usual, isOptional, ...field } = fieldCalled(fields, name);
    return field;
  });
}

/** Returns the names in conditions that no item has. They may be misspelt. */
export function unseenNames<Item>(
  { fields }: Pick<List<Item>, 'fields'>,
  items: readonly Item[],
  { filter = [] }: Choice,
): { readonly thing: NamedThing | 'item'; readonly name: string; readonly known: readonly string[] }[] {
  return filter.flatMap((text) => {
    const { field, operator, wanted } = splitCondition(fields, text);
    // All items differ from one that is not in the list.
    const isName = operator === '=' || (operator === '!=' && field.names !== 'item');
    if (field.names === undefined || !isName || hasValue(field, items, wanted)) return [];
    const known = new Set(items.flatMap((item) => textsOf(field, item)));
    return [{ thing: field.names, name: wanted, known: [...known] }];
  });
}

function hasValue<Item>(field: Field<Item>, items: readonly Item[], wanted: string): boolean {
  return wanted === '-' || items.some((item) => isCalled(field, item, wanted));
}

/** Whether `wanted` is the text of `item`, a part of it, or what a table shows instead. `-` means that there is no value. */
function isCalled<Item>(field: Field<Item>, item: Item, wanted: string): boolean {
  if (field.value(item) === null && wanted === '-') return true;
  const texts = field.kind === undefined ? textsOf(field, item) : [];
  return [textOf(field, item), ...texts].some((text) => text.toLowerCase() === wanted.toLowerCase());
}

/** Returns the whole text of `item`, and its parts if it is a list or has notes: `ssd, rack1`, `up (stale)`. */
function textsOf<Item>({ value, standing }: Field<Item>, item: Item): readonly string[] {
  const text = value(item);
  return text === null ? [] : [String(text), ...partsOf(String(text)), ...(standing?.(item)?.notes ?? [])];
}

function partsOf(text: string): readonly string[] {
  return text.split(/, | \(|\)/).filter((part) => part !== '');
}

function readOrder<Item>(fields: readonly Field<Item>[], name: string): (a: Item, b: Item) => number {
  const isDown = name.trim().startsWith('-');
  const value = ranksOf(fieldCalled(fields, isDown ? name.trim().slice(1) : name));
  return (a, b) => {
    const [one, other] = [value(a), value(b)];
    // Unknown values come last in both directions.
    if (one === null || other === null) return Number(one === null) - Number(other === null);
    return isDown ? compare(other, one) : compare(one, other);
  };
}

/** Returns what to compare: of a ranked word its position. */
function ranksOf<Item>({ value, words = [], isRanked }: Field<Item>): (item: Item) => Value {
  return isRanked === true ? (item) => words.indexOf(String(value(item))) : value;
}

function compare(a: string | number, b: string | number): number {
  return typeof a === 'number' && typeof b === 'number' ? a - b : compareNames(String(a), String(b));
}

const operators: Record<string, (difference: number) => boolean> = {
  '=': (difference) => difference === 0,
  '!=': (difference) => difference !== 0,
  '<': (difference) => difference < 0,
  '<=': (difference) => difference <= 0,
  '>': (difference) => difference > 0,
  '>=': (difference) => difference >= 0,
};

/** Returns the parts of `free<20%`. Throws MortarError('bad-input') if it has another form or names an unknown column. */
function splitCondition<Item>(fields: readonly Field<Item>[], text: string) {
  const [, name = '', operator = '', operand = ''] =
    /^([^=!<>~]+)(<=|>=|!=|==?|<|>|~)(.*)$/s.exec(text) ?? [];
  if (name === '') {
    const examples = `"free<20%", "state=offline" or "${keyOf(fields[0] ?? { title: 'name' })}~films"`;
    throw new MortarError('bad-input', `invalid filter "${text}": use for example ${examples}`);
  }
  const field = fieldCalled(fields, name);
  // Tab completion adds a slash, and DNS tools a dot.
  const isName = field.names !== undefined && field.names !== 'item';
  const wanted = isName ? operand.trim().replace(/(?<=.)[/.]$/, '') : operand.trim();
  if (wanted === '') {
    const hint = `for rows without a value, use ${keyOf(field)}=-`;
    throw new MortarError('bad-input', `invalid filter "${text}": the value is empty; ${hint}`);
  }
  return { field, operator: operator.replace('==', '='), wanted };
}

function readCondition<Item>(
  fields: readonly Field<Item>[],
  items: readonly Item[],
  text: string,
  now: number,
): (item: Item) => boolean {
  const { field, operator, wanted } = splitCondition(fields, text);
  const holds = operators[operator];
  if (holds === undefined) {
    const part = wanted.toLowerCase();
    return (item) => {
      const value = field.value(item);
      const texts = [value === null && field.text === undefined ? '' : textOf(field, item)];
      if (typeof value === 'string') texts.push(value);
      return texts.some((text) => text.toLowerCase().includes(part));
    };
  }
  refuseUnknownWord(field, items, wanted);
  // A word such as `no forecast`, and no number of the field's kind.
  const isShown = hasValue(field, items, wanted) && tryOrNull(() => readOperand(field, wanted, now)) === null;
  if ((field.kind === undefined || isShown) && (operator === '=' || operator === '!='))
    return (item) => isCalled(field, item, wanted) === (operator === '=');
  const [read, limit] = readOperand(field, wanted, now);
  return (item) => {
    const value = read(item);
    // Unknown is neither more nor less than anything, but it differs from every value.
    return value === null ? operator === '!=' : holds(compare(value, limit));
  };
}

/** Throws MortarError('bad-input') if `wanted` cannot be a value of `field`. Newer coordinators may have further words. */
function refuseUnknownWord<Item>(field: Field<Item>, items: readonly Item[], wanted: string): void {
  const { words = [], shown = {} } = field;
  const known = [...words, ...Object.values(shown).map((text) => text.toLowerCase())];
  const isKnown = words.length === 0 || partsOf(wanted.toLowerCase()).every((part) => known.includes(part));
  if (isKnown || hasValue(field, items, wanted)) return;
  const meant = nearest(wanted, known);
  const others = field.isText === true ? `, or ${keyOf(field)}~${wanted} to search the text` : '';
  const hint = meant === null ? `use ${words.join(', ')}${others}` : `did you mean ${meant}?`;
  throw new MortarError('bad-input', `--filter ${keyOf(field)}: unknown value "${wanted}"; ${hint}`);
}

/** Returns what to compare, and with what. */
function readOperand<Item>(
  field: Field<Item>,
  wanted: string,
  now: number,
): readonly [read: (item: Item) => Value, limit: string | number] {
  const { title, kind, value, whole, words = [] } = field;
  if (field.isRanked === true) return [ranksOf(field), words.indexOf(wanted.toLowerCase())];
  if (kind === undefined) {
    return [(item) => String(value(item) ?? '-').toLowerCase(), wanted.toLowerCase()];
  }
  try {
    if (kind === 'time' && readMoment(wanted, now) === null) {
      // As in a column of durations, `<1h` means less than an hour: since then, or until then.
      const distance = (item: Item) => {
        const time = value(item);
        return typeof time === 'number' ? Math.abs(now - time) : null;
      };
      return [distance, readAge(wanted)];
    }
    if (whole === undefined || !wanted.endsWith('%')) return [value, kinds[kind].read(wanted, now)];
    const share = (item: Item) => {
      const [part, all] = [value(item), whole(item)];
      return typeof part !== 'number' || !all ? null : (100 * part) / all;
    };
    return [share, kinds.percent.read(wanted)];
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    throw new MortarError('bad-input', `--filter ${keyOf({ title })}: ${error.message}`, { cause: error });
  }
}

function fieldCalled<Item>(fields: readonly Field<Item>[], name: string): Field<Item> {
  const key = keyOf({ title: name.trim() });
  const found = fields.find((field) => keyOf(field) === key || keyOf({ title: field.title }) === key);
  if (found !== undefined) return found;
  // The column with the names is usually called after what it lists.
  const [first] = fields;
  if (key === 'name' && first !== undefined && first.kind === undefined) return first;
  const known = fields.map(keyOf);
  const all = `columns: ${known.join(', ')}`;
  throw new MortarError('bad-input', `unknown column "${name.trim()}"${suggestion(key, known)}\n${all}`);
}
