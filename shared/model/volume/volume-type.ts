// Converts the type of a volume from and to the notation of Gluster's manual: "replica 3 arbiter 1". PURE.
import { Type } from 'typebox';
import type { VolumeKind } from './volume.ts';

/** The arguments of `gluster volume create` besides the bricks, with the numbers that `volume info` shows. */
export const volumeCounts = {
  /** Members of a replica set including the arbiter. 1 for distribute and disperse. */
  replicaCount: Type.Integer({ minimum: 1, maximum: 64 }),
  arbiterCount: Type.Integer({ minimum: 0, maximum: 1 }),
  /** Members of a disperse set including redundancy. 0 for other types. */
  disperseCount: Type.Integer({ minimum: 0, maximum: 64 }),
  redundancyCount: Type.Integer({ minimum: 0, maximum: 31 }),
} as const;

export interface VolumeCounts {
  readonly replicaCount: number;
  readonly arbiterCount: number;
  readonly disperseCount: number;
  readonly redundancyCount: number;
}

export interface VolumeType extends VolumeCounts {
  readonly kind: VolumeKind;
  /** Whether large files are split across the subvolumes. Sharding replaced striping. */
  readonly isSharded: boolean;
}

/** More copies or fragments than are useful. */
const mostMembers = 32;
export const typeWords =
  '"distribute", "replica N", "replica 3 arbiter 1" (or "replica 2 arbiter 1", which is the same) or "disperse N redundancy M", each with "distributed" before it if you like, and with "sharded" after it to cut large files into pieces';

/** Parses `text`. Returns one sentence about the problem if it is invalid. */
export function parseVolumeType(text: string): VolumeType | string {
  const words = text.trim().toLowerCase().split(/\s+/);
  if (words.some((word) => word.startsWith('stripe'))) {
    return `GlusterFS no longer supports striped volumes; use sharding instead: write type = "${withoutStripes(words)} sharded", which sets features.shard`;
  }
  const isSharded = words.at(-1) === 'sharded';
  const rest = isSharded ? words.slice(0, -1) : words;
  const [head] = rest;
  const type = typeIn(head === 'distributed' && rest.length > 1 ? rest.slice(1) : rest);
  return typeof type === 'string' ? type : { ...type, isSharded };
}

/** Returns `replica 3 arbiter 1` in the notation that can be parsed, without the number of subvolumes. */
export function describeVolumeType(counts: VolumeCounts): string {
  const { replicaCount, arbiterCount, disperseCount, redundancyCount } = counts;
  if (disperseCount > 0) return `disperse ${disperseCount} redundancy ${redundancyCount}`;
  if (replicaCount === 1) return 'distribute';
  return `replica ${replicaCount}${arbiterCount > 0 ? ` arbiter ${arbiterCount}` : ''}`;
}

function typeIn(words: readonly string[]): Omit<VolumeType, 'isSharded'> | string {
  const [kind, first, option, second] = words;
  const [count, other] = [Number(first), Number(second)];
  const one = { replicaCount: 1, arbiterCount: 0, disperseCount: 0, redundancyCount: 0 };
  if (words.length === 1 && (kind === 'distribute' || kind === 'distributed')) {
    return { kind: 'distribute', ...one };
  }
  const isCounted = Number.isInteger(count) && count >= 2 && count <= mostMembers;
  if (kind === 'replica' && words.length === 2 && isCounted) {
    return { kind: 'replicate', ...one, replicaCount: count };
  }
  if (kind === 'replica' && option === 'arbiter' && words.length === 4) {
    const isKnown = other === 1 && (count === 2 || count === 3);
    return isKnown
      ? { kind: 'arbiter', ...one, replicaCount: 3, arbiterCount: 1 }
      : 'an arbiter needs exactly two copies: write "replica 3 arbiter 1"';
  }
  if (kind === 'disperse' && option === 'redundancy' && words.length === 4 && isCounted) {
    return Number.isInteger(other) && other >= 1 && 2 * other < count
      ? { kind: 'disperse', ...one, disperseCount: count, redundancyCount: other }
      : `the redundancy of ${first} bricks must be at least 1 and less than half of them, not ${second}`;
  }
  return `no type is called "${words.join(' ')}"; available: ${typeWords}`;
}

/** Returns the type without its stripes, for example for "striped replica 2". */
function withoutStripes(words: readonly string[]): string {
  const at = words.findIndex((word) => word.startsWith('stripe'));
  const isCounted = /^[0-9]+$/.test(words[at + 1] ?? '');
  const rest = words.filter((_, index) => index !== at && !(isCounted && index === at + 1));
  return typeof typeIn(rest) === 'string' ? 'distribute' : rest.join(' ');
}
