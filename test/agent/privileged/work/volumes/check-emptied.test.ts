// Which files of a leaving brick count as moved, on real directories. Each other brick stands in for the mount of a subvolume;
// lab/moves/old-copies.test.ts has real ones.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { attribute } from '../../../../../agent/privileged/brick/attributes.ts';
import type { EntryQuery } from '../../../../../agent/privileged/brick/describe-entries.ts';
import type { RunTask } from '../../../../../agent/privileged/brick/run-task.ts';
import type { StepEdges } from '../../../../../agent/privileged/work/verb.ts';
import { searchBrick } from '../../../../../agent/privileged/work/volumes/check-emptied.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import { systemClock } from '../../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import type { Command } from '../../../../../shared/runtime/run-command.ts';
import { runTaskHere } from '../../../../support/agent/run-task.ts';
import { gfidOf } from '../../../../support/reports/inspected-state.ts';
import { describeWithAttributes, oddName, scratchBrick } from '../../brick/entries/scratch-brick.ts';

/** `mark MODE FILE` does what a move does to a copy. `descend` enters a new directory whose path is longer than Linux takes at once. */
const prelude = `mark() { chmod $1 "$2"; setfattr -n trusted.glusterfs.dht.linkto -v other "$2"; }
  descend() { for n in $(seq 20); do mkdir $(printf %0250d 0); cd $(printf %0250d 0); done; }
  setfattr -n trusted.glusterfs.volume-id -v $(printf 0x%032d 1) .`;
const file = (name: string, gfid: number): string =>
  `echo text >./${name}; setfattr -n trusted.gfid -v $(printf 0x%032d ${gfid}) ./${name}`;
const link = 'ln -s nowhere f; adopt f 3';
const oldCopy = (name: string, gfid: number): string => `${file(name, gfid)}; mark 3644 ./${name}`;

/** Another translator is above each brick, as with performance.parallel-readdir. */
function volfileOf(count: number, leaving: string): string {
  const names = Array.from({ length: count }, (_, at) => `client-${at}`);
  const part = (name: string, ...lines: string[]) => [`volume ${name}`, ...lines, 'end-volume\n'].join('\n');
  return [
    ...names.map((name) => part(name, 'type protocol/client', `option remote-subvolume /${name}`)),
    ...names.map((name) => part(`${name}-ahead`, 'type performance/readdir-ahead', `subvolumes ${name}`)),
    part(
      'dht',
      'type cluster/distribute',
      leaving && `option decommissioned-bricks ${leaving}`,
      `subvolumes ${names.map((name) => `${name}-ahead`).join(' ')}`,
    ),
  ].join('');
}

/** Each setup is the script of one brick, or null for one that is down. The first is searched. */
async function search(setups: readonly (string | null)[], leaving = 'client-0', isRemoved = false) {
  const bricks = setups.map((setup) => (setup === null ? null : scratchBrick(`${prelude}\n${setup}`).brick));
  const path = bricks[0] ?? '';
  const storeDirectory = dirname(path);
  mkdirSync(`${storeDirectory}/vols/films`, { recursive: true });
  writeFileSync(`${storeDirectory}/vols/films/trusted-films.tcp-fuse.vol`, volfileOf(bricks.length, leaving));
  let mounted: string | null | undefined;
  async function runCommand({ args }: Command) {
    const part = args.find((word) => word.startsWith('client-'));
    if (part !== undefined) mounted = bricks[Number(part.slice('client-'.length))];
    return { code: mounted ? 0 : 1, stdout: 'MainPID=1', stderr: '' };
  }
  // A mount shows the gfid under another name.
  async function describeOnMount({ places }: EntryQuery) {
    const found = await runTaskHere('describe', { brick: mounted ?? '', places }, { timeoutMs: 1 });
    return found.map(
      (each) => each && { ...each, attributes: { [attribute.gfidOnMount]: each.gfid?.replaceAll('-', '') } },
    );
  }
  const runTask = ((task, input, limits) =>
    task === 'describe' ? describeOnMount(input as EntryQuery) : runTaskHere(task, input, limits)) as RunTask;
  const step = { server: 'one', volume: 'films', volumeId: gfidOf(1), path, isRemoved };
  const edges = { runCommand, runTask, storeDirectory, filesystem: systemFilesystem, clock: systemClock };
  const { kind, message } = await searchBrick(step as StepOf<'check-emptied'>, edges as unknown as StepEdges);
  return `${kind}: ${message.replace(path, 'BRICK')}`;
}

describeWithAttributes('the search of a leaving brick', () => {
  test.each([
    ['its handles', 'echo data >.glusterfs/file; mkdir -p a/b'],
    ['a link file', 'touch f; mark 1000 f'],
  ])('needs no mount for %s', async (_, leaving) => {
    expect(await search([leaving, null])).toBe('begun: no files are left on BRICK');
  });

  test.each([
    ['an old copy', oldCopy('f', 3), [file('f', 3)]],
    ['an old copy with an odd name', oldCopy('"$odd"', 3), [file('"$odd"', 3)]],
    ['an old copy with a long path', `descend; ${oldCopy('f', 3)}`, [`descend; ${file('f', 3)}`]],
    ['a symbolic link that has moved', link, [link]],
    ['old copies of two subvolumes', `${oldCopy('f', 3)}; ${oldCopy('g', 4)}`, [file('f', 3), file('g', 4)]],
  ])('skips %s', async (_, leaving, staying) => {
    expect(await search([leaving, ...staying])).toMatch(/^begun: only old copies .* such as BRICK\/./);
  });

  test.each([
    ['a file without marks', file('f', 3), [file('f', 3)]],
    ['a marked only copy', oldCopy('f', 3), ['', '']],
    ['an only copy with the mode of a link', `${file('f', 3)}; mark 1000 f`, ['']],
    ['an empty file of a client with that mode', 'touch f; adopt f 3; chmod 1000 f', ['']],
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
    expect(await search([leaving, ...staying])).toBe('failed: a file has not moved: BRICK/f');
  });

  test.each([
    ['touch "./$odd"', oddName],
    ['mkdir .trashcan; touch .trashcan/f', '.trashcan/f'],
    ['mkdir -p d/.glusterfs; touch d/.glusterfs/f', 'd/.glusterfs/f'],
    ['mkdir .glusterfs-anonymous-inode-1; touch $_/f', '.glusterfs-anonymous-inode-1/f'],
    ['descend; touch f', '0'.repeat(250)],
  ])('reports the file of `%s`', async (leaving, path) => {
    expect(await search([leaving, null])).toContain(`failed: a file has not moved: BRICK/${path}`);
  });

  test('reports one of more doubtful files than a killed move leaves', async () => {
    const fifos = 'mkfifo $(seq -f f%g 1001); setfattr -n trusted.gfid -v $(printf 0x%032d 3) f*';
    expect(await search([fifos, null])).toMatch(/^failed: .*\/f\d+$/);
  });

  test.each([
    ['it is named by the translator above it', 'client-0-ahead'],
    ['no subvolume is leaving', ''],
  ])('does not let the brick vouch for itself if %s', async (_, leaving) => {
    expect(await search([link, ''], leaving)).toBe('failed: a file has not moved: BRICK/f');
  });

  test('has no result while a subvolume is down', async () => {
    expect(await search([link, null])).toMatch(/^unknown: cannot check whether BRICK\/f .*cannot be mounted/);
    expect(await search([link, null], 'client-0', true)).toMatch(
      /^unknown: .*Do not wipe the removed bricks$/,
    );
  });

  test('does not take a directory without the ID of the volume for an empty brick', async () => {
    expect(await search(['setfattr -x trusted.glusterfs.volume-id .'])).toMatch(/^busy: .*is not mounted/);
  });
});
