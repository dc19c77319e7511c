// Where the finding of a failed plan is listed, and when it ends.
import { expect, test } from 'vitest';
import { makeFinding, sortFindings } from '../../../../../coordinator/core/health/make-finding.ts';
import { fillingCluster, policies, recordOf } from '../../../../support/plans/plan-in-flight.ts';
import { activate, createPool } from '../../../../support/plans/simulated-pool.ts';

test.each([
  ['make-brick-directory', false],
  ['fix-layout', true],
])('an automatic expansion that failed at %s stays a finding after space is freed: %s', (kind, stays) => {
  const pool = createPool(fillingCluster);
  pool.interfere = ({ step }) => (step.kind === kind ? 'failed' : undefined);
  const isFound = () => activate(pool, { policies }).findings.some(({ code }) => code === 'plan-failed');
  for (let turn = 0; turn < 1_000 && !isFound(); turn += 1) pool.now += 1_000;
  expect(recordOf(pool).status).toBe('failed');

  for (const disks of Object.values(pool.cluster.servers)) disks.b1 = { freePercent: 60 };
  expect(isFound()).toBe(stays);
});

test('a dead server is listed before a failed plan', () => {
  const findings = [makeFinding('plan-failed', 'vol1', ''), makeFinding('server-dead', 'gluster2', '')];
  expect(sortFindings(findings)).toEqual(findings.toReversed());
});
