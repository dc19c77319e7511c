// mortar-privileged may neither mount a volume nor give files away. For the steps of a restore, it has systemd run its own program a second
// time, in a unit that has two private mounts of the volume and can write to the disks of the server only to save attributes.
import { describeError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { savedRoot } from '../../../../shared/model/plan/saved-copies.ts';
import type { RestoreStep } from '../../../../shared/model/plan/saved-steps.ts';
import { isOptionOn } from '../../../../shared/model/volume/volume.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { runInUnit } from '../../host/run-in-unit.ts';
import { listUnconnected } from '../../mount/volume-graph.ts';
import type { Applied } from '../verb.ts';
import { restore } from './restore.ts';
import { clearWorkDirectory, type Places, stageParts } from './work-directory.ts';

/** The first argument of the program. The second one is the step. */
export const restoreWord = 'restore-step';

const places: Places = {
  mount: '/run/mortar-restore/first',
  freshMount: '/run/mortar-restore/second',
  savedRoot,
};
/** An order has eleven minutes. */
const timeoutMs = 10 * minuteMs;

/** Arguments: the volume, an option of the client, the kind of step, and the program. The client also starts if the bricks refuse it. */
const script = `${listUnconnected}
volume=$1 option=$2 kind=$3
shift 3
for top in ${places.mount} ${places.freshMount}; do
  mkdir -p $top && glusterfs --acl $option --log-file=/var/log/glusterfs/mortar-restore.log -s localhost --volfile-id="$volume" $top &&
    [ "$(stat -c %i $top)" = 1 ] || { echo "$volume cannot be mounted; see /var/log/glusterfs/mortar-restore.log" >&2; exit 1; }
  for attempt in $(seq 50) last; do
    [ $attempt != last ] || [ $kind = clear-restore ] || { echo "a brick of $volume does not respond" >&2; exit 1; }
    [ -n "$(unconnected $top)" ] || break
    sleep 0.2
  done
done
exec "$@"`;

const properties = [
  'ProtectSystem=strict',
  'PrivateTmp=yes',
  'ProtectHome=read-only',
  'ReadWritePaths=/run -/var/log/glusterfs',
];

export async function runRestoreStep(
  step: RestoreStep,
  volume: VolumeInfo,
  runCommand: RunCommand,
): Promise<Applied> {
  // Only where it is needed, because bricks let such a client pass their reserve and quotas.
  const isSquashed = ['server.root-squash', 'server.all-squash'].some((option) =>
    isOptionOn(volume, option, false),
  );
  const encoded = Buffer.from(JSON.stringify(step)).toString('base64');
  const program = [process.execPath, process.argv[1] ?? '', restoreWord, encoded];
  const args = [volume.name, isSquashed ? '--no-root-squash' : '--acl', step.kind, ...program];
  const isSaving = step.kind === 'restore-saved' && step.contentOf === step.destination;
  const writable = isSaving ? [`ReadWritePaths=-${savedRoot}/${step.volume}`] : [];
  const { ok, said, stdout, durationMs } = await runInUnit(
    { script, args, timeoutMs, maxOutputBytes: 256 * 1024, properties: [...properties, ...writable] },
    runCommand,
  );
  if (ok) return { kind: 'begun', message: stdout.trim() };
  const why = durationMs >= timeoutMs ? `this took more than ${timeoutMs / minuteMs} minutes` : said;
  return { kind: 'failed', message: why || 'the program was stopped' };
}

/** The program in the unit. Returns its exit code. */
export async function restoreProgram(encoded: string): Promise<number> {
  try {
    const step: RestoreStep = JSON.parse(Buffer.from(encoded, 'base64').toString());
    process.stdout.write(await carryOut(step, places));
    return 0;
  } catch (error) {
    process.stderr.write(forOperators(describeError(error)));
    return 1;
  }
}

export function carryOut(step: RestoreStep, at: Places): Promise<string> {
  if (step.kind === 'stage-saved') return stageParts(step, at);
  return step.kind === 'restore-saved' ? restore(step, at) : clearWorkDirectory(step, at);
}

/** Node has no name for EDQUOT, and the paths of descriptors mean nothing outside of this process. */
function forOperators(message: string): string {
  if (/system error -122\b/.test(message)) return 'the restored files would exceed a quota';
  return message.replaceAll(/\/proc\/\d+\/fd\/\d+\/?/g, '');
}
