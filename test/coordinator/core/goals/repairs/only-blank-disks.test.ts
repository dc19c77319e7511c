// The check of a disk replacement alone. At an approval, the new draft would refuse such a disk too, and hide a fault of the check.
import { describe, expect, test } from 'vitest';
import { checkDiskReplacement } from '../../../../../coordinator/core/goals/repairs/check-disk-replacement.ts';
import type { PlanFor } from '../../../../../coordinator/core/plans/goal-rule.ts';
import { policiesOf } from '../../../../../coordinator/core/plans/policy-of.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { SeenDisk, SlotDisk } from '../../../../../shared/model/report/disk.ts';
import type { Report } from '../../../../../shared/model/report/report.ts';
import { buildState, morning, onServer, seenValue } from '../../../../support/clusters/cluster-builder.ts';
import { slotDiskOf } from '../../../../support/clusters/disk-spec.ts';
import {
  lostSubject,
  newDevice,
  reportingLost,
  withLostDisk,
} from '../../../../support/clusters/lost-disks.ts';
import { previewRepair } from '../../../../support/plans/repairs.ts';

/** Changes what gluster3 says about the disk of each slot that has one. */
const declaredAs = (change: Partial<SlotDisk>): ((report: Report) => Report) =>
  onServer('gluster3', ({ slots }) => ({
    slots: {
      kind: 'seen',
      seenAt: morning,
      value: seenValue(slots).map((slot) =>
        slot.disk ? { ...slot, disk: { ...slot.disk, ...change } } : slot,
      ),
    },
  }));

describe.each([
  ['a named disk', withLostDisk({}), { device: newDevice }, null],
  ['a disk that is declared in its place', withLostDisk({ b1: { isBlank: true, isDown: true } }), {}, 'b1'],
  ['a spare disk', withLostDisk({ b2: { isBlank: true } }), {}, 'b2'],
])('%s', (_, spec, choices, slot) => {
  const declared = slot === null ? null : slotDiskOf('gluster3', slot, {});
  const listed = declared ? { device: declared.device ?? newDevice, serials: [`${declared.serial}`] } : {};
  const stateWith = (seen: Partial<SeenDisk>, change: Partial<SlotDisk>) =>
    buildState(spec, {
      change: (report) => declaredAs(change)(reportingLost('failed', { ...listed, ...seen })(report)),
    });

  /** The laws that the plan for the blank disk breaks after the change. */
  function lawsBroken(seen: Partial<SeenDisk>, change: Partial<SlotDisk>) {
    const { plan } = previewRepair(stateWith({}, {}), 'disk-failed', lostSubject, choices);
    expect(plan?.steps.map(({ kind }) => kind)).toContain('format-disk');
    const state = stateWith(seen, change);
    return checkDiskReplacement(
      plan as PlanFor<'repair'>,
      viewCluster(state, morning),
      policiesOf(state),
    ).map(({ law }) => law);
  }

  test('is formatted while it is blank', () => {
    expect(lawsBroken({}, {})).toEqual([]);
  });

  test.each<[string, Partial<SeenDisk>, Partial<SlotDisk>]>([
    ['has foreign data', { isBlank: false }, { state: 'refused' }],
    ['has a filesystem of Mortar', { isBlank: false }, { state: 'unmounted' }],
    ['is mounted', { isBlank: false }, { state: 'mounted' }],
    ['cannot be read', { isBlank: null }, { state: 'refused' }],
    ['has another size', { sizeBytes: 2 ** 40 }, { sizeBytes: 2 ** 40 }],
    ['has another serial number', { serials: ['WD-3'] }, { serial: 'WD-3' }],
  ])('is not formatted once it %s', (_, seen, change) => {
    expect(lawsBroken(seen, change)).toContain(4);
  });
});
