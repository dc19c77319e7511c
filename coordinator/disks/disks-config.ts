// The disk provider in coordinator.toml. Without this table, Mortar creates no disks.
import { type Static, Type } from 'typebox';
import { formatBytes } from '../../shared/lib/bytes.ts';
import { AbsolutePath } from '../../shared/model/names.ts';
import { VolumeGroup } from '../../shared/model/plan/provided-disk.ts';
import { Described, Strict } from '../../shared/model/schema.ts';
import type { ConfigProblem } from '../../shared/runtime/config-problems.ts';
import { mostDisksPerServer } from '../core/cluster/disks/disk-supply.ts';

/** Smaller disks have no room for XFS and a brick. */
const leastBytes = 512 * 1024 ** 2;

const OpenstackConfig = Strict({
  /** The name of a cloud in `clouds_file`. */
  cloud: Type.String({ minLength: 1, maxLength: 256 }),
  clouds_file: Type.Unsafe<string>({ ...AbsolutePath, default: '/etc/openstack/clouds.yaml' }),
  /** Default: that of the cloud. */
  volume_type: Type.Optional(Type.String({ minLength: 1, maxLength: 255 })),
});

export const DisksConfig = Strict({
  /** A program that creates disks. */
  command: Type.Optional(AbsolutePath),
  /** The LVM volume group of every server. */
  volume_group: Type.Optional(VolumeGroup),
  thin_pool: Type.Optional(Described(VolumeGroup, 'the name of a thin pool in volume_group, such as "pool"')),
  openstack: Type.Optional(OpenstackConfig),
  /** The size of a new disk. */
  size: Type.Integer({
    minimum: leastBytes,
    'x-kind': 'bytes',
    description: 'the size of a new disk, such as "500GiB", at least 512 MiB',
  }),
  /** Without it, no disk is enlarged automatically: not every provider can enlarge a disk in use. */
  max_size: Type.Optional(
    Type.Integer({
      minimum: leastBytes,
      'x-kind': 'bytes',
      description: 'the size up to which disks are enlarged, such as "2TiB", at least 512 MiB',
    }),
  ),
  per_server: Type.Integer({ minimum: 1, maximum: mostDisksPerServer, default: 4 }),
  /** In the currency of the provider. */
  monthly_cost: Type.Optional(Type.Number({ minimum: 0 })),
});
export type DisksConfig = Static<typeof DisksConfig>;

const providers = ['command', 'volume_group', 'openstack'] as const;

/** Returns what prevents `config` from naming exactly one provider, with limits that it can meet. */
export function findDiskProblems(config: DisksConfig): ConfigProblem[] {
  const chosen = providers.filter((key) => config[key] !== undefined);
  if (config.thin_pool !== undefined && config.volume_group === undefined)
    return [{ pointer: '/disks/thin_pool', sentence: 'also set volume_group, the group of this pool' }];
  if (chosen.length === 1) return findWrongLimits(config);
  const sentence =
    chosen.length === 0 ? `set one of ${providers.join(', ')}` : `set only one of ${chosen.join(' and ')}`;
  return [{ pointer: '/disks', sentence }];
}

function findWrongLimits({ size, max_size, monthly_cost, command, openstack }: DisksConfig): ConfigProblem[] {
  const problems: ConfigProblem[] = [];
  if (max_size !== undefined && max_size < size) {
    problems.push({ pointer: '/disks/max_size', sentence: `must be at least size (${formatBytes(size)})` });
  }
  if (monthly_cost !== undefined && command === undefined) {
    const provider = openstack === undefined ? 'LVM' : 'OpenStack';
    const sentence = `remove this key: ${provider} reports no prices, so no disk could be created`;
    problems.push({ pointer: '/disks/monthly_cost', sentence });
  }
  return problems;
}
