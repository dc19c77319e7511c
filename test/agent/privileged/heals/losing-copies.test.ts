// The verbs that give up copies, on a real directory.
import { expect, test } from 'vitest';
import { runStep, type StepResult } from '../../../../agent/privileged/verbs/run-step.ts';
import type { StepEdges } from '../../../../agent/privileged/verbs/verb.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { LosingCopy } from '../../../../shared/model/plan/copy-steps.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { gfidOf } from '../../../support/reports/inspected-state.ts';
import { describeWithAttributes, oddName } from '../entries/scratch-brick.ts';
import { markedBrick, partner } from './marked-brick.ts';

const file = 'echo mine >"./$odd"; touch -d @1 "./$odd"; adopt "./$odd" 2; mark "./$odd" 2 3 4 0';
const name: LosingCopy = {
  gfid: gfidOf(2),
  path: oddName,
  shown: { sizeBytes: 5, modifiedAt: 1_000 },
  loses: { kind: 'name' },
};
const content: LosingCopy = { ...name, loses: { kind: 'content', winner: partner, aspects: ['data'] } };
const remains: LosingCopy = { ...name, path: null, loses: { kind: 'remains' } };
const saved = 'cat ../saved/vol1/*.tar | tar -xiO | sort -u';

function brickWith(setup: string, copy: LosingCopy) {
  const { place, edges, sh } = markedBrick(setup);
  /** The step ends after `programs` programs, as in a crash. */
  function run(kind: 'save-copies' | 'discard-copies', programs = Infinity): Promise<StepResult> {
    let count = 0;
    const runCommand: RunCommand = async (command) => {
      const result = await edges.runCommand(command);
      if (++count >= programs) throw new Error('killed');
      return result;
    };
    return runStep({ kind, server: 'gluster1' as ServerName, ...place, copies: [copy] }, {
      ...edges,
      runCommand,
    } as StepEdges);
  }
  return { run, sh };
}

describeWithAttributes('a losing copy', () => {
  test.each<[string, string, LosingCopy, string, string]>([
    [
      'content',
      file,
      content,
      'getfattr -e hex -n trusted.afr.vol1-client-5 "./$odd" | grep -o "0x.*"',
      '0x000000000000000400000000',
    ],
    ['a name', file, name, 'ls; ls .glusterfs/00/00', gfidOf(1)],
    ['remains', `${file}; rm "./$odd"`, remains, 'find . -type f', ''],
    [
      'a directory',
      'mkdir d; adopt d 2; echo mine >d/a; adopt d/a 3 2; ln -s ../../outside d/out',
      { ...name, path: 'd', shown: null },
      'ls; cat ../outside/secret',
      'confidential',
    ],
  ])(
    'is saved, wherever the discard of %s is interrupted',
    async (_, setup, copy, look, wanted) => {
      for (let programs = 1, isDone = false; !isDone; programs += 1) {
        const { run, sh } = brickWith(setup, copy);
        isDone = (await run('discard-copies', programs)).kind === 'done';
        expect(await run('discard-copies')).toMatchObject({ kind: 'done' });
        expect([sh(look), sh(saved)]).toEqual([wanted, 'mine']);
      }
    },
    60_000,
  );

  test.each<[string, string, LosingCopy]>([
    ['it was written', `${file}; echo more >>"./$odd"`, name],
    ['its content was written', `${file}; echo more >>"./$odd"`, content],
    ['another file has its name', file, { ...name, gfid: gfidOf(3) }],
    ['it has a name again', file, remains],
    [
      'its directory is now a link',
      'adopt ../outside/secret 2; ln -s ../outside d',
      { ...name, path: 'd/secret', shown: null },
    ],
  ])('is left alone if %s', async (_, setup, copy) => {
    const { run, sh } = brickWith(setup, copy);
    const everything = 'find .. -printf "%i %C@\\n"';
    const before = sh(everything);
    expect(await run('save-copies')).toMatchObject({
      kind: 'refused',
      message: expect.stringContaining('has changed'),
    });
    await run('discard-copies');
    expect(sh(everything)).toBe(before);
  });
});
