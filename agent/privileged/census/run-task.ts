// Runs the program in agent/census for one task of a brick.
import { join } from 'node:path';
import { MortarError } from '../../../shared/lib/errors.ts';
import { dayMs, minuteMs } from '../../../shared/lib/time.ts';
import { Compile } from '../../../shared/model/compile.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { Comparison } from '../../../shared/model/report/census.ts';
import { parseOrExplain } from '../../../shared/protocol/valid-json.ts';
import { onOneLine } from '../../../shared/runtime/run-command.ts';
import type { HostEdges } from '../host-edges.ts';
import { runInUnit } from '../run-in-unit.ts';

export const censusProgram = '/usr/lib/mortar/census';
const python = '/usr/bin/python3';
const validator = Compile(Comparison);

export type TaskEdges = Pick<HostEdges, 'runCommand' | 'stateDirectory' | 'storeDirectory'>;

/** Returns the result of `compare`, or null for another task. Throws MortarError. */
export async function runTask(
  { task, path, census, volume, volumeId, sources = [] }: StepOf<'take-census'>,
  own: { readonly key: string; readonly ownsChangelog: boolean },
  { runCommand, stateDirectory, storeDirectory }: TaskEdges,
): Promise<Comparison | null> {
  const volfile = join(storeDirectory, `vols/${volume}/trusted-${volume}.tcp-fuse.vol`);
  const report = join(stateDirectory, `moves/${census}.txt`);
  const values = [{ ...own, volumeId, volfile, report }, ...sources].map((each) => JSON.stringify(each));
  const args = ['-BS', censusProgram, task, path, ...values];
  const limits = { timeoutMs: task === 'open' ? 10 * minuteMs : 7 * dayMs, maxOutputBytes: 256 * 1024 };
  if (task !== 'compare') {
    const { code, stderr } = await runCommand({ file: python, args, ...limits });
    if (code !== 0) throw failure(onOneLine(stderr, 500));
    return null;
  }
  const unit = { script: `exec ${python} "$@"`, args, properties: ['PrivateTmp=yes'], ...limits };
  const { ok, said, stdout } = await runInUnit(unit, runCommand);
  if (!ok) throw failure(said);
  const parsed = parseOrExplain('the comparison', validator, stdout);
  if (!parsed.ok) throw failure(parsed.sentence);
  return parsed.value;
}

function failure(said: string): MortarError {
  return new MortarError('command-failed', said || 'the program was stopped');
}
