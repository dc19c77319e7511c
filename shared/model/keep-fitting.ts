// Removes invalid parts from a value and keeps the rest, PURE. For data from another version of Mortar, which may contain unknown values.
import type { TSchema } from 'typebox';
import { Value } from 'typebox/value';
import { isRecord } from '../lib/merge-patch.ts';
import type { Schema } from '../lib/schema-shape.ts';

export interface Fitted {
  readonly value: unknown;
  /** The removed parts, each with its place and the reason: `/bricks/3: /state must be equal to constant`. */
  readonly lost: readonly string[];
}

/** The first ones are enough to identify the problem. */
const mostLost = 16;

class Unfit {
  readonly problem: string;
  constructor(problem: string) {
    this.problem = problem;
  }
}

/**
 * Returns the parts of `value` that fit `schema`. `place` is the pointer to `value`. Invalid items are removed from lists, invalid optional
 * fields from objects, and invalid nullable values become null. Throws an Error with the place of the problem if nothing can be kept.
 */
export function keepFitting(schema: TSchema, value: unknown, place = ''): Fitted {
  const lost: string[] = [];
  const kept = keepIn(schema as Schema, value, place, lost);
  if (kept instanceof Unfit) throw new Error(kept.problem);
  return { value: kept, lost: lost.slice(0, mostLost) };
}

function keepIn(shape: Schema, value: unknown, place: string, lost: string[]): unknown {
  if (shape.anyOf !== undefined) return keepInOne(shape, value, place, lost);
  if (shape.type === 'object') return keepInObject(shape, value, place, lost);
  if (shape.type === 'array') return keepInList(shape, value, place, lost);
  return whole(shape, value, place);
}

/** Returns `value` unchanged if it fits. */
function whole(shape: Schema, value: unknown, place: string): unknown {
  if (Value.Check(shape as TSchema, value)) return value;
  const [first] = Value.Errors(shape as TSchema, value);
  return new Unfit(`${place}${first?.instancePath ?? ''} ${first?.message ?? 'does not fit'}`);
}

/**
 * Uses the variant that keeps most of the value. A value that fits none of them is replaced by `x-otherwise`, or by null if that is
 * permitted.
 */
function keepInOne(shape: Schema, value: unknown, place: string, lost: string[]): unknown {
  if (Value.Check(shape as TSchema, value)) return value;
  const { anyOf: shapes = [] } = shape;
  const tries = shapes
    .filter((each) => each.type !== 'null' && isMeant(each, value))
    .map((each) => {
      const without: string[] = [];
      return { kept: keepIn(each, value, place, without), without };
    });
  const good = tries.filter(({ kept }) => !(kept instanceof Unfit));
  const best = good.sort((a, b) => a.without.length - b.without.length)[0];
  if (best !== undefined) {
    lost.push(...best.without);
    return best.kept;
  }
  const why = tries[0]?.kept instanceof Unfit ? tries[0].kept : new Unfit(`${place} is not known here`);
  const instead = shape['x-otherwise'] ?? (shapes.some(({ type }) => type === 'null') ? null : undefined);
  if (instead === undefined) return why;
  lost.push(why.problem);
  return instead;
}

/** Whether the constant fields of `shape` (such as `kind`) match `value`. */
function isMeant({ type, properties = {} }: Schema, value: unknown): boolean {
  if (type !== 'object' || !isRecord(value)) return type !== 'object';
  return Object.entries(properties).every(([key, each]) => !('const' in each) || value[key] === each.const);
}

function keepInObject(shape: Schema, value: unknown, place: string, lost: string[]): unknown {
  const { properties, required = [], additionalProperties: others = true } = shape;
  if (properties === undefined || !isRecord(value)) return whole(shape, value, place);
  const missing = required.find((key) => !Object.hasOwn(value, key));
  if (missing !== undefined) return new Unfit(`${place}/${missing} is missing`);
  const entries: [string, unknown][] = [];
  for (const [key, part] of Object.entries(value)) {
    const known = Object.hasOwn(properties, key) ? properties[key] : undefined;
    const at = `${place}/${key}`;
    const kept =
      known !== undefined
        ? keepIn(known, part, at, lost)
        : others === false
          ? new Unfit(`${at} is not known here`)
          : part;
    if (!(kept instanceof Unfit)) entries.push([key, kept]);
    else if (required.includes(key)) return kept;
    else lost.push(kept.problem);
  }
  return Object.fromEntries(entries);
}

function keepInList(shape: Schema, value: unknown, place: string, lost: string[]): unknown {
  const { items, minItems = 0, maxItems = Number.POSITIVE_INFINITY } = shape;
  if (items === undefined || !Array.isArray(value)) return whole(shape, value, place);
  const kept: unknown[] = [];
  for (const [index, item] of value.slice(0, maxItems).entries()) {
    const one = keepIn(items, item, `${place}/${index}`, lost);
    if (!(one instanceof Unfit)) kept.push(one);
    else if (shape['x-in-place'] === true) return one;
    else lost.push(one.problem);
  }
  if (value.length > maxItems) lost.push(`${place} has ${value.length} entries, more than ${maxItems}`);
  return kept.length < minItems
    ? new Unfit(lost.at(-1) ?? `${place} has fewer than ${minItems} entries`)
    : kept;
}
