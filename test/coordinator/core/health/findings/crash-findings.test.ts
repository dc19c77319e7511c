// A server can be back from a power cut before it is seen as offline. Health must not be OK until it has told of its crashes.
import { expect, test } from 'vitest';
import { reconcile } from '../../../../../coordinator/core/reconcile.ts';
import { createHeardState } from '../../../../../coordinator/loop/heard-state.ts';
import type { ServerName } from '../../../../../shared/model/names.ts';
import { buildState, morning } from '../../../../support/clusters/cluster-builder.ts';
import { clusterWith } from '../../../../support/reports/scrub-results.ts';

test.each([
  ['a new boot', 'second', ['server-off-bus']],
  ['a restart of the agent alone', 'first', []],
])('%s, until the bricks are reported', (_, boot, codes) => {
  const state = buildState(clusterWith());
  const name = 'gluster1' as ServerName;
  const { report, beat } = state.servers.get(name)!;
  const { heard, takeReport, takeBeat } = createHeardState({ reports: [], loads: new Map() });
  const problems = () => {
    const servers = new Map([...state.servers, ...heard.servers]);
    const { findings } = reconcile({ ...state, servers }, morning);
    return findings.filter(({ code }) => code.startsWith('server-')).map(({ code }) => code);
  };
  const bricks = {
    kind: 'failed',
    failedAt: morning,
    code: 'internal',
    message: 'not yet',
    lastSeenAt: null,
  } as const;
  const early = { ...report, run: 'next', boot, sections: { ...report.sections, bricks } };

  takeReport({ ...report, boot: 'first' }, morning);
  takeReport({ ...early, sequence: 1 }, morning);
  expect(problems()).toEqual(codes);
  takeBeat({ ...beat!, run: 'next', sequence: 2 }, morning);
  takeReport({ ...early, sequence: 3 }, morning);
  expect(problems()).toEqual(codes);
  takeReport({ ...early, sequence: 4, sections: report.sections }, morning);
  expect(problems()).toEqual([]);
});
