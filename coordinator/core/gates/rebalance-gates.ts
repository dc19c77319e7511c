// The gates of a rebalance, in addition to those of every change: other subvolumes must exist, and have room.

import { closedOf, type GateName, type Gates, gateTable } from './gate-table.ts';
import { whyNoInodesToBalance } from './inode-room.ts';
import { spreadEvenly } from './spread-evenly.ts';
import { whyUnsupported } from './unsupported-volume.ts';
import { type GateInput, type GateQuestion, questionOf } from './volume-gates.ts';

const rebalanceGates: Gates<GateName<'rebalance'>, GateQuestion> = {
  'several-subvolumes': ({ volume: { volume, subvolumes } }) =>
    subvolumes.length > 1 ? null : `${volume.name} has only one subvolume`,

  'space-known': ({ volume: { volume, subvolumes } }) =>
    spreadEvenly(subvolumes) === null
      ? `the free space of some subvolumes of ${volume.name} is unknown`
      : null,

  'inodes-suffice': ({ volume: { subvolumes } }) => whyNoInodesToBalance(subvolumes),
};

/** The sentences of all closed gates for a rebalance; empty if it is possible. With `isLayoutOnly` no files move. */
export function closedRebalanceGates(input: GateInput, { isLayoutOnly = false } = {}): string[] {
  const never = whyUnsupported(input.volume.volume);
  if (never !== null) return [never];
  const names = isLayoutOnly ? (['several-subvolumes'] as const) : undefined;
  return closedOf(gateTable.rebalance, rebalanceGates, questionOf(input), names);
}
