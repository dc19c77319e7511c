// The result of a count of waste. PURE.
import { type WasteAmount, type WastePart, wasteKinds } from '../../../../shared/model/report/waste.ts';
import type { Remains } from './find-remains.ts';
import type { Identified } from './identify-remains.ts';

export interface WasteList {
  /** In the order in which they can be deleted. */
  readonly entries: readonly Identified[];
  /** No waste, but other servers may not know that. */
  readonly open: readonly Identified[];
  readonly directories: WasteAmount;
  readonly unlisted: WasteAmount;
}

export const noWaste: WasteAmount = { inodes: 0, bytes: 0 };

export function amountOf(remains: readonly Remains[]): WasteAmount {
  return { inodes: remains.length, bytes: remains.reduce((sum, { bytes }) => sum + bytes, 0) };
}

export function partsOf({ entries, ...others }: WasteList): WastePart[] {
  return wasteKinds
    .map((kind) => ({
      kind,
      ...(kind === 'directories' || kind === 'unlisted'
        ? others[kind]
        : amountOf(entries.filter((entry) => entry.kind === kind))),
    }))
    .filter(({ inodes }) => inodes > 0);
}
