// The mounts of volumes in cluster.toml, and checks that a schema cannot express.
import { type Static, type TSchema, Type } from 'typebox';
import { didYouMean } from '../../lib/did-you-mean.ts';
import { firstProblems } from '../../lib/input-limits.ts';
import type { PlacedProblem } from '../../lib/json-pointer.ts';
import { isWithin } from '../../lib/mount-table.ts';
import { describeAlias, ServerName, VolumeName } from '../names.ts';
import { PlainPath } from '../report/disk.ts';
import { Described, Strict } from '../schema.ts';
import { impliedOptions, whyNotMountOption, whyNotMountPoint } from './mount-rules.ts';

/** For the whole cluster. Each entry can apply to several hosts. */
export const mostMounts = 256;
/** Per host. Each mount has its own process and log there. */
export const mostMountsOnOne = 64;
const mostMachines = 2_000;
const mostOptions = 32;

export const MountOption = Type.String({
  pattern: '^[a-z][a-z0-9-]*(=[A-Za-z0-9.]+)?$',
  maxLength: 64,
  description: 'an option of mount.glusterfs(8), such as "ro" or "log-level=WARNING"',
});

const ofOptions = {
  maxItems: mostOptions,
  default: [],
  description: `options of mount.glusterfs(8), such as ["noatime", "log-level=WARNING"], at most ${mostOptions}; they take effect when it is mounted next`,
};

export const MountOptions = Type.Array(MountOption, ofOptions);

/** As people copy them from /etc/fstab. `mountProblems` says why one is not permitted. */
const WrittenOptions = Type.Array(Type.String({ maxLength: 512, 'x-kind': 'tag' }), {
  ...ofOptions,
  'x-implied': impliedOptions,
});

export const MountPoint = Type.Unsafe<PlainPath>({
  ...PlainPath,
  description:
    'the directory on which it is mounted, such as "/mnt/films": an absolute path of letters, digits and . _ : + @ -, which is made where it is missing',
  'x-kind': 'plain-path',
} as TSchema);

export const DeclaredMount = Strict({
  volume: Described(
    VolumeName,
    'the name of a volume, such as "films"; while there is no such volume, or it is not started, the mount waits',
  ),
  on: Type.Array(Described(ServerName, 'the canonical name of a declared host'), {
    minItems: 1,
    maxItems: mostMachines,
    description: 'the hosts that mount it, servers or clients, such as ["web1", "web2"]',
  }),
  at: MountPoint,
  options: WrittenOptions,
});
export type DeclaredMount = Static<typeof DeclaredMount>;

/** The fields of a declared host that matter for mounts. */
export interface MountingMachine {
  readonly name: string;
  readonly aliases: readonly string[];
}

/** Looking for similar names takes long among many, and only the first problems are shown. */
const mostHints = 10;

/** Returns all problems of `mounts` on `machines`. Empty if they can be applied. */
export function mountProblems(
  mounts: readonly DeclaredMount[],
  machines: readonly MountingMachine[],
): PlacedProblem[] {
  const names = new Set<string>(machines.map(({ name }) => name));
  const aliases = new Map(machines.flatMap(({ name, aliases }) => aliases.map((alias) => [alias, name])));
  let hints = 0;
  /** The mounts of each host so far, with their position in the declaration. */
  const taken = new Map<string, { at: string; index: number }[]>();
  return firstProblems(mounts, ({ on, at, options }, index) => {
    const pointer = `/mounts/${index}`;
    const whyNot = whyNotMountPoint(at);
    const problems: PlacedProblem[] = [
      ...(whyNot === null
        ? []
        : [{ pointer: `${pointer}/at`, sentence: `nothing can be mounted there: ${whyNot}` }]),
      ...optionProblems(options, `${pointer}/options`),
    ];
    const named = new Set<string>();
    for (const [place, machine] of on.entries()) {
      const here = `${pointer}/on/${place}`;
      const tell = (sentence: string) => problems.push({ pointer: here, sentence });
      const whose = aliases.get(machine);
      if (!names.has(machine)) {
        tell(
          whose === undefined
            ? `no host ${machine} is declared${hints++ < mostHints ? didYouMean(machine, [...names]) : ''}`
            : describeAlias(machine, whose),
        );
        continue;
      }
      const others = taken.get(machine) ?? [];
      taken.set(machine, [...others, { at, index }]);
      const other = others.find((each) => isWithin(each.at, at) || isWithin(at, each.at));
      if (named.has(machine)) tell(`${machine} is named twice`);
      else if (other?.at === at) tell(`${machine} mounts mounts[${other.index}] on ${at} already`);
      else if (other !== undefined)
        tell(`on ${machine}, ${at} and ${other.at} of mounts[${other.index}] are nested`);
      else if (others.length === mostMountsOnOne) tell(`${machine} has more than ${mostMountsOnOne} mounts`);
      named.add(machine);
    }
    return problems;
  });
}

function optionProblems(options: readonly string[], pointer: string): PlacedProblem[] {
  const keyOf = (option: string) => option.split('=', 1)[0];
  return options.flatMap((option, place) => {
    const isAgain = options.findIndex((other) => keyOf(other) === keyOf(option)) !== place;
    const why = isAgain ? `${keyOf(option)} is given twice` : whyNotMountOption(option);
    return why === null
      ? []
      : [{ pointer: `${pointer}/${place}`, sentence: `${option} is not a valid option: ${why}` }];
  });
}
