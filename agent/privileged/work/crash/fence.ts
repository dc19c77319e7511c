// Puts up and lifts the fences of bricks (shared/model/report/fence.ts).
import { MortarError } from '../../../../shared/lib/errors.ts';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import { type Fence, type Fenced, fencePointOf, sourceOf } from '../../../../shared/model/report/fence.ts';
import type { Filesystem } from '../../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { runInUnit } from '../../host/run-in-unit.ts';

const liftScript = `exec 9>"$5"; flock 9
systemctl list-units --full --plain --no-legend 'mortar-task-*' | grep -F -- "$4" | cut -d ' ' -f 1 | xargs -r systemctl stop
umount "$1" || exit
for attempt in $(seq "$3"); do said=$(gluster --mode=script volume start "$2" force 2>&1) && exit; sleep 2; done
rm "$5"; [ "$3" = 0 ] || { echo "$said" >&2; false; }`;
/** Unlike a signal, gf_attach leaves the other bricks of a multiplexed process running. With its last brick, that can end before it answers. */
const stopScript = `gf_attach -d "$(tr '\\0' '\\n' <"/proc/$1/cmdline" | sed -n '/^-S$/{n;p;q}')" "$2" ||
timeout 30 tail --pid="$1" --sleep-interval=0.1 --follow /dev/null`;

/** This file is locked while a fence is lifted, and then stays until the brick has to start again. */
export function liftMarkOf(brick: string): string {
  return `/run/mortar-lifted-${sha256Hex(brick).slice(0, 16)}`;
}

/** For a brick that is about to start. It removes the mark of an earlier start. */
export async function isLifting(brick: string, runCommand: RunCommand): Promise<boolean> {
  const args = ['--nonblock', liftMarkOf(brick), 'rm', liftMarkOf(brick)];
  return (await runCommand({ file: 'flock', args, timeoutMs: 5_000, maxOutputBytes: 4_096 })).code === 1;
}

export function stopBrick(brick: string, pid: number, runCommand: RunCommand): Promise<void> {
  return onHost(stopScript, [`${pid}`, brick], runCommand);
}

/** The description of the unit that repairs a brick, which must have ended before the brick starts. */
export function describeRepair(brick: string): string {
  return `Mortar: repairs the fenced brick ${sha256Hex(brick).slice(0, 16)}`;
}

export async function fenceOf(
  path: string,
  all: readonly Fenced[],
  filesystem: Filesystem,
): Promise<Fenced | undefined> {
  if (all.length === 0) return undefined;
  const real = await filesystem.realpath(path).catch(() => path);
  return all.find(({ brick }) => brick === real);
}

export function putFence(brick: string, fence: Fence, runCommand: RunCommand): Promise<void> {
  const script = 'mkdir -p "$2" && mount -t tmpfs -o ro,size=4k,mode=600 "$1" "$2"';
  return onHost(script, [sourceOf(fence), fencePointOf(brick)], runCommand);
}

/** With the name of a started volume, it also starts the brick, and with it all other stopped bricks that have no fence. */
export function liftFence(brick: string, volume: string | null, runCommand: RunCommand): Promise<void> {
  return onHost(
    liftScript,
    [
      fencePointOf(brick),
      volume ?? '',
      volume === null ? '0' : '5',
      describeRepair(brick),
      liftMarkOf(brick),
    ],
    runCommand,
  );
}

/** mortar-privileged may not mount, and glusterd must see the result. */
async function onHost(script: string, args: readonly string[], runCommand: RunCommand): Promise<void> {
  // By default, systemd describes it by its arguments, so a lift would take itself for the repair.
  const properties = ['PrivateMounts=no', 'Description=Mortar: changes a fence'];
  const unit = { script, args, properties, timeoutMs: 300_000, maxOutputBytes: 4_096 };
  const { ok, said } = await runInUnit(unit, runCommand);
  if (!ok) throw new MortarError('command-failed', said || 'the fence does not respond');
}
