// Whatever is sent to whatever the OpenAPI document names gets an answer that the document describes, and is survived: random
// requests of an admin, one after the other, with the coordinator drawing its conclusions in between.
import * as fc from 'fast-check';
import type { TSchema } from 'typebox';
import { Compile, type Validator } from 'typebox/compile';
import { beforeAll, expect, test } from 'vitest';
import { Problem } from '../../../coordinator/api/errors.ts';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { arbitraryValue } from '../../support/random/arbitrary-value.ts';
import { randomCases } from '../../support/random/random-cases.ts';
import { serveState } from './served-state.ts';

const state = buildState(
  {
    servers: alikeServers(3, { b1: { freePercent: 10 }, b2: {} }),
    volumes: {
      vol1: {
        kind: 'replicate',
        members: 3,
        bricks: ['gluster1:b1/vol1', 'gluster2:b1/vol1', 'gluster3:b1/vol1'],
      },
    },
  },
  { policies: { vol1: { mode: 'plan' } } },
);

interface Parameter {
  name: string;
  in: 'path' | 'query';
  required?: boolean;
  schema: object;
}
interface Operation {
  parameters?: Parameter[];
  requestBody?: { content: Record<string, { schema: object }> };
  responses: Record<string, { content?: Record<string, { schema: TSchema }> }>;
}
interface Request {
  operation: string;
  method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  url: string;
  payload: string | undefined;
}

const operations = new Map<string, Operation>();
const validators = new Map<string, Validator>();
let requests: fc.Arbitrary<Request[]>;

beforeAll(async () => {
  const { api } = await serveState(state);
  await api.ready();
  for (const [path, methods] of Object.entries(api.swagger().paths ?? {})) {
    for (const [method, operation] of Object.entries(methods ?? {})) {
      operations.set(`${method.toUpperCase()} ${path}`, operation as Operation);
    }
  }
  const each = [...operations]
    .filter(([, operation]) => answersInJson(operation))
    .map(([name, operation]) => requestOf(name, operation));
  requests = fc.array(fc.oneof(...each), { minLength: 20, maxLength: 20, size: 'max' });
});

test('every request is answered as the document says, and never with a mistake of Mortar', () =>
  fc.assert(
    fc.property(requests, async (sequence) => {
      const { api, settle } = await serveState(state);
      for (const { operation, payload, ...request } of sequence) {
        const answer = await api.inject({
          ...request,
          ...(payload === undefined ? {} : { payload }),
          headers: { 'content-type': 'application/json' },
        });
        const isAskedFor = operation === 'GET /v1/health' && answer.statusCode === 503;
        if (!isAskedFor) expect(answer.statusCode, answer.body).toBeLessThan(500);
        expect(validatorOf(operation, answer).Errors(answer.json())).toEqual([]);
        if (request.method !== 'GET' && answer.statusCode < 300) await settle();
      }
    }),
    { numRuns: randomCases(50) },
  ));

/** Others answer with a text, or with events that do not end. */
function answersInJson({ responses }: Operation): boolean {
  const kinds = Object.values(responses).flatMap(({ content = {} }) => Object.keys(content));
  return kinds.every((kind) => kind.endsWith('json'));
}

function requestOf(name: string, { parameters = [], requestBody }: Operation): fc.Arbitrary<Request> {
  const [method, path] = name.split(' ') as [Request['method'], string];
  const body = requestBody?.content['application/json']?.schema;
  const texts = parameters.map(({ schema }) => arbitraryValue(schema).map(asText));
  return fc
    .record({
      values: fc.tuple(...texts),
      isAsked: fc.array(fc.boolean(), { minLength: parameters.length, maxLength: parameters.length }),
      body: body === undefined ? fc.constant(undefined) : arbitraryValue(body),
    })
    .map(({ values, isAsked, body }) => {
      const value = (parameter: Parameter) => values[parameters.indexOf(parameter)] ?? '';
      const query = parameters.filter((each, index) => each.in === 'query' && isAsked[index] === true);
      const url = parameters
        .filter((each) => each.in === 'path')
        .reduce((text, each) => text.replace(`{${each.name}}`, () => value(each)), path);
      const asked = query.map((each) => `${each.name}=${value(each)}`).join('&');
      const payload = body === undefined ? undefined : JSON.stringify(body);
      return { operation: name, method, url: asked === '' ? url : `${url}?${asked}`, payload };
    });
}

/** As it stands in a URL; what is percent-encoded already stays so, right or wrong. */
function asText(value: unknown): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return /^%\w\w$/.test(text) ? text : encodeURIComponent(text.toWellFormed());
}

/** For the answer to `operation` with its status, or for a problem. */
function validatorOf(operation: string, { statusCode }: { statusCode: number }): Validator {
  const { responses } = operations.get(operation) as Operation;
  const described = responses[statusCode] === undefined ? 'default' : String(statusCode);
  const key = `${operation} ${described}`;
  const known = validators.get(key);
  if (known !== undefined) return known;
  const [content] = Object.values(responses[described]?.content ?? {});
  const validator = Compile(content?.schema ?? Problem);
  validators.set(key, validator);
  return validator;
}
