// The repair of differing copies must not overwrite or cut what it has not saved. Scratch bricks stand in for the mounts of single bricks.
import { expect, test, vi } from 'vitest';
import { checkLookup } from '../../../../../agent/privileged/work/copies/check-lookup.ts';
import { createComparer } from '../../../../../agent/privileged/work/copies/executor/compare-copies.ts';
import type { CopyChange } from '../../../../../shared/model/plan/level-copies.ts';
import { gfidOf } from '../../../../support/reports/inspected-state.ts';
import { describeWithAttributes, holdOpen } from '../../brick/entries/scratch-brick.ts';
import { scratchSet, workOn } from './scratch-set.ts';

const gfid = gfidOf(7);

describeWithAttributes('a name that a brick lacks', () => {
  const check = (kept: string, lacking: string, known: string | null) => {
    const set = scratchSet('pair', `mkdir new; ${kept}`, lacking);
    const work = workOn(set.brickAt(0), {
      rootOf: async (part) => set.brickAt(part === 'own' ? 0 : 1).brick,
    });
    return checkLookup({ path: 'new/f', gfid: known, source: work.own }, createComparer(work.clock), work);
  };
  const short = 'echo new >new/f; named new/f 7';

  test.each([gfid, null])(
    'is not looked up if the brick has other content under another name (%s)',
    async (known) => {
      await expect(check(short, 'echo old and longer >f; named f 7', known)).rejects.toThrow(
        /15 B instead of 4 B under another name/,
      );
      await expect(check(short, 'echo old >f; named f 7', known)).rejects.toThrow(
        /other content under another name/,
      );
    },
  );

  test('is not looked up if it is a directory that has moved below a missing one', async () => {
    await expect(check('mkdir new/f; named new/f 7', 'mkdir f; named f 7', null)).rejects.toThrow(
      /this directory under another name/,
    );
  });

  test.each([
    ['lacks the file', short, ''],
    ['has the same content', short, 'echo new >f; named f 7'],
    [
      'is blamed for its content',
      `${short}; setfattr -n trusted.afr.other -v 0x000000010000000000000000 new/f`,
      'echo old >f; named f 7',
    ],
  ])('is looked up if the brick %s', async (_, kept, lacking) => {
    expect(await check(kept, lacking, null)).toBe('healing');
  });
});

type ScratchSet = ReturnType<typeof scratchSet>;

/** The step is on the last brick. */
async function discard(set: ScratchSet, ...changes: CopyChange[]): Promise<string> {
  return (await set.run(2, { kind: 'level-copies', stage: 'discard', changes, sharded: [], names: [] }))
    .message;
}

/** The first file is then saved and released, but not yet overwritten. */
function duringNextArchive({ events }: ScratchSet, event: () => unknown): void {
  let archives = 0;
  events.afterArchive = () => void (++archives === 2 && event());
}

describeWithAttributes('fragments', () => {
  const fragment = (size: number, version: number, more = ''): string =>
    `truncate -s ${size} f; named f 7; chmod 644 f; touch -d @1000 f; setfattr -n trusted.ec.version -v $(printf 0x%032d ${version}) f; ${more}`;
  const shown = (size: number, change = {}) => ({
    type: 'file' as const,
    gfid,
    size,
    mode: 0o644,
    uid: 0,
    gid: 0,
    mtime: 1_000_000,
    ...change,
  });
  const fate = { kind: 'overwrite' as const, keepers: [0, 1], source: 0, isOfContent: true };
  const cut: CopyChange = {
    path: 'f',
    shown: shown(512),
    fate: { ...fate, cut: { fileBytes: 2048, fragmentBytes: 1024, lostBytes: 1024 } },
    witnesses: [
      { position: 0, shown: shown(1536) },
      { position: 1, shown: shown(1024) },
    ],
  };
  const other = 'touch -d @1000 g; chmod 644 g; named g 8';
  const next: CopyChange = { path: 'g', shown: shown(0, { gfid: gfidOf(8) }), fate, witnesses: [] };
  const unequal = () =>
    scratchSet('dispersed', fragment(1536, 3, other), fragment(1024, 2, other), fragment(512, 1, other));
  const state = 'echo $(stat -c %s f) $(getfattr -e hex -n trusted.ec.version f | grep = | tail -c 2)';

  test('are cut as the preview has shown', async () => {
    const set = unequal();
    expect(await discard(set, cut)).toBe('changed 1 entry');
    expect(set.onAll(state)).toEqual(['1024 3', '1024 3', '512 0']);
  });

  test('are saved although a client has changed the file, because it can undo that before the discard', async () => {
    const set = unequal();
    set.onAll('chmod 600 f');
    const step = { kind: 'level-copies', stage: 'save', changes: [cut], sharded: [], names: [] };
    expect((await set.run(2, step)).message).toBe('saved 1 file');
  });

  test('are not counted if their rename finds nothing to do', async () => {
    const set = unequal();
    const renamed = { ...next, fate: { kind: 'rename' as const, to: 'h' } };
    expect(await discard(set, renamed)).toBe('changed 1 entry');
    expect(await discard(set, renamed)).toBe('changed 0 entries');
    expect(set.onAll('echo ?')).toEqual(['f g', 'f g', 'f h']);
  });

  test('are left if a client has written the file since it was saved', async () => {
    const set = unequal();
    duringNextArchive(set, () => set.onAll('yes | head -c 4096 >f'));
    expect(await discard(set, cut, next)).toMatch(
      /^changed 1 entry, and left f: it has changed on gluster3:/,
    );
    expect(set.onAll(state)).toEqual(['4096 3', '4096 2', '4096 1']);
  });

  test('are named, and not counted, if a client opens the file after it was saved', async () => {
    const set = unequal();
    duringNextArchive(set, () => holdOpen(set.brickAt(2), 'f'));
    expect(await discard(set, cut, next)).toMatch(/^changed 1 entry, and left f: .* has f open/);
    expect(set.onAll(state)).toEqual(['1536 3', '1024 2', '512 1']);
  });

  test('are changed in a later pass if that client closes the file', async () => {
    const set = unequal();
    duringNextArchive(set, () => {
      set.events.onPause = holdOpen(set.brickAt(2), 'f');
    });
    expect(await discard(set, cut, next)).toBe('changed 2 entries');
    expect(set.onAll(state)).toEqual(['1024 3', '1024 3', '512 0']);
  });

  test('are not waited for because of the words in their name', async () => {
    const set = unequal();
    set.events.onPause = vi.fn();
    expect(await discard(set, { ...cut, path: 'is open; or not' })).toContain('it has another name');
    expect(set.events.onPause).not.toHaveBeenCalled();
  });

  test('get their owner and mode in a unit, which has the right to set them', async () => {
    const kept = { uid: 7, gid: 8, mode: 0o2750 };
    const set = scratchSet(
      'dispersed',
      fragment(512, 1, 'chown 7:8 f; chmod 2750 f'),
      fragment(512, 1, 'chmod 600 f'),
      fragment(512, 1),
    );
    const witnesses = [
      { position: 0, shown: shown(512, kept) },
      { position: 1, shown: shown(512, { mode: 0o600 }) },
    ];
    const change = { path: 'f', shown: shown(512), fate: { ...fate, isOfContent: false }, witnesses };
    expect(await discard(set, change)).toBe('changed 1 entry');
    expect(set.onAll('stat -c "%u:%g %a" f')).toEqual(['7:8 2750', '7:8 2750', '7:8 2750']);
    expect(set.units.map((words) => words.slice(-2).join(' '))).toEqual(['+7:+8 02750', '+7:+8 02750']);
  });
});
