// Has the reader carry out one task of a census on a brick.
import { join } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { dayMs, minuteMs } from '../../../../shared/lib/time.ts';
import { Compile } from '../../../../shared/model/compile.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { Comparison } from '../../../../shared/model/report/census.ts';
import { parseOrExplain } from '../../../../shared/protocol/valid-json.ts';
import { runReader } from '../../brick/run-reader.ts';
import type { HostEdges } from '../../host/host-edges.ts';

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
  const result = await runReader(
    'census',
    { ...own, task, brick: path, volumeId, volfile, report, sources },
    { timeoutMs: task === 'open' ? 10 * minuteMs : 7 * dayMs, ...(task === 'compare' && { unit: [] }) },
    runCommand,
  );
  if (task !== 'compare') return null;
  const parsed = parseOrExplain('the comparison', validator, JSON.stringify(result));
  if (!parsed.ok) throw new MortarError('command-failed', parsed.sentence);
  return parsed.value;
}
