// Lists the fields of a policy from its schema, for the documentation and for explanations of a policy.
import { valueAt } from '../../lib/json-pointer.ts';
import type { Schema } from '../../lib/schema-shape.ts';
import { defaultPolicy, Policy } from './policy.ts';
import { isNone } from './policy-settings.ts';

export interface PolicyField {
  /** In the notation of the command line: `level.freePercent`. */
  readonly key: string;
  /** The default. "none" for null. */
  readonly fallback: string;
  /** The effect, and the reason for the default. */
  readonly description: string;
  /** The valid words. Empty if it is a number or a free text. */
  readonly choices: readonly string[];
}

/** Returns all fields of a policy in the order of the schema. */
export function policyFields(): PolicyField[] {
  return fieldsOf(Policy as Schema, defaultPolicy, '');
}

function fieldsOf(schema: Schema, value: unknown, prefix: string): PolicyField[] {
  const { properties } = schema;
  if (properties === undefined) {
    // The description of a nullable value is in the first branch of its union.
    const inner = schema.description === undefined ? schema.anyOf?.[0] : schema;
    if (inner?.properties !== undefined) return fieldsOf(inner, value, prefix);
    const fallback = value === undefined || isNone(value) ? 'none' : String(value);
    return [{ key: prefix, fallback, description: inner?.description ?? '', choices: choicesOf(schema) }];
  }
  return Object.entries(properties).flatMap(([name, part]) =>
    fieldsOf(part, valueAt(value, [name]), prefix === '' ? name : `${prefix}.${name}`),
  );
}

/** Returns the words of a union, also within another one. */
function choicesOf({ anyOf = [], const: word }: Schema): string[] {
  return typeof word === 'string' ? [word] : anyOf.flatMap(choicesOf);
}
