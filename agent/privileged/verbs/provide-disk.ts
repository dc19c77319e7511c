// Creates, enlarges or removes a logical volume of LVM. Only names that the coordinator has chosen are affected, and LVM itself refuses to
// remove a volume that is mounted.
import { MortarError } from '../../../shared/lib/errors.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { type Applied, refused, type StepEdges, type Verb } from './verb.ts';

type ProvideDisk = StepOf<'provide-disk'>;

const directory = '/usr/sbin';
/** LVM waits for other LVM commands, and zeroes the first sectors. */
const limits = { timeoutMs: 100_000, maxOutputBytes: 64 * 1024 };

export const provideDisk: Verb<'provide-disk'> = {
  async isDone(step, edges) {
    const sizeBytes = await sizeOf(step, edges);
    return step.sizeBytes === null ? sizeBytes === null : sizeBytes !== null && sizeBytes >= step.sizeBytes;
  },

  async apply(step, edges): Promise<Applied> {
    const { name, volumeGroup, sizeBytes } = step;
    if (volumeGroup === null) return refused(`${name} is not a logical volume`);
    const target = `${volumeGroup}/${name}`;
    if (sizeBytes === null) return run('lvremove', ['--yes', target], edges);
    // LVM only accepts whole sectors, and rounds up to whole extents.
    const size = `--size=${Math.ceil(sizeBytes / 1024 ** 2)}m`;
    if ((await sizeOf(step, edges)) !== null) return run('lvextend', [size, target], edges);
    if (step.mustExist === true) {
      const message = `the logical volume ${target} no longer exists: check whether it was renamed or removed`;
      return { kind: 'failed', message };
    }
    // The volume consists of free space. Old signatures in it would prevent it from being formatted.
    const cleaning = ['--yes', '--zero=y', '--wipesignatures=y'];
    return run('lvcreate', [...cleaning, `--name=${name}`, size, volumeGroup], edges);
  },
};

/** Returns the size of the logical volume in bytes; null if it does not exist. */
async function sizeOf({ name, volumeGroup }: ProvideDisk, { runCommand }: StepEdges): Promise<number | null> {
  if (volumeGroup === null) return null;
  const format = ['--noheadings', '--nosuffix', '--units=b', '--options=lv_size'];
  const { code, stdout, stderr } = await call(
    'lvs',
    [...format, `--select=lv_name=${name}`, volumeGroup],
    runCommand,
  );
  if (code !== 0)
    throw new MortarError('command-failed', `lvs ${volumeGroup}: ${stderr.trim().slice(0, 500)}`);
  const text = stdout.trim();
  if (text === '') return null;
  const sizeBytes = Number(text);
  if (Number.isSafeInteger(sizeBytes)) return sizeBytes;
  throw new MortarError('bad-output', `lvs reports "${text.slice(0, 100)}" as the size of ${name}`);
}

async function run(program: string, args: readonly string[], { runCommand }: StepEdges): Promise<Applied> {
  const result = await call(program, args, runCommand);
  if (result.isTimedOut) return { kind: 'unknown', message: `${program} did not end within 100s` };
  if (result.code === 0) return { kind: 'applied', message: result.stdout.trim().slice(0, 1000) };
  const words = result.stderr.trim() || `it ended with ${result.code}`;
  return { kind: 'failed', message: `${program} ${args.join(' ')}: ${words.slice(0, 1000)}` };
}

function call(program: string, args: readonly string[], runCommand: RunCommand) {
  return runCommand({ file: `${directory}/${program}`, args, ...limits });
}
