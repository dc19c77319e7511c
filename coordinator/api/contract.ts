// The types of the API's clients, derived from the declarations of the routes. Clients import only types, so they load no schema.
import type { Static, TSchema } from 'typebox';
import type { routes } from './route-table.ts';

type Operation = ReturnType<(typeof routes)[number]>[number];

export type Method = Operation['method'];
export type ChangeMethod = Exclude<Method, 'GET'>;

/** The paths that accept `M`. A query may follow. */
export type PathOf<M extends Method> = WithQuery<Pattern<Extract<Operation, { method: M }>['url']>>;

/** The response of a successful request. Unknown if no route has that path. */
export type AnswerOf<M extends Method, Path extends string> = Path extends `${infer Bare}?${string}`
  ? AnswerOf<M, Bare>
  : OrUnknown<Success<Extract<Operation, { method: M }>, Path>>;

/** The body of a request. An operation without one accepts an empty object or none. */
export type BodyOf<M extends ChangeMethod, Path extends string> = Path extends `${infer Bare}?${string}`
  ? BodyOf<M, Bare>
  : Accepted<Extract<Operation, { method: M }>, Path>;

/** An item of the list at `Path`. */
export type ItemOf<Path extends string> =
  AnswerOf<'GET', Path> extends { readonly items: readonly (infer Item)[] } ? Item : unknown;

/** The paths of the operations that preview a plan. */
export type PlanningPath = '/v1/volumes' | Extract<PathOf<'POST'>, `${string}/plans`>;

/** The name of a share, with the settings under `create`, `change` or `delete`. */
export type ShareRequest = BodyOf<'POST', '/v1/share-preview'>;

type WithQuery<Path extends string> = Path | `${Path}?${string}`;

type OrUnknown<T> = [T] extends [never] ? unknown : T;

/** `/v1/plans/${string}/cancel` for `/v1/plans/:id/cancel`. */
type Pattern<Url extends string> = Url extends `${infer Head}/${infer Rest}`
  ? `${Pattern<Head>}/${Pattern<Rest>}`
  : Url extends `:${string}`
    ? string
    : Url;

/** Compares segment by segment, because `${string}` also matches a slash. */
type Fits<Path extends string, Url extends string> = Url extends `${infer Head}/${infer Rest}`
  ? Path extends `${infer Given}/${infer Further}`
    ? Given extends Pattern<Head>
      ? Fits<Further, Rest>
      : false
    : false
  : Path extends `${string}/${string}`
    ? false
    : Path extends Pattern<Url>
      ? true
      : false;

type Success<Each, Path extends string> = Each extends { url: infer Url extends string; response: infer By }
  ? Fits<Path, Url> extends true
    ? ValueOf<By[keyof By & (200 | 201)]>
    : never
  : never;

type ValueOf<Schema> = Schema extends TSchema ? Static<Schema> : unknown;

type Accepted<Each, Path extends string> = Each extends { url: infer Url extends string; body: infer Schema }
  ? Fits<Path, Url> extends true
    ? unknown extends Schema
      ? Empty | undefined
      : Closed<Unchecked<ValueOf<NonNullable<Schema>>>>
    : never
  : never;

type Empty = Readonly<Record<string, never>>;

/** The type of an object without fields would accept any. */
type Closed<T> = [keyof T] extends [never] ? Empty : T;

/** `T` as a client has it: names are plain strings, a size may be a text such as `2GiB`, and JSON leaves out undefined fields. */
type Unchecked<T> = T extends string
  ? T extends object
    ? string
    : T
  : T extends readonly (infer Item)[]
    ? readonly Unchecked<Item>[]
    : T extends object
      ? {
          readonly [K in keyof T]:
            | Unchecked<T[K]>
            | (undefined extends T[K] ? undefined : never)
            | (K extends `${string}Bytes` ? string : never);
        }
      : T;
