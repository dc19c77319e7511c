// The compiler judges this file: each `@ts-expect-error` fails the check of the types if its line compiles.
import { expectTypeOf, test } from 'vitest';
import type { AnswerOf, ItemOf } from '../../../coordinator/api/contract.ts';
import type { ForecastView } from '../../../coordinator/api/views/forecast-view.ts';
import type { PlanSummary } from '../../../coordinator/api/views/plan-view.ts';
import type { VolumeSummary, VolumeView } from '../../../coordinator/api/views/volume-view.ts';
import type { Client } from '../../../coordinator/cli/client.ts';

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
    client.send('DELETE', '/v1/health'),
    // @ts-expect-error
    client.get('/v1/servers/gluster1'),
  ];
  expectTypeOf(mistakes).toBeFunction();
});
