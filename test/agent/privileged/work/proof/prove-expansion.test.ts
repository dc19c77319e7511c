// What a proof concludes from its trial, and when it writes no file.
import { expect, onTestFinished, test } from 'vitest';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { Trial } from '../../../../../agent/privileged/work/proof/try-volume.ts';
import type { Step } from '../../../../../shared/model/plan/step.ts';
import { answerTasks } from '../../../../support/agent/answer-tasks.ts';
import { glusterFixture } from '../../gluster-stand-in.ts';
import { openVerbs } from '../verbs-on-stand-in.ts';

const volumeId = '428170b9-ae3c-412e-93d4-375eb2e34b6b';
const step = {
  kind: 'prove-expansion',
  server: 'fx1',
  volume: 'dist',
  volumeId,
  brickCountBefore: 1,
} as Step;
const good: Trial = { directories: 2, files: 1, badDirectories: [], badFiles: [], refusals: [null] };

async function prove(trial: Partial<Trial> | Error, option = 'user.note', value = 'on') {
  const setting = `<option><name>${option}</name><value>${value}</value></option>`;
  let writes = false;
  const { edges, close } = await openVerbs(
    { info: glusterFixture('volume-info-after-busy.xml').replace(/<option>.*?<\/option>/s, setting) },
    {
      runTask: answerTasks({
        'try-volume'({ volume, writesFrom }) {
          writes = writesFrom < volume.bricks.length;
          if (trial instanceof Error) throw trial;
          return { ...good, ...trial };
        },
      }),
    },
  );
  onTestFinished(close);
  return { ...(await runStep(step, edges)), writes };
}

test.each<[Partial<Trial> | Error, string, string]>([
  [{}, 'done', 'opened 2 directories and read 1 file; a test file was written'],
  [
    { refusals: [null, 'ENOSPC'] },
    'done',
    'not proved: that the new bricks store a file, because they refuse it: ENOSPC',
  ],
  [{ badFiles: ['/a (EIO)'] }, 'done', 'it cannot read /a (EIO)'],
  [{ files: 0, badFiles: ['/a (EIO)', '/b (EIO)'] }, 'busy', 'it cannot read /a (EIO), /b (EIO)'],
  [{ badDirectories: ['/old (ESTALE)'] }, 'busy', 'it cannot open /old (ESTALE)'],
  [new Error('a brick does not respond'), 'busy', 'a brick does not respond'],
])('the trial %j is %s', async (trial, kind, words) => {
  expect(await prove(trial)).toEqual({ kind, message: expect.stringContaining(words), writes: true });
});

test.each([
  ['features.read-only', 'on'],
  ['features.worm', 'enable'],
  ['features.worm-file-level', 'on'],
  ['features.trash-internal-op', 'on'],
  ['features.ctime', 'off'],
])('with %s %s, nothing is written', async (option, value) => {
  expect(await prove({ refusals: [] }, option, value)).toEqual({
    kind: 'done',
    message: expect.stringContaining('not proved'),
    writes: false,
  });
});
