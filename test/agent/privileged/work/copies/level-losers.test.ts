// The repair of differing copies must not overwrite or cut what it has not saved. Scratch bricks stand in for the mounts of single bricks.
import { expect, test } from 'vitest';
import { checkLookup } from '../../../../../agent/privileged/work/copies/check-lookup.ts';
import { createComparer } from '../../../../../agent/privileged/work/copies/compare-copies.ts';
import type { LevelWork } from '../../../../../agent/privileged/work/copies/level-work.ts';
import {
  type Overwriting,
  overwriteCopies,
} from '../../../../../agent/privileged/work/copies/overwrite-copies.ts';
import { present } from '../../../../../shared/lib/assert.ts';
import { describeWithAttributes } from '../../brick/entries/scratch-brick.ts';
import { scratchVolume } from './scratch-volume.ts';

const gfid = '00000000-0000-0000-0000-000000000007';

/** `named PATH` gives an entry `gfid`, and the place in which a mount finds that. */
const prelude =
  'mkdir .gfid; named() { adopt $1 7; if [ -d $1 ]; then mkdir .gfid/$(gfid 7); else ln $1 .gfid/$(gfid 7); fi; }';

/** The step is on the last brick. `units` has the words of each unit that was started. */
function setWith(needed: number, first: string, ...others: string[]) {
  const volume = scratchVolume(`${prelude}\n${first}`, ...others.map((setup) => `${prelude}\n${setup}`));
  const rootAt = (position: number): string => present(volume.bricks[position], 'a brick').brick;
  const bricks = volume.bricks.map((_, at) => ({
    client: `${at}`,
    subvolume: 'set',
    spec: `brick${at}`,
    isArbiter: false,
  }));
  const units: (readonly string[])[] = [];
  const edges: Pick<LevelWork, 'rootOf' | 'runCommand' | 'needed' | 'isDispersed'> = {
    rootOf: async (client) => rootAt(Number(client)),
    runCommand(command) {
      if (command.file.endsWith('/systemd-run')) units.push(command.args);
      return volume.runCommand(command);
    },
    needed,
    isDispersed: needed > 1,
  };
  const step = { position: others.length, path: rootAt(others.length) };
  const work = { ...edges, graph: { bricks }, step } as unknown as LevelWork;
  return {
    work,
    units,
    source: present(bricks[0], 'a brick'),
    onAll: (script: string) => volume.bricks.map(({ sh }) => sh(script)),
  };
}

describeWithAttributes('a name that a brick lacks', () => {
  const check = (kept: string, lacking: string, known: string | null) => {
    const { work, source } = setWith(1, `mkdir new; ${kept}`, lacking);
    return checkLookup({ path: 'new/f', gfid: known, source }, createComparer({ elapsed: () => 0 }), work);
  };
  const short = 'echo new >new/f; named new/f';

  test.each([gfid, null])(
    'is not looked up if the brick has other content under another name (%s)',
    async (known) => {
      await expect(check(short, 'echo old and longer >f; named f', known)).rejects.toThrow(
        /15 B instead of 4 B under another name/,
      );
      await expect(check(short, 'echo old >f; named f', known)).rejects.toThrow(
        /other content under another name/,
      );
    },
  );

  test('is not looked up if it is a directory that has moved below a missing one', async () => {
    await expect(check('mkdir new/f; named new/f', 'mkdir f; named f', null)).rejects.toThrow(
      /this directory under another name/,
    );
  });

  test.each([
    ['lacks the file', short, ''],
    ['has the same content', short, 'echo new >f; named f'],
    [
      'is blamed for its content',
      `${short}; setfattr -n trusted.afr.1 -v 0x000000010000000000000000 new/f`,
      'echo old >f; named f',
    ],
  ])('is looked up if the brick %s', async (_, kept, lacking) => {
    expect(await check(kept, lacking, null)).toBe('healing');
  });
});

describeWithAttributes('fragments', () => {
  const fragment = (size: number, version: number, more = ''): string =>
    `truncate -s ${size} f; named f; chmod 644 f; touch -d @1000 f; setfattr -n trusted.ec.version -v $(printf 0x%032d ${version}) f; ${more}`;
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
  const cut: Overwriting = {
    path: 'f',
    shown: shown(512),
    fate: { ...fate, cut: { fileBytes: 2048, fragmentBytes: 1024, lostBytes: 1024 } },
    witnesses: [
      { position: 0, shown: shown(1536) },
      { position: 1, shown: shown(1024) },
    ],
  };
  const unequal = () => setWith(2, fragment(1536, 3), fragment(1024, 2), fragment(512, 1));
  const state = 'echo $(stat -c %s f) $(getfattr -e hex -n trusted.ec.version f | grep = | tail -c 2)';

  test('are cut as the preview has shown', async () => {
    const { work, onAll } = unequal();
    expect(await overwriteCopies([cut], work)).toEqual([]);
    expect(onAll(state)).toEqual(['1024 3', '1024 3', '512 0']);
  });

  test('are left if a client has written the file since it was saved', async () => {
    const { work, onAll } = unequal();
    onAll('yes | head -c 4096 >f');
    expect(await overwriteCopies([cut], work)).toEqual(['f: it has changed on brick2 since the preview']);
    expect(onAll(state)).toEqual(['4096 3', '4096 2', '4096 1']);
  });

  test('get their owner and mode in a unit, which has the right to set them', async () => {
    const kept = { uid: 7, gid: 8, mode: 0o2750 };
    const { work, units, onAll } = setWith(
      2,
      fragment(512, 1, 'chown 7:8 f; chmod 2750 f'),
      fragment(512, 1, 'chmod 600 f'),
      fragment(512, 1),
    );
    const witnesses = [
      { position: 0, shown: shown(512, kept) },
      { position: 1, shown: shown(512, { mode: 0o600 }) },
    ];
    const change = { path: 'f', shown: shown(512), fate: { ...fate, isOfContent: false }, witnesses };
    expect(await overwriteCopies([change], work)).toEqual([]);
    expect(onAll('stat -c "%u:%g %a" f')).toEqual(['7:8 2750', '7:8 2750', '7:8 2750']);
    expect(units.map((words) => words.slice(-2).join(' '))).toEqual(['+7:+8 02750', '+7:+8 02750']);
  });
});
