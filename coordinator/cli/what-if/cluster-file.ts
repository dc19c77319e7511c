// The schema of the TOML file that describes a cluster for `mortar what-if`. The description of a field is also its error message.
import { type Static, Type } from 'typebox';
import { NewVolumeName, type VolumeName } from '../../../shared/model/names.ts';
import { Tag } from '../../../shared/model/report/slot.ts';
import { Strict } from '../../../shared/model/schema.ts';
import { mostShares, ShareName } from '../../../shared/model/share/share.ts';
import { typeWords } from '../../../shared/model/volume/volume-type.ts';

/** A size, a percentage or a duration, which `describeCluster` reads. */
const Amount = (description: string, options: { default?: string } = {}) =>
  Type.String({ maxLength: 32, 'x-amount': true, description, ...options });
/** A duration also names a day: `4w` is day 28. */
const Day = (minimum: number, description: string, options: { default?: number } = {}) =>
  Type.Integer({ minimum, maximum: 1830, 'x-kind': 'days', description, ...options });

/** Half of the maximum for a slot, which has the tags of its disk and of its server. */
const Tags = (whose: string) =>
  Type.Array(Tag, {
    default: [],
    maxItems: 16,
    description: `words such as ["ssd"] by which policies allow or exclude the slots of ${whose}, at most 16`,
  });

const Disks = Strict({
  count: Type.Integer({
    minimum: 1,
    maximum: 256,
    default: 1,
    description: 'the number of disks of this size in each server, 1 to 256 (default 1)',
  }),
  size: Amount('the size of the disk’s filesystem, such as "10TiB"; units are powers of 1024'),
  tags: Tags('these disks'),
  from_day: Type.Optional(
    Day(0, 'the day on which the disks are added, 0 to 1830 (default: the day of their server)'),
  ),
});

const Servers = Strict({
  names: Type.String({
    pattern: String.raw`^[a-z0-9.-]*(\{[0-9]{1,4}\.\.[0-9]{1,4}\}[a-z0-9.-]*)?$`,
    minLength: 1,
    maxLength: 253,
    'x-kind': 'host-names',
    description:
      'the servers’ names in lower case, as "gluster{01..12}" for gluster01 to gluster12, or one name',
  }),
  zones: Type.Array(
    Type.String({
      pattern: '^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*){0,7}$',
      maxLength: 255,
      'x-kind': 'zone',
      description: 'the location of a server, outermost first, such as "dc1/rack2"',
    }),
    {
      default: [],
      maxItems: 1000,
      description:
        'a list of zones such as ["rack1", "rack2"], to which the servers are assigned in turn (default: no zones)',
    },
  ),
  tags: Tags('these servers'),
  disks: Type.Array(Disks, {
    minItems: 1,
    maxItems: 64,
    description: 'at least one [[servers.disks]] with size and count',
  }),
  from_day: Day(0, 'the day on which the servers join, 0 to 1830 (default 0, the first day)', {
    default: 0,
  }),
});

const PolicySettings = (description: string) =>
  Type.Record(Type.String(), Type.Unknown(), { default: {}, description });

const GrowthPerDay = Amount(
  'the data written per day, such as "200GiB", or "0.5%" of the existing data; "0" for none',
);

const Volumes = Strict({
  name: Type.Unsafe<VolumeName>({
    ...NewVolumeName,
    description: 'the volume’s name: letters, digits, "_" and "-", at most 63 of them',
  }),
  shape: Type.String({
    description: typeWords,
  }),
  size: Type.Optional(
    Amount(
      'the size of the new volume, such as "40TiB" (default: set by `subvolumes`, or by `used` and the threshold of the policy)',
    ),
  ),
  subvolumes: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: 1000,
      description:
        'the number of subvolumes, 1 to 1000 (default: as few as `size` requires); without `size`, they are as large as possible',
    }),
  ),
  used: Amount('the data in the new volume, such as "10TiB", or "50%" of its size (default 0)', {
    default: '0',
  }),
  growth_per_day: GrowthPerDay,
  append_percent: Type.Optional(
    Type.Number({
      minimum: 0,
      maximum: 100,
      description: 'the part of the growth that is appended to existing files, 0 to 100 (default 0)',
    }),
  ),
  from_day: Day(0, 'the day on which the volume is created, 0 to 1830 (default 0, the first day)', {
    default: 0,
  }),
  policy: PolicySettings(
    'the differences from [policy] for this volume: a table [volumes.policy] with the settings of `mortar policy --set`',
  ),
});

const Shares = Strict({
  name: ShareName,
  volume: Type.Unsafe<VolumeName>({
    ...NewVolumeName,
    description: 'the name of the volume that has its files',
  }),
  size: Amount('how much its clients can write, such as "2TiB"'),
  used: Amount(
    'the data in the share when its volume is created, such as "1TiB", or "50%" of its size (default 0)',
    { default: '0' },
  ),
  growth_per_day: GrowthPerDay,
});

const Losses = Strict({
  server: Type.Optional(
    Type.String({
      maxLength: 253,
      'x-kind': 'host-name',
      description: 'the name of the server that is lost',
    }),
  ),
  zone: Type.Optional(
    Type.String({
      maxLength: 255,
      'x-kind': 'zone',
      description: 'the zone whose servers are all lost, such as "dc1"',
    }),
  ),
  from_day: Day(1, 'the day on which it is lost, 1 to 1830'),
  until_day: Type.Optional(
    Day(2, 'the day on which it is online again, later than from_day (default: never)'),
  ),
});

export const ClusterFile = Strict({
  days: Day(1, 'the number of days to simulate, 1 to 1830 (default 180, six months)', { default: 180 }),
  start: Type.Optional(
    Type.String({
      pattern: '^[0-9]{4}-[0-9]{2}-[0-9]{2}$',
      'x-kind': 'date',
      description: 'the date of day 0 in quotes, such as "2026-12-01" (default: a Monday)',
    }),
  ),
  approval: Amount(
    'the time until a proposed expansion or rebalance is approved, such as "1d" (default 0s)',
    { default: '0s' },
  ),
  policy: PolicySettings(
    'the policy of all volumes: a table [policy] with the settings of `mortar policy --set` (default: the default policy)',
  ),
  servers: Type.Array(Servers, { minItems: 1, maxItems: 1000, description: 'at least one [[servers]]' }),
  volumes: Type.Array(Volumes, { minItems: 1, maxItems: 1000, description: 'at least one [[volumes]]' }),
  shares: Type.Array(Shares, {
    default: [],
    maxItems: mostShares,
    description: `at most ${mostShares} [[shares]] with volume, size, used and growth_per_day`,
  }),
  losses: Type.Array(Losses, { default: [], maxItems: 1000, description: 'any number of [[losses]]' }),
});
export type ClusterFile = Static<typeof ClusterFile>;
