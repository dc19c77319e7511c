// What a synthetic pool reports is what agents could report: it fits the schemas of the bus, and the core sees nothing wrong.
import { Value } from 'typebox/value';
import { expect, test } from 'vitest';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { placeDescribed } from '../../../../coordinator/core/what-if/place-described.ts';
import { createPool } from '../../../../coordinator/core/what-if/synthetic-pool.ts';
import { stateOf } from '../../../../coordinator/core/what-if/synthetic-state.ts';
import { Beat, Report } from '../../../../shared/model/report/report.ts';
import { cluster, monday, servers, volume } from './describe.ts';

const described = cluster({
  servers: servers(4, [10, 10], ['a/r1', 'b']),
  volumes: [volume('films', { used: { percent: 33 } }), volume('homes', { kind: 'arbiter' })],
});

test('every report and every beat fits its schema', () => {
  const pool = createPool(described);
  placeDescribed(pool, pool.described.volumes, monday);
  for (const { report, beat } of stateOf(pool, monday).servers.values()) {
    expect([...Value.Errors(Report, report), ...Value.Errors(Beat, beat)]).toEqual([]);
  }
});

test('the core finds nothing wrong and nothing to do', () => {
  const pool = createPool(described);
  placeDescribed(pool, pool.described.volumes, monday);
  const { findings, decisions, plans } = reconcile(stateOf(pool, monday), monday);
  expect([findings, plans]).toEqual([[], []]);
  expect(decisions.map(({ kind }) => kind)).toEqual(['nothing-to-do', 'nothing-to-do']);
});
