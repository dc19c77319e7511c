// Which copy of a half-moved file survives its repair, on real directories. lab/remedies/half-moved.test.ts has a real move.
import { expect, test } from 'vitest';
import { readGraph } from '../../../../../agent/privileged/mount/volume-graph.ts';
import type { FileWork } from '../../../../../agent/privileged/work/copies/file-work.ts';
import { settleMoves } from '../../../../../agent/privileged/work/copies/settle-moves.ts';
import type { RepairFiles } from '../../../../../shared/model/plan/repair-files.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { describeWithAttributes } from '../../brick/entries/scratch-brick.ts';
import { type ScratchVolume, scratchVolume, volumeName } from './scratch-volume.ts';

const file = (text: string, time = 100, gfid = 3): string =>
  `mkdir d; adopt d 2; printf '${text}' >d/f; adopt d/f ${gfid} 2; chmod 644 d/f; touch -d @${time} d/f`;
const old = `${file('text')}; mark 3644 d/f`;
const nothing = 'mkdir d; adopt d 2';
/** Its mode, its content, and whether it points to another subvolume. */
const show = `stat -c %a d/f; cat d/f; getfattr -m linkto d/f | grep -o linkto || true`;
const untouched = '3644\ntextlinkto';

async function settle({ bricks: [own], storeDirectory, runCommand }: ScratchVolume) {
  const files = [{ sign: 'half-moved', path: 'd/f', gfid: '00000000-0000-0000-0000-000000000003' }];
  const step = { volume: volumeName, path: own.brick, position: 0, stage: 'settle', files } as RepairFiles;
  const graph = await readGraph(volumeName, { filesystem: systemFilesystem, storeDirectory });
  const work: FileWork = { ...own.edges, runCommand, step, graph, hasTimes: true };
  return settleMoves(work);
}

describeWithAttributes('a half-moved file', () => {
  test.each([
    ['has no other copy', nothing],
    ['has only a link elsewhere', `${file('')}; mark 1000 d/f`],
    ['was copied in part', `${file('te', 200)}; mark 1000 d/f`],
    ['was copied in full, but not released', `${file('text', 200)}; mark 1000 d/f`],
  ])('is kept and loses its marks if it %s', async (_, other) => {
    const volume = scratchVolume(old, other, nothing);
    expect(await settle(volume)).toMatchObject({ kind: 'begun' });
    expect(volume.bricks[0].sh(show)).toBe('644\ntext');
  });

  test.each([
    ['the next', [file('newer', 200), nothing]],
    ['the last', [nothing, file('newer', 200)]],
  ])('is saved and deleted if %s subvolume has the complete copy', async (_, others) => {
    const volume = scratchVolume(old, ...others);
    expect(await settle(volume)).toMatchObject({ kind: 'begun' });
    expect(volume.bricks.map(({ sh }) => sh('find d -type f -exec cat {} +')).join('')).toBe('newer');
    expect(volume.bricks[0].sh('ls d; tar -xOf ../saved/films/*.tar')).toBe('text');
  });

  test.each([
    ['another file has the same name', file('else', 200, 4)],
    ['the old copy was written last', file('stale', 50)],
    ['the same time and different sizes', file('te')],
    ['both copies have marks', `${file('text', 200)}; mark 3644 d/f`],
  ])('is left alone if %s', async (doubt, other) => {
    const volume = scratchVolume(old, other);
    expect(await settle(volume)).toEqual({ kind: 'failed', message: expect.stringContaining(doubt) });
    expect(volume.bricks[0].sh(show)).toBe(untouched);
  });

  test('is left alone if it has another name', async () => {
    const volume = scratchVolume(`${old}; ln d/f d/second`, file('newer', 200));
    expect(await settle(volume)).toEqual({ kind: 'failed', message: expect.stringContaining('hard link') });
    expect(volume.bricks[0].sh(show)).toBe(untouched);
  });

  test('is left alone if a subvolume is down', async () => {
    const volume = scratchVolume(old, `${file('newer', 200)}; touch ../down`);
    await expect(settle(volume)).rejects.toThrow('cannot be mounted');
    expect(volume.bricks[0].sh(show)).toBe(untouched);
  });

  test('is left alone if it cannot be saved', async () => {
    const volume = scratchVolume(`${old}; touch ../saved`, file('newer', 200));
    expect(await settle(volume)).toMatchObject({ kind: 'failed' });
    expect(volume.bricks[0].sh(show)).toBe(untouched);
  });

  test('is left alone if it is written after the comparison', async () => {
    const volume = scratchVolume(old, file('newer', 200));
    const [own, other] = volume.bricks;
    other?.sh(`echo 'printf more >>${own.brick}/d/f' >../on-mount`);
    expect(await settle(volume)).toEqual({
      kind: 'failed',
      message: expect.stringContaining('just changed'),
    });
    expect(own.sh('cat d/f')).toMatch(/^text(more)+$/);
  });
});
