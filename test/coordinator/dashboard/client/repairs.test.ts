// What the dashboard offers to repair a finding.
import { expect, test } from 'vitest';
import { makeFinding } from '../../../../coordinator/core/health/make-finding.ts';
import { isCommandOffered, repairsOf } from '../../../../coordinator/dashboard/client/repairs.ts';
import type { FindingCode } from '../../../../shared/model/findings/finding.ts';
import { awkwardValues } from '../../core/health/awkward-remedies.ts';

const values = {
  VOLUME: 'films',
  SERVER: 'gluster1',
  BRICK: 'gluster1:/b1',
  TARGET: 'root@backup1::films',
  PLAN: 'grow-films-20261121t100000z-2',
};

test.each<[FindingCode, string | undefined, string[], boolean]>([
  ['volume-low-on-space', undefined, ['Expand volume …', 'Edit policy'], true],
  ['volume-full', 'cancelled', ['Rebalance …', 'View volume'], true],
  ['volume-full', 'sharded', [], false],
  ['volume-low-on-space', 'without-layout', ['Fix layout …'], true],
  ['no-room-to-grow', undefined, ['Check slots …', 'View disks'], false],
  ['volume-full', 'proposed', ['View plan'], true],
  ['rebalance-failed', undefined, ['Rebalance …', 'Fix layout …'], false],
  ['server-dead', undefined, ['Retire server …'], false],
  ['brick-down', undefined, ['Repair …', 'Replace brick …'], true],
  ['moves-unattended', undefined, ['Edit policy'], false],
  ['replication-broken', 'missing', [], false],
  ['disk-not-answering', undefined, [], false],
])('%s as %s offers %j; in place of its command: %s', (code, as, labels, isOffered) => {
  const finding = makeFinding(code, 'films', '', { ...values, as });
  const { plans, links } = repairsOf(finding);
  expect([...plans, ...links].map(({ label }) => label)).toEqual(labels);
  expect(isCommandOffered(finding)).toBe(isOffered);
});

test('the button for the layout moves no files', () => {
  const { plans } = repairsOf(makeFinding('rebalance-failed', 'films', ''));
  expect(plans[1]?.wanted).toEqual({ goal: 'rebalance', layoutOnly: true });
});

test('the link to a plan has its whole ID', () => {
  const { links } = repairsOf(makeFinding('plan-failed', 'films', '', values));
  expect(links).toEqual([{ label: 'View plan', href: `#/plans/${values.PLAN}` }]);
});

test.each(awkwardValues)('the button for a brick has its real path: %j', (value) => {
  const finding = makeFinding('disk-replaced', 'x', '', { ...values, BRICK: `fd00::1:/${value}` });
  expect(repairsOf(finding).plans[0]).toMatchObject({
    path: '/v1/volumes/films/plans',
    wanted: { goal: 'replace-brick', brick: { host: 'fd00::1', path: `/${value}` } },
  });
});

test('there is no button for a brick that is unknown', () => {
  expect(repairsOf(makeFinding('disk-read-only', 'gluster1:/b1', '')).plans).toEqual([]);
});
