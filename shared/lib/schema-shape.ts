// Finds the part of a schema for a value, and describes the allowed values in words, PURE.
import { formatBytes } from './bytes.ts';
import { formatDuration } from './duration.ts';
import { dayMs, hourMs } from './time.ts';
import { sizeKinds, type ValueKindName, valueKinds } from './value-kinds.ts';

/** The parts of a JSON schema that are used here. TypeBox schemas have this form. */
export interface Schema {
  readonly type?: string;
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly patternProperties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: boolean | Schema;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
  readonly const?: unknown;
  readonly minimum?: number;
  readonly exclusiveMinimum?: number;
  readonly maximum?: number;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly required?: readonly string[];
  readonly pattern?: string;
  /** The value may be a secret, and must not be in messages. */
  readonly writeOnly?: boolean;
  readonly 'x-kind'?: ValueKindName;
  /** A text that may also be a number in any notation, such as a size. */
  readonly 'x-amount'?: boolean;
  readonly 'x-null-is-empty'?: boolean;
  /** Entries that people write in this list, but that change nothing. Each is left out, unless its opposite is there. */
  readonly 'x-implied'?: readonly (readonly [entry: string, opposite?: string])[];
  readonly 'x-in-place'?: boolean;
  readonly 'x-otherwise'?: unknown;
  /** Where all allowed words are listed, if they are too many for a message. */
  readonly 'x-listed-in'?: string;
}

export function schemaAt(schema: object | undefined, path: readonly string[]): Schema | undefined {
  return path.reduce<Schema | undefined>(schemaOf, schema);
}

/** Returns the schema of the field or element `name`. */
export function schemaOf(schema: Schema | undefined, name: string): Schema | undefined {
  for (const variant of variantsOf(schema)) {
    if (variant.properties !== undefined && Object.hasOwn(variant.properties, name))
      return variant.properties[name];
    if (variant.items && /^\d+$/.test(name)) return variant.items;
    for (const [pattern, child] of Object.entries(variant.patternProperties ?? {})) {
      if (new RegExp(pattern).test(name)) return child;
    }
    if (typeof variant.additionalProperties === 'object') return variant.additionalProperties;
  }
  return undefined;
}

/** Returns the schemas of a union, or the schema itself. */
export function variantsOf(schema: Schema | undefined): readonly Schema[] {
  const parts = schema?.anyOf ?? schema?.allOf;
  if (parts !== undefined) return parts.flatMap(variantsOf);
  return schema === undefined ? [] : [schema];
}

/** Whether the value is a size in bytes. */
export function isSize(schema: Schema | undefined): boolean {
  return variantsOf(schema).some((variant) => sizeKinds.has(variant['x-kind']));
}

/**
 * Returns the allowed values, to complete "KEY must be …". In a configuration the `description` of a setting says it; elsewhere a
 * description is documentation.
 */
export function describeAllowed(schema: Schema | undefined, isConfiguration: boolean): string {
  if (!schema) return 'something else';
  if (isConfiguration && schema.description) return schema.description;
  const inner = (other: Schema | undefined): string => describeAllowed(other, isConfiguration);
  const { 'x-kind': kind } = schema;
  if (kind !== undefined) return `${valueKinds[kind].allowed}${limitsOf(kind, schema)}`;
  if (schema.allOf) return inner(schema.allOf[0]);
  if (schema.anyOf) {
    // Null is written as "none" or left out.
    const words = [...new Set(schema.anyOf.filter(({ type }) => type !== 'null').map(inner))];
    return [words.slice(0, -1).join(', '), ...words.slice(-1)].filter((part) => part !== '').join(' or ');
  }
  if ('const' in schema) return JSON.stringify(schema.const);
  switch (schema.type) {
    case 'integer':
      return `a whole number${rangeOf(schema)}`;
    case 'number':
      return `a number${rangeOf(schema)}`;
    case 'string':
      // Other descriptions are sentences about the meaning.
      if ('pattern' in schema && /^[a-z]/.test(schema.description ?? '')) return String(schema.description);
      return schema.minLength ? 'a string that is not empty' : 'a string';
    case 'boolean':
      return 'true or false';
    case 'array':
      return `a list${schema.minItems ? ` of at least ${schema.minItems}` : ''}, each ${inner(schema.items)}`;
    case 'object':
      return isConfiguration ? 'a table' : 'an object';
    default:
      return 'something else';
  }
}

/** Returns the limits of a number with a unit. */
function limitsOf(kind: ValueKindName, schema: Schema): string {
  const { minimum = 0, maximum } = schema;
  if (kind === 'percent') return rangeOf(schema);
  if (maximum === undefined) return '';
  if (sizeKinds.has(kind)) return `, at most ${formatBytes(maximum)}`;
  const unitMs = { milliseconds: 1, seconds: 1000, hours: hourMs, days: dayMs }[kind as string];
  if (unitMs === undefined) return '';
  const least = minimum > 1 ? `, at least ${formatDuration(minimum * unitMs)}` : '';
  return `${least}, at most ${formatDuration(maximum * unitMs)}`;
}

function rangeOf({ minimum, exclusiveMinimum, maximum }: Schema): string {
  if (exclusiveMinimum !== undefined)
    return ` above ${exclusiveMinimum}${maximum === undefined ? '' : ` and up to ${maximum}`}`;
  if (minimum !== undefined && maximum !== undefined) return ` from ${minimum} to ${maximum}`;
  if (minimum !== undefined) return `, ${minimum} or more`;
  return maximum === undefined ? '' : `, ${maximum} or less`;
}

/** Whether a value is a text or a list of texts, and no amount. */
export function takesOnlyTexts(schema: Schema): boolean {
  return variantsOf(schema).every(({ type, items, 'x-amount': isAmount }) =>
    items === undefined ? type === 'null' || (type === 'string' && !isAmount) : takesOnlyTexts(items),
  );
}
