// Random JSON for a schema: valid values, and values that an attacker or a mistake could send.
import * as fc from 'fast-check';

/** The parts of JSON Schema that the API uses; others are ignored. */
interface Schema {
  readonly type?: string;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly patternProperties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly minItems?: number;
  readonly pattern?: string;
  readonly minimum?: number;
  readonly maximum?: number;
}

const nasty = fc.constantFrom(
  ...[
    '',
    ' ',
    '.',
    '..',
    '../../etc/passwd',
    '/',
    '-o',
    '--force',
    'a\nb',
    'a\u0000b',
    '\u001b[31m',
    '%00',
    '%zz',
  ],
  ...['__proto__', 'constructor', 'null', "'; DROP TABLE plans; --", '💥', 'İ', '\u202e', 'x'.repeat(5_000)],
);
const anything = fc.oneof(nasty, fc.jsonValue({ maxDepth: 2 }));

/** Generates values of which half match `schema`; in the other half any part may be invalid. */
export function arbitraryValue(schema: Schema): fc.Arbitrary<unknown> {
  const wrong: Read = (part) =>
    fc.oneof({ weight: 9, arbitrary: fitting(part, wrong) }, { weight: 1, arbitrary: anything });
  return fc.oneof(right(schema), wrong(schema));
}

/** Generates the parts of a value. */
type Read = (schema: Schema) => fc.Arbitrary<unknown>;
const right: Read = (schema) => fitting(schema, right);

function fitting(schema: Schema, read: Read): fc.Arbitrary<unknown> {
  if (schema.const !== undefined) return fc.constant(schema.const);
  if (schema.enum !== undefined) return fc.constantFrom(...schema.enum);
  if (schema.anyOf !== undefined) return fc.oneof(...schema.anyOf.map(read));
  const { minimum: min = -10, maximum: max = 1e15 } = schema;
  switch (schema.type) {
    case 'object':
      return objectFor(schema, read);
    case 'array':
      return fc.array(read(schema.items ?? {}), { minLength: schema.minItems ?? 0, maxLength: 3 });
    case 'string':
      return stringFor(schema);
    case 'integer':
    case 'number':
      return fc.oneof(
        { weight: 1, arbitrary: fc.constantFrom(min, max, (min + max) / 2) },
        { weight: 9, arbitrary: fc.integer({ min: Math.ceil(min), max: Math.min(max, min + 1_000) }) },
      );
    case 'boolean':
      return fc.boolean();
    case 'null':
      return fc.constant(null);
    default:
      return anything;
  }
}

function objectFor(schema: Schema, read: Read): fc.Arbitrary<unknown> {
  const { properties = {}, required = [], patternProperties = {} } = schema;
  const fields = Object.entries(properties).map(([name, field]) => [name, read(field)] as const);
  const known = fc.record(Object.fromEntries(fields), { requiredKeys: [...required] });
  const [more] = Object.entries(patternProperties);
  if (more === undefined) return known;
  const others = fc.dictionary(stringFor({ pattern: more[0] }), read(more[1]), { maxKeys: 3 });
  return fc.tuple(known, others).map(([one, other]) => ({ ...one, ...other }));
}

/** Names that also exist in the cluster under test, because invented names would never match anything. */
const names = [
  ...['vol1', 'gluster1', 'gluster2', '/bricks/b1', '/bricks/b2', '/dev/vdb', '/mnt/vol1', '10.0.0.1'],
  'grow-vol1-20261121t100000z',
];

function stringFor({ pattern = '' }: Schema): fc.Arbitrary<string> {
  const known = names.filter((name) => new RegExp(pattern).test(name)).map((name) => fc.constant(name));
  // fast-check does not support lookahead, so known values are used for such a pattern.
  if (pattern.includes('(?')) return fc.oneof(...known);
  return fc.oneof(
    pattern === '' ? fc.string({ maxLength: 20 }) : fc.stringMatching(new RegExp(pattern)),
    ...known,
  );
}
