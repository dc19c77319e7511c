// Ended plans that are stored, but too old to be kept in memory.
import { beforeEach, expect, test } from 'vitest';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { planId, samplePlan } from '../store/samples.ts';
import { type ServedState, serveState } from './served-state.ts';

const record = samplePlan(1, 'done');
const { id, hash } = record.plan;
let served: ServedState;
beforeEach(async () => {
  served = await serveState(buildState({ servers: {}, volumes: {} }));
  served.store.save({ plans: [record] });
});

test('an old plan is read from the store', async () => {
  expect((await served.api.inject(`/v1/plans/${id}`)).json()).toMatchObject({ id, status: 'done' });
  expect((await served.api.inject(`/v1/plans/${planId(2)}`)).statusCode).toBe(404);
});

test.each(['approve', 'cancel', 'pause', 'resume'])('%s is refused with its status', async (verb) => {
  const payload = verb === 'approve' ? { hash } : {};
  const response = await served.api.inject({ method: 'POST', url: `/v1/plans/${id}/${verb}`, payload });
  expect(response.json()).toMatchObject({ status: 409, detail: `${id} has already ended (done)` });
});

test('the journal accepts its id after its entries are pruned', async () => {
  const headers = { prefer: 'handling=strict' };
  expect((await served.api.inject({ url: `/v1/journal?plan=${id}`, headers })).statusCode).toBe(200);
});
