// What clients do to a suspect or a known difference between two looks must not make it count as equal.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { isDirectory, pathOf } from '../../../../../agent/privileged/brick/entry.ts';
import { asUuid, handleOf } from '../../../../../agent/privileged/brick/handles.ts';
import { openTree } from '../../../../../agent/privileged/brick/tree.ts';
import type { ScrubScope } from '../../../../../shared/model/plan/scrub-steps.ts';
import type { ScrubResult } from '../../../../../shared/model/report/scrub.ts';
import { makeScrubBricks } from '../../../../support/agent/scrub-bricks.ts';

const changeByte = 'printf X | dd of=1/d/f conv=notrunc status=none';

/** Bricks with `/d/f` and `fault`. `client` runs a script on all of them, and keeps the handles as GlusterFS does. */
function bricksWith(fault: string, scope: Partial<ScrubScope> = {}, hasPlaces = true) {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-scrub-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const bricks = makeScrubBricks(directory, 3, scope);
  const onAll = (script: string) => bricks.sh(`for brick in 0 1 2; do (cd $brick; ${script}); done`);
  const client = (script: string): void => {
    onAll(script);
    const commands: string[] = [];
    for (const brick of ['0', '1', '2'])
      for (const entry of openTree(join(directory, brick)).walk({ gfid: true })) {
        if (!entry.gfid || !entry.parent?.gfid) continue;
        const [path, handle] = [`${brick}/${pathOf(entry)}`, handleOf(brick, entry.gfid)];
        const target = handleOf('', entry.parent.gfid).replace('/.glusterfs', '../..');
        const link = isDirectory(entry) ? `ln -sfn ${target}/${basename(path)}` : `ln -f ${path}`;
        commands.push(`mkdir -p ${dirname(handle)}; [ ${path} -ef ${handle} ] || ${link} ${handle}`);
        const place = Buffer.from(`${asUuid(entry.parent.gfid)}/${entry.name}`).toString('hex');
        if (hasPlaces && !isDirectory(entry)) bricks.setAttribute(path, 'trusted.gfid2path.1', place);
      }
    bricks.sh(commands.join('\n'));
  };
  onAll('mkdir d .trashcan; echo text >d/f');
  bricks.stamp();
  client('true');
  bricks.sh(fault);
  return { ...bricks, client, onAll };
}

function linesOf({ differences, busy, healing, unreadable }: ScrubResult): string[] {
  return [
    ...differences.map(({ path, aspects }) => `${path} ${aspects}`),
    ...[busy, healing, unreadable].flatMap(({ examples }) => examples.map((path) => `${path} unjudged`)),
  ];
}

describe.runIf(process.getuid?.() === 0)('between two looks', { timeout: 120_000 }, () => {
  describe.each(['a suspect', 'a known difference'])('%s', (what) => {
    test.each([
      ['is renamed', changeByte, 'mv d/f g', ['/g content']],
      ['is rotated', changeByte, 'mv d/f d/f.1; touch d/f', ['/d/f.1 content']],
      ['moves with its directory', changeByte, 'mv d e', ['/e/f content']],
      ['is missing on a brick, and moves', 'rm 1/d/f', 'mv d e', ['/e/f name']],
      ['has no gfid, and moves', 'mkdir 1/d/x; touch 1/d/x/y', 'mv d e', ['/e/x name']],
      ['is a directory, and is renamed', 'chown 7 1/d', 'mv d e', ['/e metadata']],
      ['goes to the trash', changeByte, 'mv d/f .trashcan/f_$((brick / 2))', []],
      ['is deleted', changeByte, 'rm d/f', []],
      ['is deleted with its directory', changeByte, 'rm -r d', []],
      ['is rewritten and renamed', changeByte, 'echo new >d/f; mv d/f g', []],
    ])('%s', (_, fault, change, lines) => {
      const bricks = bricksWith(fault);
      if (what === 'a known difference') expect(bricks.scrub().differing).toBe(1);
      let isDue = true;
      const result = bricks.scrub((_, round) => {
        if (round > 1 && isDue) bricks.client(change);
        isDue &&= round === 1;
      });
      expect(linesOf(result)).toEqual(lines);
    });
  });

  test('a difference whose new name is unknown stays unjudged', () => {
    const bricks = bricksWith(changeByte, {}, false);
    bricks.scrub();
    bricks.client('mv d/f g');
    for (const result of [bricks.scrub(), bricks.scrub()])
      expect([linesOf(result), result.unconfirmed]).toEqual([['/d/f unjudged'], 1]);
    bricks.client('rm g');
    expect(linesOf(bricks.scrub())).toEqual([]);
  });

  test('a difference that is renamed before each round is unjudged, and is found when it rests', () => {
    const bricks = bricksWith(changeByte);
    const { round: first } = bricks.scrub();
    const result = bricks.scrub((position, round) => position === 0 && bricks.client(`mv d/* d/${round}`));
    expect(result).toMatchObject({ round: first + 5, differing: 0, unconfirmed: 1 });
    expect(linesOf(bricks.scrub())).toEqual([`/d/${result.round} content`]);
  });

  test('a difference that takes the name of another is found there', () => {
    const bricks = bricksWith(`${changeByte}; touch ?/d/f {0,1,2}/g; chown 7 2/g`);
    expect(bricks.scrub().differing).toBe(2);
    bricks.client('mv d/f g');
    expect(linesOf(bricks.scrub())).toEqual(['/g content']);
  });

  test('a difference that gets busy is counted until it is replaced, unlike other busy files', () => {
    const bricks = bricksWith(`${changeByte}; touch {0,1,2}/log`);
    const append = (names: string) => () => bricks.onAll(`echo line | tee -a ${names}`);
    expect(linesOf(bricks.scrub(append('log')))).toEqual(['/d/f content', '/log unjudged']);
    expect(bricks.scrub(append('log d/f'))).toMatchObject({ busy: { count: 2 }, unconfirmed: 1 });
    bricks.client('rm d/f; touch d/f');
    expect(bricks.scrub(append('log d/f')).unconfirmed).toBeUndefined();
  });
});
