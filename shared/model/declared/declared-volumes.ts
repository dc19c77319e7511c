// Volumes in cluster.toml: their type, size and options. PURE.

import { type Static, Type } from 'typebox';
import { parseByteCount } from '../../lib/bytes.ts';
import { MortarError } from '../../lib/errors.ts';
import { firstProblems } from '../../lib/input-limits.ts';
import { type PlacedProblem, pointerOf, problemAt } from '../../lib/json-pointer.ts';
import { NewVolumeName } from '../names.ts';
import { defaultPolicy } from '../policy/policy.ts';
import { readDeclaredPolicy } from '../policy/policy-table.ts';
import { mostEntries } from '../report/gluster.ts';
import { mostTags, Tag } from '../report/slot.ts';
import { Described, Strict } from '../schema.ts';
import { AllowedClient, mostAllowedClients, whyNoClient } from '../volume/allowed-clients.ts';
import { whyNeverSet } from '../volume/unsettable-options.ts';
import { longestOptionValue, nearestOption, whyNoValue } from '../volume/volume-options.ts';
import { parseVolumeType, typeWords, type VolumeType } from '../volume/volume-type.ts';

/** As many as an agent reports, so the export of a pool can be applied. */
export const mostVolumes = mostEntries;
/** More subvolumes than one plan can create. */
export const mostSubvolumes = 300;

export const DeclaredVolume = Strict({
  name: Described(NewVolumeName, 'the volume’s name, such as "vol1": letters, digits, "_" and "-"'),
  type: Type.String({ minLength: 1, maxLength: 64, description: typeWords }),
  size: Type.Optional(
    Type.String({
      minLength: 1,
      maxLength: 32,
      'x-amount': true,
      description:
        'the space that its files have at least, such as "10TiB"; without it subvolumes says how large it is',
    }),
  ),
  subvolumes: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: mostSubvolumes,
      description: `how many subvolumes it begins with, at most ${mostSubvolumes}; without it as few as give it its size`,
    }),
  ),
  tags: Type.Array(Tag, {
    maxItems: mostTags,
    default: [],
    description: 'only slots and servers with one of these tags take its first bricks, such as ["ssd"]',
  }),
  allow: Type.Optional(
    Type.Array(AllowedClient, {
      maxItems: mostAllowedClients,
      description:
        'who may mount it besides the servers and the hosts of its mounts: declared hosts by name, addresses, networks, patterns such as "10.0.0.*", or "*" for all; without it a new volume admits no others, and an existing one is left alone',
    }),
  ),
  stopped: Type.Optional(
    Type.Boolean({ description: 'true if the volume is stopped on purpose, as mortar volume stop notes it' }),
  ),
  policy: Type.Optional(
    Type.Record(Type.String(), Type.Unknown(), {
      description:
        'a table [volumes.policy] with settings as `mortar policy --set` takes them, such as mode = "auto"; settings that are not in it are left alone, unless it has others = "default"',
    }),
  ),
  options: Type.Record(Type.String(), Type.String({ maxLength: longestOptionValue }), {
    default: {},
    description:
      'a table [volumes.options] of what gluster volume set takes, such as "performance.cache-size" = "512MB"; options that are not in it are left alone',
  }),
});
export type DeclaredVolume = Static<typeof DeclaredVolume>;

export const DeclaredVolumes = Type.Array(DeclaredVolume, {
  maxItems: mostVolumes,
  default: [],
  description: 'one [[volumes]] with name, type and size or subvolumes for each volume that there is to be',
});

/** Returns the type of a volume from a valid declaration. */
export function typeOf({ type }: DeclaredVolume): VolumeType {
  const found = parseVolumeType(type);
  if (typeof found === 'string') throw new MortarError('bad-input', found);
  return found;
}

/** Returns the declared size in bytes. Null if only the number of subvolumes is declared. */
export function sizeOf({ size }: DeclaredVolume): number | null {
  return size === undefined ? null : parseByteCount(size);
}

/** Returns the problems of the declared volumes, each with its JSON pointer. `names` are the declared hosts. */
export function volumeProblems(
  volumes: readonly DeclaredVolume[],
  names: ReadonlySet<string>,
): PlacedProblem[] {
  return firstProblems(volumes, (volume, index) => {
    const at = `/volumes/${index}`;
    const first = volumes.findIndex(({ name }) => name === volume.name);
    const type = parseVolumeType(volume.type);
    return [
      ...(first < index
        ? [{ pointer: `${at}/name`, sentence: `volumes[${first}] is called ${volume.name} already` }]
        : []),
      ...(typeof type === 'string' ? [{ pointer: `${at}/type`, sentence: type }] : []),
      ...sizeProblems(volume, at),
      ...policyProblems(volume, at),
      ...optionProblems(volume, at),
      ...allowProblems(volume, names, at),
    ];
  });
}

function allowProblems({ allow = [] }: DeclaredVolume, names: ReadonlySet<string>, at: string) {
  return allow.flatMap((each, index) => problemAt(`${at}/allow/${index}`, whyNoClient(each, names)));
}

function sizeProblems({ size, subvolumes }: DeclaredVolume, at: string) {
  if (size === undefined) {
    const sentence = 'set its size, its subvolumes, or both';
    return subvolumes === undefined ? [{ pointer: at, sentence }] : [];
  }
  return problemAt(`${at}/size`, whyNoSize(size, parseByteCount));
}

/** Returns why `size` is not the size of a volume or a share. Null if it is. */
export function whyNoSize(size: string, parse: (text: string) => number): string | null {
  try {
    return parse(size) > 0 ? null : 'size must be greater than 0';
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    return error.message;
  }
}

/** Checks each setting separately. Whether they fit together depends on the other settings of the volume. */
function policyProblems({ policy = {} }: DeclaredVolume, at: string) {
  return readDeclaredPolicy(defaultPolicy, policy).problems.map(({ pointer, sentence }) => ({
    pointer: `${at}/policy${pointer}`,
    sentence,
  }));
}

export function optionProblems(
  { name: volume, options, allow }: Pick<DeclaredVolume, 'name' | 'options' | 'allow'>,
  at: string,
): PlacedProblem[] {
  return firstProblems(Object.entries(options), ([name, value]) => {
    const pointer = `${at}/options${pointerOf([name])}`;
    const never = whyNeverSet(volume, name, value);
    const nearest = nearestOption(name);
    if (nearest !== null && never === null) {
      const sentence = `Gluster knows no option ${name}; did you mean ${nearest}?`;
      return [{ pointer, sentence }];
    }
    if (name === 'auth.allow' && allow !== undefined) {
      return [{ pointer, sentence: 'auth.allow is what allow says; leave one of the two out' }];
    }
    return problemAt(pointer, whyNoValue(value) ?? never);
  });
}
