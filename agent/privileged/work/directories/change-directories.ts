// Changes directories through a mount, so that all bricks get the change. They are named by gfid, which a client can neither rename nor
// replace by a link. All functions throw MortarError unless each directory was changed or no longer exists.
import { MortarError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { runVolumeScript } from '../../mount/volume-script.ts';
import type { Recorded } from './directory.ts';
import { readRootShare } from './list-directories.ts';

/** This allows a second for each directory, a hundred times as much as usual. */
const linesPerMount = 1_800;
const timeoutMs = 30 * minuteMs;

/** With a second subvolume, which an operator may add at any time, both would get the marks. */
const whileSingle = `[ ! -e "$top/.meta/graphs/active/$volume-dht/subvolumes/1" ] || { echo "it was expanded meanwhile" >&2; exit 255; }`;

/** Without a layout, the root is always reset if its owner or mode differs from that of the new bricks. This one covers all names. */
const rootScript = `
enter
await_bricks
${whileSingle}
setfattr -n trusted.glusterfs.dht -v 0x000000010000000000000000ffffffff .`;

/** xargs ends with 123 if a command has failed, for example on a directory that a client has deleted. */
const withXargs = (words: string): string => `
export top volume
enter --aux-gfid-mount </dev/null
await_bricks
states=$(grep ^subvolume_status ".meta/graphs/active/$volume-dht/private") && ! echo "$states" | grep -q '= 0$' ||
  fail "the mount has not reached all subvolumes"
cd .gfid || exit
errors=$(xargs ${words} 2>&1 >/dev/null)
status=$?
problem=$(echo "$errors" | grep -Ev ': (No such file or directory|Stale file handle)$' | sed -n 1p)
[ -z "$problem" ] && [ $status -lt 124 ] || fail "$problem"`;

const markScript = withXargs(
  `-n 100 -P 4 sh -c '${whileSingle}; exec setfattr -n trusted.glusterfs.dht.mds -v 0x00000000 "$@"' sh`,
);
/** One at a time, because two lookups at once cause the damage. */
const visitScript = withXargs('stat -c %a');
/** Needs no care, because the directories exist on all bricks. */
const fixScript = withXargs('-n 50 -P 4 setfattr -n distribute.fix.layout -v yes');
/** A line has a directory, and then its subdirectories. */
const visitAndFixScript = withXargs(
  `-L 1 sh -c 'stat -c %a $0 "$@" && exec setfattr -n distribute.fix.layout -v yes $0'`,
);
const putBackScript = withXargs(`-L 1 sh -c 'chown $1 $0 && chmod $2 $0'`);

/** Only for a volume with one subvolume. */
export async function markRoot(volume: VolumeInfo, runCommand: RunCommand): Promise<void> {
  if ((await readRootShare(volume, runCommand)) === null) await run(volume, rootScript, runCommand);
}

/** Adds the mark that GlusterFS omits while a volume has one subvolume. */
export function mark(
  volume: VolumeInfo,
  directories: readonly Recorded[],
  runCommand: RunCommand,
): Promise<void> {
  return runForLines(volume, markScript, gfidsOf(directories), runCommand);
}

/** Looks the directories up, which creates them on new bricks. */
export function visit(
  volume: VolumeInfo,
  directories: readonly Recorded[],
  runCommand: RunCommand,
): Promise<void> {
  return runForLines(volume, visitScript, gfidsOf(directories), runCommand);
}

/** The name of the root among the gfids of a mount. */
export const rootName = '..';

/** Gives directories a layout with all subvolumes, weighted by their sizes. Their subdirectories must have been visited. */
export function fixLayouts(
  volume: VolumeInfo,
  gfids: readonly string[],
  runCommand: RunCommand,
): Promise<void> {
  return runForLines(volume, fixScript, gfids, runCommand);
}

/** Visits a directory and its subdirectories, and then fixes its layout, unless a client has deleted one of them. */
export function visitAndFix(
  volume: VolumeInfo,
  families: readonly (readonly [parent: string, ...children: string[]])[],
  runCommand: RunCommand,
): Promise<void> {
  const lines = families.map((family) => family.join(' '));
  return runForLines(volume, visitAndFixScript, lines, runCommand);
}

/** Gives the directories their recorded owner and mode. */
export function putBack(
  volume: VolumeInfo,
  directories: readonly Recorded[],
  runCommand: RunCommand,
): Promise<void> {
  // With fewer than five digits, chmod keeps the setgid bit of a directory.
  const lines = directories.map(
    ({ gfid, uid, gid, mode }) => `${gfid} +${uid}:+${gid} ${mode.toString(8).padStart(5, '0')}`,
  );
  return runForLines(volume, putBackScript, lines, runCommand);
}

function gfidsOf(directories: readonly Recorded[]): string[] {
  return directories.map(({ gfid }) => gfid);
}

async function runForLines(
  volume: VolumeInfo,
  script: string,
  lines: readonly string[],
  runCommand: RunCommand,
): Promise<void> {
  for (let at = 0; at < lines.length; at += linesPerMount) {
    const input = `${lines.slice(at, at + linesPerMount).join('\n')}\n`;
    await run(volume, script, (command) => runCommand({ ...command, input }));
  }
}

async function run(volume: VolumeInfo, script: string, runCommand: RunCommand): Promise<void> {
  const { problem } = await runVolumeScript(volume, { script, timeoutMs }, runCommand);
  if (problem !== null) throw new MortarError('command-failed', problem);
}
