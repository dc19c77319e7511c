// The OpenAPI document: version 3.1, every route in it, every schema one that a validator takes.
import type { TSchema } from 'typebox';
import { Compile } from 'typebox/compile';
import { Value } from 'typebox/value';
import { expect, test } from 'vitest';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { serveState } from './served-state.ts';

const routes = [
  'delete /v1/coordinators/{name}',
  'delete /v1/findings/{code}/mute',
  'delete /v1/join-tokens/{id}',
  'delete /v1/maintenance',
  'delete /v1/notifications/{name}',
  'delete /v1/retired-servers/{name}',
  'delete /v1/servers/{name}',
  'delete /v1/shares/{name}',
  'delete /v1/shares/{name}/keys/{key}',
  'delete /v1/tokens/{id}',
  'delete /v1/volumes/{name}/policy',
  'delete /v1/volumes/{name}/scrub',
  'get /livez',
  'get /metrics',
  'get /readyz',
  'get /v1/audit',
  'get /v1/backups',
  'get /v1/bricks',
  'get /v1/caller',
  'get /v1/capacity',
  'get /v1/cluster',
  'get /v1/cluster/declared',
  'get /v1/cluster/diff',
  'get /v1/cluster/export',
  'get /v1/cluster/file',
  'get /v1/configurations',
  'get /v1/coordinators',
  'get /v1/deleted-volumes',
  'get /v1/disks',
  'get /v1/events',
  'get /v1/findings',
  'get /v1/heals',
  'get /v1/health',
  'get /v1/iostat',
  'get /v1/iostat/history',
  'get /v1/join-tokens',
  'get /v1/journal',
  'get /v1/maintenance',
  'get /v1/mesh',
  'get /v1/mounts',
  'get /v1/mutes',
  'get /v1/names',
  'get /v1/nats-config',
  'get /v1/notifications',
  'get /v1/notifications/{name}',
  'get /v1/plans',
  'get /v1/plans/{id}',
  'get /v1/policy-settings',
  'get /v1/repairs',
  'get /v1/risks',
  'get /v1/saved-copies',
  'get /v1/search',
  'get /v1/server-map',
  'get /v1/servers',
  'get /v1/servers/{name}',
  'get /v1/servers/{name}/config',
  'get /v1/servers/{name}/outage',
  'get /v1/shares',
  'get /v1/shares/{name}',
  'get /v1/slots',
  'get /v1/snapshots',
  'get /v1/tokens',
  'get /v1/unconfirmed-servers',
  'get /v1/volumes',
  'get /v1/volumes/{name}',
  'get /v1/volumes/{name}/forecast',
  'get /v1/volumes/{name}/history',
  'get /v1/volumes/{name}/policy',
  'get /v1/volumes/{name}/scrub',
  'get /v1/volumes/{name}/snapshots',
  'get /v1/volumes/{name}/usage',
  'get /v1/zones',
  'patch /v1/cluster',
  'patch /v1/maintenance',
  'patch /v1/shares/{name}',
  'patch /v1/volumes/{name}/policy',
  'patch /v1/volumes/{name}/scrub',
  'post /v1/backups',
  'post /v1/cluster/declared/preview',
  'post /v1/cluster/file',
  'post /v1/confirmed-servers',
  'post /v1/coordinator-tokens',
  'post /v1/coordinators/join',
  'post /v1/deleted-volumes/{name}/plans',
  'post /v1/disks',
  'post /v1/disks/preview',
  'post /v1/findings/{code}/mute',
  'post /v1/findings/{code}/plans',
  'post /v1/join-tokens',
  'post /v1/maintenance',
  'post /v1/move',
  'post /v1/notifications/test',
  'post /v1/plans/{id}/approve',
  'post /v1/plans/{id}/cancel',
  'post /v1/plans/{id}/pause',
  'post /v1/plans/{id}/resume',
  'post /v1/policy-preview',
  'post /v1/saved-copies/plans',
  'post /v1/saved-copies/{id}/plans',
  'post /v1/servers/{name}/plans',
  'post /v1/share-preview',
  'post /v1/shares',
  'post /v1/shares/{name}/keys',
  'post /v1/signing-key',
  'post /v1/tokens',
  'post /v1/volumes',
  'post /v1/volumes/{name}/plans',
  'post /v1/volumes/{name}/scrub',
  'post /v1/volumes/{name}/usage',
  'put /v1/cluster',
  'put /v1/cluster/declared',
  'put /v1/notifications/{name}',
  'put /v1/volumes/{name}/policy',
];

interface Content {
  content?: Record<string, { schema: TSchema; example?: unknown }>;
}
interface Operation {
  operationId: string;
  summary: string;
  parameters?: { name: string; in: string; required?: boolean; description?: string; schema: TSchema }[];
  requestBody?: Content & { required?: boolean };
  responses: Record<string, Content & { $ref?: string }>;
}

let components: { responses: Record<string, Content> };

async function operations(): Promise<Map<string, Operation>> {
  const { api } = await serveState(buildState({ servers: {}, volumes: {} }));
  const response = await api.inject('/openapi.json');
  expect(response.headers['content-type']).toContain('application/json');
  const document = response.json();
  expect(document).toMatchObject({
    openapi: '3.1.0',
    info: { title: 'Mortar', version: expect.any(String) },
  });
  components = document.components;
  return new Map(
    Object.entries<Record<string, Operation>>(document.paths).flatMap(([path, methods]) =>
      Object.entries(methods).map(([method, operation]): [string, Operation] => [
        `${method} ${path}`,
        operation,
      ]),
    ),
  );
}

test('the document is OpenAPI 3.1 and has every route', async () => {
  expect([...(await operations()).keys()].sort()).toEqual(routes);
});

test('each operation has a name of its own, a summary, an answer, and says how it fails', async () => {
  const all = [...(await operations()).values()];
  expect(new Set(all.map(({ operationId }) => operationId)).size).toBe(all.length);
  for (const { operationId, summary, responses } of all) {
    expect(summary, operationId).toMatch(/\w/);
    expect(Object.keys(responses), operationId).toEqual(
      expect.arrayContaining([expect.stringMatching(/^20[01]$/), 'default']),
    );
    for (const { $ref } of Object.values(responses)) {
      if ($ref === undefined) continue;
      const { content = {} } = components.responses[$ref.replace('#/components/responses/', '')] ?? {};
      expect(Object.keys(content), $ref).toEqual(['application/problem+json']);
    }
  }
});

test('each operation has an example that fits its schemas, and says what each parameter is', async () => {
  const howTo =
    'node test/coordinator/api/examples/main.ts makes them, once it has a line for each operation';
  for (const { operationId, parameters = [], requestBody, responses } of (await operations()).values()) {
    for (const { name, description } of parameters) {
      expect(description, `${name} of ${operationId}`).toMatch(/\w/);
    }
    const answers = Object.values(responses).flatMap(({ content = {} }) => Object.values(content));
    const bodies = Object.values(requestBody?.content ?? {});
    const shown = [...answers, ...bodies].filter(({ example }) => example !== undefined);
    expect(shown, `${operationId}: ${howTo}`).toHaveLength(1 + bodies.length);
    for (const { schema, example } of shown) {
      expect(Compile(schema).Errors(example), `${operationId}: ${howTo}`).toEqual([]);
      // Nothing is shown that there is not any more.
      expect(Value.Clean(schema, structuredClone(example)), `${operationId}: ${howTo}`).toEqual(example);
    }
  }
});

test('each parameter of a path is declared, and each schema can be compiled', async () => {
  for (const [name, operation] of await operations()) {
    const inPath = (operation.parameters ?? []).filter((parameter) => parameter.in === 'path');
    expect(
      inPath.map((parameter) => `{${parameter.name}}`),
      name,
    ).toEqual(name.match(/\{\w+\}/g) ?? []);
    for (const schema of schemasOf(operation)) expect(() => Compile(schema), name).not.toThrow();
    // `nullable` is OpenAPI 3.0's; in 3.1 a reader takes no notice of it, and null would be refused.
    expect(JSON.stringify(operation), name).not.toContain('"nullable"');
  }
});

function schemasOf({ parameters = [], requestBody, responses }: Operation): TSchema[] {
  const contents = [requestBody, ...Object.values(responses)].flatMap((part) =>
    Object.values(part?.content ?? {}),
  );
  const schemas = [...parameters, ...contents].map(({ schema }) => schema);
  expect(schemas.every((schema) => typeof schema === 'object')).toBe(true);
  return schemas;
}
