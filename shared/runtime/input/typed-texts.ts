// YAML needs no quotes, so only the schema knows whether `0755` is a number or a text, PURE.
import { valueAt } from '../../lib/json-pointer.ts';
import { isRecord } from '../../lib/merge-patch.ts';
import { type Schema, schemaAt, schemaOf, takesOnlyTexts } from '../../lib/schema-shape.ts';
import { Policy } from '../../model/policy/policy.ts';
import type { ParsedFile } from '../config-file.ts';

/** Returns `file` with what was typed wherever `schema` expects a text. */
export function withTypedTexts(file: ParsedFile, schema: object): ParsedFile {
  return file.typed === undefined ? file : { ...file, value: choose(schema, file.value, file.typed) };
}

function choose(schema: Schema | undefined, value: unknown, typed: unknown): unknown {
  if (schema === undefined) return value;
  // With all below it: an option may be written as a list, or with a table for each part of its name.
  if (takesOnlyTexts(schema)) return typed ?? value;
  const chooseAt = (name: string, inner: unknown): unknown =>
    choose(schemaBelow(schema, name), inner, valueAt(typed, [name]));
  if (Array.isArray(value)) return value.map((entry, index) => chooseAt(String(index), entry));
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, chooseAt(name, inner)]));
}

function schemaBelow(schema: Schema, name: string): Schema | undefined {
  // The schemas of files leave this table open, because its keys may have dots.
  if (name === 'policy') return Policy as Schema;
  return schemaOf(schema, name) ?? schemaAt(schema, name.split('.'));
}
