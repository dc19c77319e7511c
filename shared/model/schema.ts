// The building blocks of schemas. An unknown value is always null, never a missing field, an empty list or 0.
import { type Static, type TObjectOptions, type TProperties, type TSchema, Type } from 'typebox';

/**
 * The value that `keepFitting` uses for one that it does not know, where null or a missing field would mean that all is well.
 */
export function otherwise<const Value>(value: Value) {
  return { 'x-otherwise': value };
}

/** A problem that only a newer version of Mortar can describe. */
export const unknownProblem = 'a problem that this version of Mortar cannot describe';

/** Returns a schema for one of `words`, with exactly these as its type. */
export function OneOf<const Words extends readonly string[]>(
  words: Words,
  options: { description?: string; 'x-otherwise'?: Words[number]; 'x-listed-in'?: string } = {},
) {
  return Type.Unsafe<Words[number]>(
    Type.Union(
      words.map((word) => Type.Literal(word)),
      options,
    ),
  );
}

/** Returns a schema for an object that refuses unknown fields, because a misspelt field would have no effect. */
export function Strict<T extends TProperties>(properties: T, options: TObjectOptions = {}) {
  return Type.Object(properties, { additionalProperties: false, ...options });
}

/** Returns `schema` with another description. In a configuration, errors show it as what is allowed. */
export function Described<T extends TSchema>(schema: T, description: string) {
  return Type.Unsafe<Static<T>>({ ...schema, description } as TSchema);
}

/** Returns a schema for a value that is null if it is unknown or does not apply. */
export function Nullable<T extends TSchema>(schema: T, options: { 'x-otherwise'?: Static<T> } = {}) {
  return Type.Union([schema, Type.Null()], options);
}

type Partly<T> = T extends readonly unknown[]
  ? T
  : T extends object
    ? { readonly [K in keyof T]?: Partly<T[K]> }
    : T;

/** Returns the schema with all fields optional, at any depth. Unknown fields are still refused. */
export function Partially<T extends TSchema>(schema: T) {
  return Type.Unsafe<Partly<Static<T>>>(withoutRequired(schema) as TSchema);
}

function withoutRequired(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutRequired);
  if (typeof value !== 'object' || value === null) return value;
  const kept = Object.entries(value).filter(([key]) => key !== 'required');
  return Object.fromEntries(kept.map(([key, inner]) => [key, withoutRequired(inner)]));
}

/** For lists in which null means none, as it does for other settings. */
export const emptyIfNull = { 'x-null-is-empty': true } as const;

/** For lists whose positions have a meaning. `keepFitting` keeps them only as a whole. */
export const inPlace = { 'x-in-place': true } as const;
