// Which files of a leaving brick count as moved, on real directories. lab/moves/old-copies.test.ts has real subvolumes.
import { expect, test } from 'vitest';
import { allMoved, findUnmoved } from '../../../../../agent/privileged/work/volumes/find-unmoved.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import { describeWithAttributes } from '../../brick/entries/scratch-brick.ts';
import { scratchVolume, volumeName } from '../copies/scratch-volume.ts';

const file = (name: string, gfid: number): string => `echo text >./${name}; adopt ./${name} ${gfid}`;
const link = 'ln -s nowhere f; adopt f 3';
const oldCopy = (name: string, gfid: number): string => `${file(name, gfid)}; mark 3644 ./${name}`;

function search(leaving: string, ...staying: string[]) {
  const volume = scratchVolume(leaving, ...staying);
  const step = { volume: volumeName, path: volume.bricks[0].brick } as StepOf<'check-emptied'>;
  return findUnmoved(step, { timeoutMs: 60_000, maxOutputBytes: 1024 }, volume);
}

describeWithAttributes('the search for files that have not moved', () => {
  test.each([
    ['a link of GlusterFS', 'touch f; mark 1000 f', ['']],
    ['an old copy', oldCopy('f', 3), [file('f', 3)]],
    ['an old copy with an odd name', oldCopy('"$odd"', 3), [file('"$odd"', 3)]],
    ['a symbolic link that has moved', link, [link]],
    ['old copies of two subvolumes', `${oldCopy('f', 3)}; ${oldCopy('g', 4)}`, [file('f', 3), file('g', 4)]],
  ])('skips %s', async (_, leaving, staying) => {
    expect(await search(leaving, ...staying)).toMatchObject({ ok: true, stdout: allMoved });
  });

  test.each([
    ['a file without marks', file('f', 3), [file('f', 3)]],
    ['a marked only copy', oldCopy('f', 3), ['', '']],
    ['an only copy with the mode of a link', `${file('f', 3)}; mark 1000 f`, ['']],
    ['a file whose new copy is incomplete', oldCopy('f', 3), [`${file('f', 3)}; mark 1000 f`]],
    ['a file whose name another one has', oldCopy('f', 3), [file('f', 4)]],
    ['a symbolic link that has not moved', link, ['']],
    ['a symbolic link without a gfid', 'ln -s nowhere f', ['ln -s nowhere f']],
    [
      'an only copy among old ones',
      `${oldCopy('e', 2)}; ${oldCopy('f', 3)}; ${oldCopy('g', 4)}`,
      [file('e', 2), file('g', 4)],
    ],
    ['an only copy if no subvolume stays', oldCopy('f', 3), []],
  ])('reports %s', async (_, leaving, staying) => {
    expect(await search(leaving, ...staying)).toMatchObject({ ok: true, stdout: '/f' });
  });

  test('reports one of more doubtful files than a killed move leaves', async () => {
    const result = await search('mkfifo $(seq -f f%g 1001)', 'touch ../down');
    expect(result).toMatchObject({ ok: true, stdout: expect.stringMatching(/^\/f\d+$/) });
  });

  test('does not count the leaving subvolume if it is named by the translator above it', async () => {
    const volume = scratchVolume(oldCopy('f', 3), '');
    volume.bricks[0].sh(`sed -i '/decommissioned/s/$/-ahead/' ../store/vols/*/*.vol`);
    const step = { volume: volumeName, path: volume.bricks[0].brick } as StepOf<'check-emptied'>;
    const result = await findUnmoved(step, { timeoutMs: 60_000, maxOutputBytes: 1024 }, volume);
    expect(result).toMatchObject({ ok: true, stdout: '/f' });
  });

  test('fails while a subvolume is down', async () => {
    const result = await search(oldCopy('f', 3), `${file('f', 3)}; touch ../down`);
    expect(result).toMatchObject({
      ok: false,
      stdout: '',
      said: expect.stringContaining('cannot be mounted'),
    });
  });
});
