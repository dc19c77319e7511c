// Converts a value from a file, an option or a request to the form that its schema requires, PURE: `15%` to 15, `GLUSTER1` to `gluster1`,
// `6:00` to `06:00`. Values that cannot be read stay as they are, and are refused by the schema.
import { MortarError } from './errors.ts';
import { inputLimits } from './input-limits.ts';
import { isRecord } from './merge-patch.ts';
import { isSize, type Schema, schemaOf, variantsOf } from './schema-shape.ts';
import { gapOf, type ValueKindName, valueKinds } from './value-kinds.ts';

/** What reading may remove from a valid text. A longer one is left to the schema, because some kinds take quadratic time. */
const spareChars = 256;

/**
 * Returns `value` with every text in it in the form that `schema` requires. In a file (`isFile`), a size is read as a text even without
 * quotes, because people do not count in bytes. Programs do.
 */
export function readValue(schema: object | undefined, value: unknown, isFile = false): unknown {
  if (schema === undefined) return value;
  if (typeof value === 'string') return readText(schema, value);
  if (value === null && variantsOf(schema).some((variant) => variant['x-null-is-empty'])) return [];
  // The value of a Gluster option, for example.
  if (typeof value === 'number' && takesAnyText(schema)) return String(value);
  if (typeof value === 'number' && isFile && isSize(schema)) return readText(schema, String(value));
  // TOML has dates and times without quotes.
  if (value instanceof Date) return readDate(schema, value);
  if (Array.isArray(value)) return readEntries(schema, value, isFile);
  if (!isRecord(value)) return value;
  const fields = Object.entries(hasDottedNames(schema) ? joined(value) : value);
  return Object.fromEntries(
    fields.map(([name, each]) => [name, readValue(schemaOf(schema, name), each, isFile)]),
  );
}

/** Whether the fields are texts with free names, such as `performance.cache-size`. Without quotes, TOML makes tables of such a name. */
function hasDottedNames(schema: object | undefined): boolean {
  return variantsOf(schema).some(({ patternProperties = {} }) =>
    Object.values(patternProperties).some(({ type }) => type === 'string'),
  );
}

/** Returns the fields with their whole names. */
function joined(value: Readonly<Record<string, unknown>>, prefix = ''): Record<string, unknown> {
  const fields = Object.entries(value).flatMap(([name, each]): [string, unknown][] =>
    isRecord(each) && !(each instanceof Date)
      ? Object.entries(joined(each, `${prefix}${name}.`))
      : [[`${prefix}${name}`, asOption(each)]],
  );
  return Object.fromEntries(fields);
}

/** Gluster calls its switches `on` and `off`, and takes a list as one text. */
function asOption(value: unknown): unknown {
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  return isTexts(value) ? value.join(',') : value;
}

function isTexts(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((each) => typeof each === 'string');
}

function takesAnyText(schema: object | undefined): boolean {
  return variantsOf(schema).every(
    (variant) => variant.type === 'string' && variant.pattern === undefined && !('const' in variant),
  );
}

/** Returns the items of `ssd, nvme`, `ssd;nvme`, `["ssd", "nvme"]`, or of a text with one on each line. */
export function readList(text: string): string[] {
  const inner = /^\s*\[(.*)\]\s*$/s.exec(text)?.[1] ?? text;
  // The name before an email address may be in quotes, too.
  const parts = inner.match(/(?:"[^"]*"|'[^']*')(?: *<[^<>]*>)?|[^,;\s][^,;\n]*/g) ?? [];
  const items = parts.map((item) => item.trim().replace(/^(["'])(.*)\1$/, '$2'));
  return items.filter((item) => item !== '');
}

/** The same for values of a kind, some of which may also be separated by spaces. So may fixed words, which have no kind. */
export function readListOf(kind: ValueKindName | undefined, text: string): string[] {
  const gap = kind === undefined ? /\s/ : gapOf(kind);
  const items = readList(text);
  return gap === undefined
    ? items
    : items.flatMap((item) => item.split(gap)).flatMap((item) => item.trim() || []);
}

function readEntries(schema: Schema, entries: readonly unknown[], isFile: boolean): unknown {
  const list = variantsOf(schema).find(({ type }) => type === 'array');
  if (list?.items === undefined) return entries;
  const { items, 'x-kind': kind, 'x-implied': implied = [] } = list;
  const all = entries.flatMap((entry) => {
    const whole = readValue(items, entry, isFile);
    if (typeof entry !== 'string' || !/[,;\s]/.test(entry.trim()) || isOneValue(items, whole)) return [whole];
    const parts = partsOf(items, entry) ?? [];
    return parts.length === 0 ? [whole] : parts.map((part) => readText(items, part));
  });
  const idle = new Set<unknown>(
    implied.filter(([, opposite]) => !all.includes(opposite)).map(([entry]) => entry),
  );
  const read = all.filter((entry) => !idle.has(entry));
  return kind !== undefined && isTexts(entries)
    ? valueOr(read, () => valueKinds[kind].read(entries.join(',')))
    : read;
}

/** Whether an entry with a separator in it is valid as it is: a path, `Doe, Jo <jo@example.org>`, or a URL with a password. */
function isOneValue(schema: Schema, entry: unknown): boolean {
  if (typeof entry !== 'string') return true;
  return variantsOf(schema).some(({ pattern, const: word, writeOnly, maxLength = spareChars }) =>
    pattern === undefined
      ? entry === word || (writeOnly === true && entry.includes('@'))
      : entry.length <= maxLength && new RegExp(pattern, 'u').test(entry),
  );
}

/** Returns the entries in `text`. Null if they are too many, or free texts, which cannot be separated. */
function partsOf(items: Schema | undefined, text: string): string[] | null {
  const item = variantsOf(items).find((variant) => variant['x-kind'] !== undefined || 'const' in variant);
  if (item === undefined) return null;
  const isTooLong = text.split(/[,;\s]+/, inputLimits.width + 1).length > inputLimits.width;
  return isTooLong ? null : readListOf(item['x-kind'], text);
}

function readText(schema: Schema | undefined, text: string): unknown {
  const variants = variantsOf(schema);
  const words = variants.flatMap((variant) => (typeof variant.const === 'string' ? [variant.const] : []));
  const typed = text.trim().toLowerCase();
  const word = words.find((each) => each === text) ?? words.find((each) => each.toLowerCase() === typed);
  if (word !== undefined) return word;
  for (const variant of variants) {
    const { type, items, 'x-kind': kind } = variant;
    if (kind !== undefined) {
      if (text.length > (variant.maxLength ?? spareChars) + spareChars) return text;
      const read = valueOr(text, () => valueKinds[kind].read(text));
      // The error then shows `1y`, and not 31536000.
      return typeof read === 'number' && !isWithinLimits(variant, read) ? text : read;
    }
    if ((type === 'integer' || type === 'number') && /^-?\d+(\.\d+)?$/.test(typed)) return Number(typed);
    if (type === 'boolean' && booleans.has(typed)) return booleans.get(typed);
    const entries = type === 'array' ? partsOf(items, text) : null;
    if (entries !== null) return readEntries(variant, entries, false);
  }
  return text;
}

function isWithinLimits({ type, minimum, exclusiveMinimum, maximum }: Schema, value: number): boolean {
  return (
    (type !== 'integer' || Number.isInteger(value)) &&
    value >= (minimum ?? value) &&
    (exclusiveMinimum === undefined || value > exclusiveMinimum) &&
    value <= (maximum ?? value)
  );
}

const booleans: ReadonlyMap<string, boolean> = new Map([
  ['true', true],
  ['yes', true],
  ['on', true],
  ['false', false],
  ['no', false],
  ['off', false],
]);

function readDate(schema: Schema | undefined, date: Date): unknown {
  const kind = variantsOf(schema).find((variant) => variant['x-kind'] !== undefined)?.['x-kind'];
  if (kind !== 'time' && kind !== 'date') return date;
  return valueOr(date, () => valueKinds[kind].read(date.toISOString()));
}

function valueOr(otherwise: unknown, read: () => unknown): unknown {
  try {
    return read();
  } catch (error) {
    if (error instanceof MortarError) return otherwise;
    throw error;
  }
}
