// The compiler judges this file: each `@ts-expect-error` fails the check of the types if its line compiles.
import { expectTypeOf, test } from 'vitest';
import type { AnswerOf, ItemOf } from '../../../coordinator/api/contract.ts';
import type { ForecastView } from '../../../coordinator/api/views/forecast-view.ts';
import type { PlanSummary } from '../../../coordinator/api/views/plan-view.ts';
import type { VolumeSummary, VolumeView } from '../../../coordinator/api/views/volume-view.ts';
import type { Client } from '../../../coordinator/cli/client.ts';
import type { showPreview } from '../../../coordinator/cli/commands/preview.ts';
import type { MortarCommand } from '../../../coordinator/cli/mortar-command.ts';
import type { change } from '../../../coordinator/dashboard/client/client.ts';
import type { PlanChoice } from '../../../coordinator/dashboard/client/repairs.ts';

test('a path gives the type of its response', () => {
  expectTypeOf<AnswerOf<'GET', `/v1/volumes/${string}`>>().toEqualTypeOf<VolumeView>();
  expectTypeOf<AnswerOf<'GET', `/v1/volumes/${string}/forecast?days=1`>>().toEqualTypeOf<ForecastView>();
  expectTypeOf<AnswerOf<'POST', `/v1/plans/${string}/pause`>>().toEqualTypeOf<PlanSummary>();
  expectTypeOf<AnswerOf<'GET', '/v1/volumes/films/nothing'>>().toBeUnknown();
  expectTypeOf<ItemOf<'/v1/volumes'>>().toEqualTypeOf<VolumeSummary>();
});

test('a wrong path, method or type does not compile', () => {
  const mistakes = (client: Client): Promise<VolumeView>[] => [
    // @ts-expect-error
    client.get('/v1/volume'),
    // @ts-expect-error
    client.send('DELETE', '/v1/health', {}),
    // @ts-expect-error
    client.get('/v1/servers/gluster1'),
  ];
  expectTypeOf(mistakes).toBeFunction();
});

test('a wrong body does not compile', () => {
  const requests = (client: Client, page: typeof change) => [
    client.send('POST', '/v1/tokens', { name: 'ada', role: 'admin', lifeSeconds: 60 }),
    // @ts-expect-error
    client.send('POST', '/v1/tokens', { name: 'ada', role: 'root', lifeSeconds: 60 }),
    // @ts-expect-error
    client.send('POST', '/v1/tokens', { name: 'ada', role: 'admin' }),
    // @ts-expect-error
    client.send('POST', '/v1/tokens', undefined),
    // @ts-expect-error
    client.send('POST', '/v1/backups', { name: 'ada' }),
    page('POST', '/v1/maintenance', { servers: ['gluster1'], reason: undefined }),
    // @ts-expect-error
    page('POST', '/v1/maintenance', { servers: ['gluster1'], raeson: 'kernel' }),
    // @ts-expect-error
    page('POST', '/v1/maintenance', { servers: [1] }),
  ];
  expectTypeOf(requests).toBeFunction();
});

test('a goal of a server does not compile for a volume', () => {
  const path = '/v1/volumes/films/plans';
  const plans = (show: typeof showPreview, command: MortarCommand) => [
    show(command, path, { goal: 'grow' }),
    // @ts-expect-error
    show(command, path, { goal: 'retire' }),
    { label: '', path, wanted: { goal: 'grow' } } satisfies PlanChoice,
    // @ts-expect-error
    { label: '', path, wanted: { goal: 'retire' } } satisfies PlanChoice,
  ];
  expectTypeOf(plans).toBeFunction();
});
