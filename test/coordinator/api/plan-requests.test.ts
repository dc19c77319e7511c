// What may be asked of a volume beside growth, over HTTP: previewed, proposed, approved, ordered.
import { describe, expect, test } from 'vitest';
import type { ServerName } from '../../../shared/model/names.ts';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { providedDisk } from '../../support/clusters/disk-supply.ts';
import { healthy } from '../../support/plans/replacement-cases.ts';
import { type ServedState, serveState } from './served-state.ts';

const post = (api: ServedState['api'], url: string, payload: object) =>
  api.inject({ method: 'POST', url, payload });

test('a growth that the policy had proposed is a person’s request once an operator asks for it', async () => {
  const servers = alikeServers(3, { b1: { freePercent: 12 }, b2: {} });
  const bricks = [1, 2, 3].map((n) => `gluster${n}:b1/vol1-1`);
  const served = await serveState(
    buildState(
      { servers, volumes: { vol1: { kind: 'replicate', members: 3, bricks } } },
      { policies: { vol1: {} } },
    ),
  );
  await served.settle();
  const stored = () => [...served.store.load().plans.values()];
  expect(stored()).toMatchObject([{ status: 'proposed', askedBy: null }]);
  const answer = await post(served.api, '/v1/volumes/vol1/plans', { goal: 'grow', propose: true });
  expect(answer.json().proposed.id).toBe(stored()[0]?.plan.id);
  expect(stored()).toHaveLength(1);
  expect(stored()[0]?.askedBy).toMatch(/./);
});

test('a requested plan is the previewed one, which is computed once', async () => {
  const { coordination } = (await serveState(buildState(healthy))).apiOptions;
  const preview = coordination.preview({ kind: 'retire', server: 'gluster4' as ServerName });
  const answer = coordination.propose(preview, 'ann');
  expect(preview.plan).not.toBeNull();
  expect(answer.kind === 'accepted' && answer.record.plan).toBe(preview.plan);
});

describe('a brick that is to be elsewhere', () => {
  const moving = buildState(healthy);
  const request = { goal: 'replace-brick', brick: { host: 'gluster1', path: '/bricks/b1/vol1-1' } };

  test('is previewed, proposed once for all, approved by its hash, and ordered', async () => {
    const served = await serveState(moving);
    const [{ host, path }] = (await served.api.inject('/v1/bricks')).json().items;
    const body = { ...request, brick: { host, path }, propose: true };
    const first = await post(served.api, '/v1/volumes/vol1/plans', body);
    expect(first.statusCode).toBe(201);
    const { proposed } = first.json();
    expect(proposed).toMatchObject({ goal: 'replace-brick', purpose: `replace ${host}:${path} of vol1` });
    const again = (await post(served.api, '/v1/volumes/vol1/plans', body)).json();
    expect(again.proposed.id).toBe(proposed.id);
    const { hash, id } = proposed;
    const obstacle = async () => (await served.api.inject(`/v1/plans/${id}`)).json().obstacle;
    expect(await obstacle()).toBe(null);
    const freeze = (payload: object) => served.api.inject({ method: 'PATCH', url: '/v1/cluster', payload });
    await freeze({ isFrozen: true, freezeReason: 'new disks' });
    expect(await obstacle()).toBe('the cluster is frozen: new disks');
    await freeze({ isFrozen: false });
    expect((await post(served.api, `/v1/plans/${id}/approve`, { hash })).json()).toMatchObject({
      status: 'running',
    });
    await served.settle();
    expect(served.orders.map(({ step }) => step.kind)).toEqual(['make-brick-directory']);
    const volume = (await served.api.inject('/v1/volumes/vol1')).json();
    expect(volume.decision).toMatchObject({ kind: 'changing', plan: id });
  });

  test('that there is not, is not found', async () => {
    const { api } = await serveState(moving);
    const body = { ...request, brick: { host: 'gluster9', path: '/x' } };
    const answer = await post(api, '/v1/volumes/vol1/plans', body);
    expect(answer.json()).toMatchObject({
      status: 404,
      detail: expect.stringMatching(/vol1 has no brick gluster9:/),
    });
  });
});

test.each([
  [{ goal: 'remove-disk' }, 400, 'the goal remove-disk requires mount'],
  [
    { goal: 'remove-disk', mount: '/bricks/mortar-1', sizeBytes: 1 },
    400,
    'remove-disk does not accept sizeBytes',
  ],
  [
    { goal: 'enlarge-disk', mount: '/bricks/mortar-1' },
    400,
    'the goal enlarge-disk requires mount and sizeBytes',
  ],
  [
    { goal: 'remove-disk', mount: '/bricks/b1' },
    404,
    'Mortar has not created a disk for gluster1:/bricks/b1',
  ],
  [{ goal: 'remove-disk', mount: '/bricks/mortar-1' }, 200, 'no disk provider is configured'],
])('a created disk: %j is answered with %i', async (body, status, sentence) => {
  const rest = { providedDisks: new Map([providedDisk('gluster1', 1)]) };
  const { api } = await serveState(buildState(healthy, { rest }));
  const answer = await post(api, '/v1/servers/gluster1/plans', body);
  expect(answer.statusCode).toBe(status);
  expect(answer.body).toContain(sentence);
});
