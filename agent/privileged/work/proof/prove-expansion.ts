// Proves that an expanded volume works for a new client. What its options or its space do not allow is named in the result. A fault is
// tried again, until the coordinator gives up.

import { counted } from '../../../../shared/lib/counted.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { isOptionOn } from '../../../../shared/model/volume/volume.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { type Applied, refused, type Verb } from '../verb.ts';
import { volumeOfStep } from '../volume-of-step.ts';
import type { Trial } from './try-volume.ts';

/** The options, with their defaults, under which a test file is forbidden or would leave a trace. */
const noTestFile: readonly (readonly [option: string, byDefault: boolean, why: string])[] = [
  ['features.read-only', false, 'the volume is read-only'],
  ['features.worm', false, 'files of a WORM volume cannot be deleted'],
  ['features.worm-file-level', false, 'files of a WORM volume cannot be deleted'],
  ['features.trash-internal-op', false, 'it would stay in the trash'],
  ['features.ctime', true, 'with features.ctime off, it would change the times of the root'],
];

export const proveExpansion: Verb<'prove-expansion'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, edges) {
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    const { volume } = found;
    if (volume.status !== 'started')
      return proved(`nothing is proved, because ${volume.name} is not started`);
    if (volume.bricks.length <= step.brickCountBefore) return refused(`${volume.name} has no new bricks`);
    const whyNoFile = whyNoTestFile(volume);
    const writesFrom = whyNoFile === null ? step.brickCountBefore : volume.bricks.length;
    const input = { volume, writesFrom, storeDirectory: edges.storeDirectory };
    return edges.runTask('try-volume', input, { timeoutMs: 10 * minuteMs }).then(
      (trial) => judgeTrial(trial, whyNoFile),
      (error: unknown) => notProved(describeError(error)),
    );
  },
};

function whyNoTestFile(volume: VolumeInfo): string | null {
  return noTestFile.find(([option, usual]) => isOptionOn(volume, option, usual) !== usual)?.[2] ?? null;
}

/** A single file may have been damaged before the expansion, for example by a split-brain. */
function judgeTrial(trial: Trial, whyNoFile: string | null): Applied {
  const { directories, files, badDirectories, badFiles, refusals } = trial;
  const some = (paths: readonly string[]): string => paths.slice(0, 3).join(', ');
  if (badDirectories.length > 0) return notProved(`it cannot open ${some(badDirectories)}`);
  if (badFiles.length > 1 && files === 0) return notProved(`it cannot read ${some(badFiles)}`);
  const refusal = refusals.find((code) => code !== null);
  const whyUnwritten = refusal === undefined ? whyNoFile : `they refuse it: ${refusal}`;
  const read = `a new mount has reached all bricks, opened ${directories} ${directories === 1 ? 'directory' : 'directories'} and read ${counted(files, 'file')}`;
  const written =
    whyUnwritten === null
      ? 'a test file was written to the new bricks, read and removed'
      : `not proved: that the new bricks store a file, because ${whyUnwritten}`;
  return proved(
    [read, written, ...(badFiles.length > 0 ? [`it cannot read ${some(badFiles)}`] : [])].join('; '),
  );
}

function proved(message: string): Applied {
  return { kind: 'begun', message };
}

function notProved(why: string): Applied {
  return {
    kind: 'busy',
    message: `the bricks were added, but a new mount does not work: ${why}`.slice(0, 2_000),
  };
}
