// A count of usage is refused unless each subvolume has a brick that can do it.
import { expect, test, vi } from 'vitest';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import { refreshUsage } from '../../../coordinator/loop/refresh-usage.ts';
import { morning } from '../../support/clusters/cluster-builder.ts';
import { scannedState } from '../../support/reports/scanned-state.ts';

test.each([1, 2])('the refusal counts from 1, as commands do: subvolume %i', (number) => {
  const whole = viewCluster(scannedState(), morning).volumes[0]!;
  const subvolumes = whole.subvolumes.map((set, at) =>
    at + 1 === number ? { ...set, bricks: set.bricks.map((brick) => ({ ...brick, seen: null })) } : set,
  );
  const inquire = vi.fn();
  expect(() => refreshUsage({ ...whole, subvolumes }, morning, inquire)).toThrow(
    `no data brick of subvolume ${number} of vol1 `,
  );
  expect(inquire).not.toHaveBeenCalled();
});
