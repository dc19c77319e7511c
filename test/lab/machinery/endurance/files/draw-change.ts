// Draws the next change of a client. On average, the changes fill the volume. PURE.
import type { Random } from '../../../../simulation/random.ts';
import { type Aspect, type Change, none } from './change.ts';
import type { Expectation } from './file-record.ts';

const weights = {
  create: 8,
  append: 3,
  overwrite: 3,
  rename: 3,
  link: 1,
  delete: 2,
  orphan: 1,
  set: 4,
  touch: 1,
};
const kinds = Object.entries(weights).flatMap(([kind, weight]) =>
  Array<keyof typeof weights>(weight).fill(kind as keyof typeof weights),
);

/** More than a shard. */
export const largeBlocks = 1_200;

/** Not used yet. */
export interface Fresh {
  readonly name: string;
  readonly stamp: number;
  /** The number of the last directory. */
  readonly directories: number;
}

/**
 * Only every third directory gets a default ACL or the setgid bit. Files come there by renames and links, which inherit nothing. So the
 * record of a file does not depend on that of a directory.
 */
const passesOn = (directory: string): boolean => Number(directory.slice(1)) % 3 === 2;

export function drawCreate(random: Random, { name, stamp, directories }: Fresh, count: number): Change {
  const number = random.between(0, directories);
  const path = `d${passesOn(`d${number}`) ? number - random.between(1, 2) : number}/${name}`;
  return { kind: 'create', path, stamp, count, isSynced: true };
}

export function drawChange(random: Random, file: Expectation | null, fresh: Fresh): Change {
  const kind = random.pick(kinds);
  const isSynced = random.chance(0.5);
  if (kind === 'create' || file === null)
    return {
      ...drawCreate(random, fresh, random.chance(0.02) ? largeBlocks : random.between(1, 48)),
      isSynced,
    };
  const path = random.pick(file.names);
  const { stamp } = fresh;
  const { length } = file.stamps;
  switch (kind) {
    case 'append':
      return { kind, path, stamp, count: random.between(1, 16), isSynced };
    case 'overwrite': {
      const at = random.between(0, length - 1);
      return { kind, path, stamp, at, count: random.between(1, Math.min(16, length - at)), isSynced };
    }
    case 'delete':
    case 'orphan':
      return { kind: file.names.length > 1 ? 'delete' : kind, path, isSynced: false };
    case 'set':
      return { ...drawSetting(random, file, ['600', '640', '664', '755'], ['capabilities']), path, isSynced };
    case 'touch':
      return { kind, path, modifiedAt: random.between(1e9, 1.5e9) * 1_000, isSynced };
    default:
      return { kind, path, to: `d${random.between(0, fresh.directories)}/${fresh.name}`, isSynced };
  }
}

/** A brick does not pass on the `fsync` of a directory. */
export function drawDirectoryChange(random: Random, directory: Expectation): Change {
  const [path = ''] = directory.names;
  const setting = passesOn(path)
    ? drawSetting(random, directory, ['700', '2750', '2770'], ['default ACL'])
    : drawSetting(random, directory, ['700', '750', '1777'], []);
  return { ...setting, path, isSynced: false };
}

function drawSetting(random: Random, now: Expectation, modes: readonly string[], more: readonly Aspect[]) {
  const aspect = random.pick<Aspect>(['owner', 'mode', 'ACL', `user.${random.pick(['a', 'b'])}`, ...more]);
  const id = (): number => random.between(1_000, 1_999);
  const entries = `user:${id()}=${random.pick([4, 6, 7])},owning group=${random.pick([0, 4])}`;
  const values: Partial<Record<Aspect, string>> = {
    owner: `${id()}:${id()}`,
    mode: random.pick(modes),
    ACL: entries,
    'default ACL': `owner=7,${entries},mask=7,other=0`,
    // Version 2, effective, and one of the first eight is permitted.
    capabilities: `01000002${(1 << random.between(0, 7)).toString(16).padStart(2, '0')}`.padEnd(40, '0'),
  };
  const isRemovable = aspect !== 'owner' && aspect !== 'mode' && (now.aspects[aspect]?.[0] ?? none) !== none;
  const value = isRemovable && random.chance(0.3) ? none : (values[aspect] ?? `value ${id()}`);
  return { kind: 'set', aspect, value } as const;
}
