// What the dashboard offers to repair a finding.
import { describe, expect, test } from 'vitest';
import { repairsOf } from '../../../../coordinator/dashboard/client/repairs.ts';
import type { ListedFinding } from '../../../../shared/model/findings/finding.ts';

const finding = (code: string, subject: string, remedy: string) =>
  ({
    code,
    subject,
    remedy,
    severity: 'critical',
    sentence: '',
    cause: '',
    since: 0,
    mutedUntil: null,
  }) as ListedFinding;

describe('the dashboard offers', () => {
  test.each([
    [
      'volume-low-on-space',
      'films',
      'Check the next step: mortar volumes films.',
      ['Expand volume …', 'Edit policy'],
    ],
    ['volume-full', 'films', 'Run: mortar rebalance films', ['Rebalance …']],
    ['server-dead', 'gluster1', 'Check the power.', ['Retire server …']],
    ['plan-failed', 'films', 'Run: mortar plans grow-films-20261121t100000z', ['View plan']],
    ['disk-not-answering', 'gluster1:/dev/sda', 'Check the kernel log (dmesg).', []],
  ])('for %s of %s the command in its remedy', (code, subject, remedy, labels) => {
    const { plans, links } = repairsOf(finding(code, subject, remedy));
    expect([...plans, ...links].map(({ label }) => label)).toEqual(labels);
  });

  test.each(['', '.', '. Then heal it.'])(
    'the replacement of the brick that the remedy names before "%s"',
    (end) => {
      const remedy = `Replace it. Run: mortar replace-brick films gluster1:/data/disk1.5/films${end}`;
      expect(repairsOf(finding('disk-replaced', 'x', remedy)).plans[0]).toMatchObject({
        path: '/v1/volumes/films/plans',
        wanted: { goal: 'replace-brick', brick: { host: 'gluster1', path: '/data/disk1.5/films' } },
      });
    },
  );
});

test('the button for a brick in quotes has its real path', () => {
  const remedy = "Run: mortar replace-brick films 'gluster1:/anna'\\''s disk'";
  const [plan] = repairsOf(finding('brick-on-root', '', remedy)).plans;
  expect(plan?.wanted.brick).toEqual({ host: 'gluster1', path: "/anna's disk" });
});
