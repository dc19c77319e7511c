// Completes the OpenAPI document, PURE: adds an example and the possible errors to each operation.
import type { ErrorCode } from '../../shared/lib/errors.ts';
import { Problem, problemTable } from './errors.ts';
import examples from './examples.json' with { type: 'json' };

export interface Schema {
  readonly [key: string]: unknown;
}
export interface Parameter {
  readonly name: string;
  readonly in: string;
  readonly required?: boolean;
  readonly description?: string;
  readonly schema: Schema;
  readonly example?: string;
}
export interface Content {
  readonly content?: Readonly<Record<string, { readonly schema: Schema; readonly example?: unknown }>>;
}
export interface Operation {
  readonly operationId: string;
  readonly summary: string;
  readonly description?: string;
  readonly tags: readonly string[];
  readonly security: readonly { readonly token: readonly string[] }[];
  readonly parameters?: readonly Parameter[];
  readonly requestBody?: Content;
  readonly responses: Readonly<Record<string, Content & { readonly description?: string; $ref?: string }>>;
}
/** Only the parts that Mortar reads. */
export interface OpenApi {
  readonly info: { readonly description: string };
  readonly tags: readonly { readonly name: string }[];
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: { readonly responses: Readonly<Record<string, { readonly description: string }>> };
}

/** A recorded request to a coordinator with its response, written by `test/coordinator/api/examples/main.ts`. */
export interface Example {
  readonly url: string;
  readonly body?: unknown;
  readonly status: number;
  readonly answer: unknown;
}

/** The parts that do not depend on the routes. */
export const documentHead = {
  openapi: '3.1.0',
  info: {
    title: 'Mortar',
    version: '1',
    description:
      'Keeps GlusterFS clusters healthy and expands volumes before they are full. Times are in ms since 1970, ages and durations in ms, sizes in bytes. Unknown values are null. In a group of coordinators, followers forward to the leader. Without one, reads have the header x-mortar-no-leader, and changes fail with no-leader. After result-unknown, a change may have been made.',
    license: { name: 'Apache-2.0', identifier: 'Apache-2.0' },
  },
  tags: [
    'health',
    'servers',
    'slots',
    'bricks',
    'volumes',
    'shares',
    'plans',
    'cluster',
    'journal',
    'access',
  ].map((name) => ({ name })),
  components: { securitySchemes: { token: { type: 'http' as const, scheme: 'bearer' } } },
};

const problem = {
  content: { 'application/problem+json': { schema: { $ref: '#/components/schemas/Problem' } } },
};

/** Adds the missing parts to `document`, which Fastify generates from the routes. */
export function completeDocument(document: object): object {
  const { paths, components } = document as OpenApi;
  return {
    ...document,
    components: {
      ...components,
      schemas: { Problem: shorten(Problem) },
      responses: {
        failure: { description: 'Error: `code` is for programs, `detail` for people', ...problem },
        ...mapValues(problemTable, ({ title }, code) => ({
          description: `\`${code}\`: ${title}`,
          ...problem,
        })),
      },
    },
    paths: mapValues(paths, (methods, path) =>
      mapValues(methods, (operation, method) => completeOperation(path, method, operation)),
    ),
  };
}

function completeOperation(path: string, method: string, operation: Operation): object {
  const example = (examples as Record<string, Example>)[operation.operationId];
  const short = shorten(operation) as Operation;
  const { parameters, requestBody, responses } = short;
  const failures = codesOf(path, method, operation).map((code) => [
    problemTable[code].status,
    { $ref: `#/components/responses/${code}` },
  ]);
  return {
    ...short,
    ...(parameters && { parameters: parameters.map((each) => withValue(each, path, example?.url ?? '')) }),
    ...(requestBody && { requestBody: withExample(requestBody, example?.body) }),
    responses: {
      ...Object.fromEntries(failures),
      ...mapValues(responses, (response, status) =>
        status === String(example?.status) ? withExample(response, example?.answer) : response,
      ),
      default: { $ref: '#/components/responses/failure' },
    },
  };
}

/** Returns the errors that a request of this form can cause, besides internal ones. */
function codesOf(
  path: string,
  method: string,
  { parameters, requestBody, security }: Operation,
): ErrorCode[] {
  const codes: ErrorCode[] = ['rate-limited'];
  if (parameters !== undefined || requestBody !== undefined) codes.push('bad-input');
  if (security.length > 0) codes.push('unauthenticated', 'forbidden');
  if (path.includes('{')) codes.push('not-found');
  if (requestBody !== undefined) codes.push('too-large', 'unsupported');
  if (method !== 'get') codes.push('conflict', 'store-unavailable');
  return codes;
}

function withExample<T extends Content>(part: T, example: unknown): T {
  if (example === undefined || part.content === undefined) return part;
  return { ...part, content: mapValues(part.content, (media) => ({ ...media, example })) };
}

/** Adds the value from `url` as an example, if the URL contains the parameter. */
function withValue(parameter: Parameter, path: string, url: string): Parameter {
  const [asked = '', query] = url.split('?');
  const place = path.split('/').indexOf(`{${parameter.name}}`);
  const example =
    parameter.in === 'path' ? asked.split('/')[place] : new URLSearchParams(query).get(parameter.name);
  return example == null ? parameter : { ...parameter, example };
}

/** Replaces unions of constant strings with a short `enum`. */
function shorten(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(shorten);
  if (typeof value !== 'object' || value === null) return value;
  const { anyOf, ...rest } = value as { anyOf?: readonly Schema[] };
  const words = anyOf?.map((each) => each.const ?? (each.enum as unknown[] | undefined)?.[0]);
  if (words?.every((word) => typeof word === 'string')) return { type: 'string', enum: words, ...rest };
  return mapValues(value as Schema, shorten);
}

function mapValues<T, U>(record: Readonly<Record<string, T>>, change: (value: T, key: string) => U) {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value, key)]));
}
