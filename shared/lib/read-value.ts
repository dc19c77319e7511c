// Converts a value from a file, an option or a request to the form that its schema requires, PURE: `15%` to 15, `GLUSTER1` to `gluster1`,
// `6:00` to `06:00`. Values that cannot be read stay as they are, and are refused by the schema.
import { MortarError } from './errors.ts';
import { isRecord } from './merge-patch.ts';
import { isSize, type Schema, schemaOf, variantsOf } from './schema-shape.ts';
import { valueKinds } from './value-kinds.ts';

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
  if (Array.isArray(value)) {
    const items = schemaOf(schema, '0');
    const read = items === undefined ? value : value.map((each) => readValue(items, each, isFile));
    const kind = variantsOf(schema).find(({ type }) => type === 'array')?.['x-kind'];
    return kind === undefined ? read : valueOr(read, () => valueKinds[kind].read(value.join(',')));
  }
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

/** Returns the fields with their whole names. Gluster calls its switches `on` and `off`. */
function joined(value: Readonly<Record<string, unknown>>, prefix = ''): Record<string, unknown> {
  const fields = Object.entries(value).flatMap(([name, each]): [string, unknown][] =>
    isRecord(each) && !(each instanceof Date)
      ? Object.entries(joined(each, `${prefix}${name}.`))
      : [[`${prefix}${name}`, typeof each === 'boolean' ? (each ? 'on' : 'off') : each]],
  );
  return Object.fromEntries(fields);
}

function takesAnyText(schema: object | undefined): boolean {
  return variantsOf(schema).every(
    (variant) => variant.type === 'string' && variant.pattern === undefined && !('const' in variant),
  );
}

/** Returns the items of `ssd, nvme`, `ssd;nvme` or `["ssd", "nvme"]`. */
export function readList(text: string): string[] {
  const inner = /^\s*\[(.*)\]\s*$/s.exec(text)?.[1] ?? text;
  const parts = inner.match(/\s*(?:"[^"]*"|'[^']*'|[^,;]+)/g) ?? [];
  const items = parts.map((item) => item.trim().replace(/^(["'])(.*)\1$/, '$2'));
  return items.filter((item) => item !== '');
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
      const read = valueOr(text, () => valueKinds[kind].read(text));
      // The error then shows `1y`, and not 31536000.
      return typeof read === 'number' && !isWithinLimits(variant, read) ? text : read;
    }
    if ((type === 'integer' || type === 'number') && /^-?\d+(\.\d+)?$/.test(typed)) return Number(typed);
    if (type === 'boolean' && booleans.has(typed)) return booleans.get(typed);
    // Only words without commas can be separated at them.
    if (type === 'array' && variantsOf(items).some((item) => item['x-kind'] !== undefined || 'const' in item))
      return readList(text).map((item) => readText(items, item));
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
