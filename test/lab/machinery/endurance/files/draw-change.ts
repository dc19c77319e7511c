// Draws the next change of a client. On average, the changes fill the volume. PURE.
import type { Random } from '../../../../simulation/random.ts';
import type { Change } from './change.ts';
import type { Expectation } from './file-record.ts';

const weights = { create: 7, append: 3, overwrite: 3, rename: 3, link: 1, delete: 3 } as const;
const kinds = Object.entries(weights).flatMap(([kind, weight]) =>
  Array<Change['kind']>(weight).fill(kind as Change['kind']),
);

/** More than a shard. */
export const largeBlocks = 1_200;

/** Not used yet. */
export interface Fresh {
  readonly path: string;
  readonly stamp: number;
}

export function drawChange(random: Random, file: Expectation | null, { path: fresh, stamp }: Fresh): Change {
  const kind = random.pick(kinds);
  const isSynced = random.chance(0.5);
  if (kind === 'create' || file === null) {
    const count = random.chance(0.02) ? largeBlocks : random.between(1, 48);
    return { kind: 'create', path: fresh, stamp, count, isSynced };
  }
  const path = random.pick(file.names);
  const { length } = file.stamps;
  switch (kind) {
    case 'append':
      return { kind, path, stamp, count: random.between(1, 16), isSynced };
    case 'overwrite': {
      const at = random.between(0, length - 1);
      return { kind, path, stamp, at, count: random.between(1, Math.min(16, length - at)), isSynced };
    }
    case 'delete':
      return { kind, path, isSynced: false };
    default:
      return { kind, path, to: fresh, isSynced };
  }
}
