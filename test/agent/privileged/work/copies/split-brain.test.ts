// The verbs that give up copies, on a real directory.
import { describe, expect, test } from 'vitest';
import { runStep, type StepResult } from '../../../../../agent/privileged/orders/run-step.ts';
import type { ServerName } from '../../../../../shared/model/names.ts';
import type { LosingCopy } from '../../../../../shared/model/plan/copy-steps.ts';
import { gfidOf } from '../../../../support/reports/inspected-state.ts';
import { describeWithAttributes, holdOpen, oddName } from '../../brick/entries/scratch-brick.ts';
import { markedBrick, partner } from '../heals/marked-brick.ts';
import { beforeSync, withRepairs } from './scratch-set.ts';

const file = 'echo mine >"./$odd"; touch -d @1 "./$odd"; adopt "./$odd" 2; mark "./$odd" 2 3 4 0';
const rival = `${file}; kept "$odd" 9`;
const twin = `${file}; kept "$odd" 2`;
const name: LosingCopy = {
  gfid: gfidOf(2),
  path: oddName,
  shown: { sizeBytes: 5, modifiedAt: 1_000 },
  loses: { kind: 'name' },
};
const content: LosingCopy = { ...name, loses: { kind: 'content', winner: partner, aspects: ['data'] } };
const remains: LosingCopy = { ...name, path: null, loses: { kind: 'remains' } };
const saved = 'cat ../saved/vol1/*.tar | tar -xiO | sort -u';

const kept = { brick: partner, gfid: gfidOf(9), sizeBytes: 5, blamesLoser: false };
const keptTwin = { ...kept, gfid: gfidOf(2), blamesLoser: true };
const everything = 'find . -printf "%i %C@\\n"';

function brickWith(setup: string, copy: LosingCopy) {
  const { place, edges, sh } = markedBrick(setup);
  function run(kind: 'save-copies' | 'discard-copies'): Promise<StepResult> {
    const step = { kind, server: 'gluster1' as ServerName, ...place, position: 0, copies: [copy] };
    return runStep(step, withRepairs(edges));
  }
  return { run, sh };
}

describeWithAttributes('a losing copy', () => {
  test.each<[string, string, LosingCopy, string, string]>([
    [
      'content',
      twin,
      { ...content, kept: keptTwin },
      'getfattr -e hex -n trusted.afr.vol1-client-5 "./$odd" | grep -o "0x.*"',
      '0x000000000000000400000000',
    ],
    ['a name', rival, { ...name, kept }, 'ls; ls .glusterfs/00/00', gfidOf(1)],
    ['remains', `${file}; rm "./$odd"`, remains, 'find . -type f', ''],
    [
      'a directory',
      'mkdir d; adopt d 2; echo mine >d/a; adopt d/a 3 2; ln -s ../../outside d/out; kept d 9',
      { ...name, path: 'd', shown: null, kept: { ...kept, sizeBytes: null } },
      'ls; cat ../outside/secret',
      'confidential',
    ],
  ])('is saved, wherever the discard of %s is interrupted', async (_, setup, copy, look, wanted) => {
    for (let number = 1, isDone = false; !isDone; number += 1) {
      const { run, sh } = brickWith(setup, copy);
      {
        using _ = beforeSync(number, () => Promise.reject(new Error('killed')));
        isDone = (await run('discard-copies')).kind === 'done';
      }
      expect(await run('discard-copies')).toMatchObject({ kind: 'done' });
      expect([sh(look), sh(saved)]).toEqual([wanted, 'mine']);
    }
  });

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
    const all = `cd ..; ${everything}`;
    const before = sh(all);
    expect(await run('save-copies')).toMatchObject({
      kind: 'failed',
      message: expect.stringContaining('has changed'),
    });
    await run('discard-copies');
    expect(sh(all)).toBe(before);
  });

  const partnerDoes = (script: string): string => `; (cd ../vol1-client-5; ${script})`;

  test.each<[string, string, LosingCopy]>([
    ['is gone', file, { ...name, kept }],
    ['is the same file', twin, { ...name, kept }],
    ['is another file', `${file}; kept "$odd" 8`, { ...name, kept }],
    ['was emptied', rival + partnerDoes(': >"./$odd"'), { ...name, kept }],
    ['has lost its content', file, { ...content, kept: keptTwin }],
    [
      'has given way',
      twin + partnerDoes('setfattr -x trusted.afr.vol1-client-0 "./$odd"'),
      { ...content, kept: keptTwin },
    ],
    [
      'was overwritten by a heal in the other direction',
      `${twin}; mark "./$odd" 2 0 0 0${partnerDoes('setfattr -x trusted.afr.vol1-client-0 "./$odd"')}`,
      { ...content, kept: { ...keptTwin, modifiedAt: 2_000 } },
    ],
  ])('stays, and ends the plan, if the chosen copy %s', async (_, setup, copy) => {
    const { run, sh } = brickWith(setup, copy);
    const before = sh(everything);
    expect(await run('discard-copies')).toMatchObject({
      kind: 'failed',
      message: expect.stringContaining('to be kept'),
    });
    expect(sh(everything)).toBe(before);
  });

  describe.each<[string, 'data' | 'metadata', string, string]>([
    ['has the size and time of the chosen one', 'data', 'echo mine', 'echo kept'],
    ['differs in its mode', 'metadata', 'chmod 600 "./$odd"; echo mine', 'chmod 644 "./$odd"; echo mine'],
  ])('that %s', (_, aspect, asLoser, asKept) => {
    const become = (state: string): string => `${state} >"./$odd"; touch -d @1 "./$odd"`;
    const cleared = 'setfattr -x trusted.afr.vol1-client-5 "./$odd"';
    const healed = `${cleared}${partnerDoes('setfattr -x trusted.afr.vol1-client-0 "./$odd"')}`;

    test.each([
      ['failed', 'the other way', healed + partnerDoes(become(asLoser))],
      ['done', 'as chosen', `${healed}; ${become(asKept)}`],
      ['done', 'in part', cleared],
    ])('is %s after a heal %s', async (kind, _way, heal) => {
      const { run, sh } = brickWith(`${twin}; ${become(asLoser)}${partnerDoes(become(asKept))}`, {
        ...content,
        loses: { kind: 'content', winner: partner, aspects: [aspect] },
        kept: { ...keptTwin, modifiedAt: 1_000 },
      });
      expect(await run('save-copies')).toMatchObject({ kind: 'done' });
      sh(heal);
      expect(await run('discard-copies')).toMatchObject({ kind });
      expect(sh('find ../saved -name "*.witness" | wc -l')).toBe(kind === 'done' ? '0' : '1');
    });
  });

  test('stays if the step names no copy that is to be kept', async () => {
    const { run, sh } = brickWith(rival, name);
    const before = sh(everything);
    expect(await run('discard-copies')).toMatchObject({ kind: 'refused' });
    expect(sh(everything)).toBe(before);
  });

  test('keeps its content while a brick has it open', async () => {
    const { run, sh } = brickWith(twin, content);
    holdOpen({ sh }, '"./$odd"');
    const before = sh(everything);
    expect(await run('discard-copies')).toMatchObject({
      kind: 'busy',
      message: expect.stringContaining('open'),
    });
    expect(sh(everything)).toBe(before);
  });

  test('keeps a directory that has gained a file', async () => {
    const tree = { files: 1, bytes: 100, newestAt: Date.now() + 60_000, examples: [], sharded: [] };
    const { run, sh } = brickWith('mkdir d; adopt d 2; touch d/a d/b; kept d 9', {
      ...name,
      path: 'd',
      shown: null,
      tree,
    });
    expect(await run('discard-copies')).toMatchObject({ kind: 'failed' });
    expect(sh('echo d/*')).toBe('d/a d/b');
  });

  test.each([
    ['', `${gfidOf(3)}.1`],
    ['touch ../vol1-client-5/.gfid/$(gfid 2)', `${gfidOf(2)}.1 ${gfidOf(2)}.12 ${gfidOf(3)}.1`],
  ])('has its shards listed, which only go after the file (%#)', async (more, left) => {
    const shards = 'mkdir .shard; for name in $(gfid 2).{1,12} $(gfid 3).1; do echo mine >.shard/$name; done';
    const loses = { kind: 'shards', sizeBytes: 99, blockBytes: 8 } as const;
    const { run, sh } = brickWith(`${shards}; ${more}`, { ...name, loses, group: '0123456789abcdef' });
    for (const kind of ['save-copies', 'discard-copies'] as const)
      expect(await run(kind)).toMatchObject({ kind: 'done' });
    expect([sh('ls .shard | xargs'), sh(saved)]).toEqual([left, 'mine']);
    expect(JSON.parse(sh('cat $(grep -l shard-list ../saved/vol1/*.json)'))).toMatchObject({
      volumePath: oddName,
      sizeBytes: 99,
      group: { id: '0123456789abcdef', subvolume: 0, subvolumes: 1 },
      shards: { blockBytes: 8, archives: [{ index: 1 }, { index: 12 }] },
    });
  });
});
