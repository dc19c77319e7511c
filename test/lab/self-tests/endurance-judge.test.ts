// The judge of the endurance test, without a lab: what it demands, what it leaves open, and what it excuses.
import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { createRandom } from '../../simulation/random.ts';
import type { Answer, Change, Listing } from '../machinery/endurance/files/change.ts';
import { excuseHang } from '../machinery/endurance/files/excuse-hang.ts';
import { type Attempt, afterLosingCache } from '../machinery/endurance/files/file-record.ts';
import { judgeFiles } from '../machinery/endurance/files/judge-files.ts';
import { createChanger, readListing } from '../machinery/endurance/files/mounted-volume.ts';
import { createVolumeRecord } from '../machinery/endurance/files/volume-record.ts';
import { plantedBugs, sourceRoot } from '../machinery/endurance/planted-bugs.ts';
import { drawSite } from '../machinery/endurance/site.ts';

const folder = join(import.meta.dirname, '../machinery/endurance/files');

/** A change of `d/a` at `second`. */
function made(second: number, change: object, isOwed = true): Attempt {
  const at = second * 1_000;
  return {
    change: { path: 'd/a', isSynced: false, ...change } as Change,
    beganAt: at,
    endedAt: at + 1,
    isOwed,
  };
}

const created = made(0, { kind: 'create', stamp: 1, count: 2, isSynced: true });
const append = { kind: 'append', stamp: 3, count: 1 };
const overwrite = { kind: 'overwrite', at: 1, stamp: 3, count: 1 };
const rename = { kind: 'rename', to: 'd/b' };
const link = { kind: 'link', to: 'd/b' };
const remove = { kind: 'delete' };
const plain = { stamps: [1, 2], aspects: { owner: '0:0', mode: '644' }, modifiedAt: 0, inode: '1', links: 1 };
const kindsOf = (attempts: readonly Attempt[], listing: Listing) =>
  judgeFiles([attempts], listing).map(({ kind }) => kind);

test.each<[string, object, boolean, Record<string, number[] | string>, string]>([
  ['an append', append, true, { 'd/a': [1, 2, 3] }, ''],
  ['a lost append', append, true, { 'd/a': [1, 2] }, 'short'],
  ['a repeated append', append, true, { 'd/a': [1, 2, 3, 3] }, 'long'],
  ['a failed append without an effect', append, false, { 'd/a': [1, 2] }, ''],
  ['a failed append with a hole', append, false, { 'd/a': [1, 2, 0] }, ''],
  ['a failed append that shortens the file', append, false, { 'd/a': [1] }, 'short'],
  ['a lost overwrite', overwrite, true, { 'd/a': [1, 2] }, 'wrong'],
  ['a torn overwrite that has failed', overwrite, false, { 'd/a': [1, -1] }, ''],
  ['damage beside a failed overwrite', overwrite, false, { 'd/a': [0, 3] }, 'wrong'],
  ['a rename', rename, true, { 'd/b': [1, 2] }, ''],
  ['a rename that leaves the old name', rename, true, { 'd/a': [1, 2], 'd/b': [1, 2] }, 'returned'],
  ['an old name instead of the new one', rename, true, { 'd/a': [1, 2] }, 'returned,missing'],
  ['a failed rename without an effect', rename, false, { 'd/a': [1, 2] }, ''],
  ['a failed rename that loses the file', rename, false, {}, 'missing'],
  ['a lost link', link, true, { 'd/a': [1, 2] }, 'links,missing'],
  ['a failed link that loses the first name', link, false, { 'd/b': [1, 2] }, 'missing'],
  ['a deleted file that returns', remove, true, { 'd/a': [1, 2] }, 'returned'],
  ['a failed deletion with its effect', remove, false, {}, ''],
  ['a failed deletion that damages the file', remove, false, { 'd/a': 'EIO' }, 'unreadable'],
  ['a directory that cannot be listed', remove, true, { d: 'ESTALE' }, 'unreadable'],
])('judges %s', (_, change, isOwed, contents, kind) => {
  const modifiedAt = 'count' in change ? 1_000 : 0;
  const seen = Object.entries(contents).map(([path, stamps]) => [
    path,
    typeof stamps === 'string' ? stamps : { ...plain, stamps, modifiedAt },
  ]);
  expect(kindsOf([created, made(1, change, isOwed)], Object.fromEntries(seen)).join()).toBe(kind);
});

test.each([
  ['644', []],
  ['600', []],
  ['666', ['mode']],
])('after a failed chmod from 644 to 600, the mode %s has the problems %j', (mode, kinds) => {
  const chmod = made(1, { kind: 'set', aspect: 'mode', value: '600' }, false);
  expect(kindsOf([created, chmod], { 'd/a': { ...plain, aspects: { owner: '0:0', mode } } })).toEqual(kinds);
});

test.each<[string, Attempt[], boolean[]]>([
  ['a recent change', [made(150, append)], [true, false]],
  ['no synced change', [made(150, append), made(160, { ...append, isSynced: true })], [true, true, true]],
  ['no change that was written back', [made(100, append)], [true, true]],
  ['no later change', [made(201, append)], [true, true]],
  [
    'what follows a lost change',
    [made(150, append), made(201, { ...append, isSynced: true })],
    [true, false, false],
  ],
])('a power cut without survivors takes %s', (_, attempts, owed) => {
  expect(
    afterLosingCache([created, ...attempts], { at: 200_000, unsyncedMs: 90_000 }).map(({ isOwed }) => isOwed),
  ).toEqual(owed);
});

test.each([
  [210, [true, true, true]],
  [300, [true, false, false]],
])('a sync at %i s saves a file only while copies survive the cut', (second, owed) => {
  const attempts = [created, made(150, append), made(second, { ...append, isSynced: true })];
  const cut = { at: 200_000, unsyncedMs: 90_000, survivedUntil: 250_000 };
  expect(afterLosingCache(attempts, cut).map(({ isOwed }) => isOwed)).toEqual(owed);
});

test('a power cut does not take the later changes of a directory', () => {
  const attempts = [150, 201].map((second) => made(second, { kind: 'set', path: 'd' }));
  const left = afterLosingCache(attempts, { at: 200_000, unsyncedMs: 90_000 });
  expect(left.map(({ isOwed }) => isOwed)).toEqual([false, true]);
});

test.each([
  [remove, true, null],
  [remove, false, 'deletions-hang: films/d/a'],
  [rename, false, 'deletions-hang: films/d/a and films/d/b'],
])('the excuse for %j that hangs, if health is OK: %s', (change, isOk, excuse) => {
  expect(excuseHang('films', made(0, change).change, isOk)).toBe(excuse);
});

/** Makes random changes in a new directory. Syncs are slow on a busy disk. */
async function changeLocally(turns: number, { withSyncs = false } = {}) {
  const top = fs.mkdtempSync(join(tmpdir(), 'mortar-judge-'));
  onTestFinished(() => fs.rmSync(top, { recursive: true }));
  fs.chmodSync(top, 0o755);
  const umask = process.umask(0o022);
  onTestFinished(() => void process.umask(umask));
  const [record, random, make] = [createVolumeRecord(Date.now), createRandom(1), createChanger(top)];
  const changes: Change[] = [];
  async function change(count: number, answer: (change: Change) => Answer = make): Promise<void> {
    for (let turn = 0; turn < count; turn += 1)
      await record.change('web1', random, async (each) => {
        changes.push(each);
        return answer({ ...each, isSynced: withSyncs && each.isSynced });
      });
  }
  await change(turns, (each) => {
    const answer = make(each);
    if (typeof answer === 'string') expect(answer, JSON.stringify(each)).toBe('ok');
    return answer;
  });
  const judge = (listing = readListing(top)) => record.judge(listing, Infinity);
  expect(judge()).toEqual([]);
  return { top, record, changes, make, change, judge };
}

// Only root can set owners and capabilities.
describe.skipIf(process.getuid?.() !== 0)('on a local filesystem', () => {
  test('the record agrees with all kinds of changes, as the program of the clients reads them', async () => {
    const { top, changes, judge } = await changeLocally(700, { withSyncs: true });
    const kinds = changes.map((change) => (change.kind === 'set' ? change.aspect : change.kind));
    expect([...new Set(kinds)].sort().join()).toBe(
      'ACL,append,capabilities,close,create,default ACL,delete,link,mkdir,mode,orphan,overwrite,owner,rename,reread,touch,user.a,user.b',
    );
    const words = ['--no-warnings', join(folder, 'main.ts'), 'read', top];
    expect(judge(JSON.parse(execFileSync(process.execPath, words, { encoding: 'utf8' })))).toEqual([]);
  });

  const keepingTime = (script: string) => `time=$(stat -c %y $1); ${script}; touch -d "$time" $1`;
  const capability = 'setfattr -n security.capability -v 0x0100000200200000000000000000000000000000 $1';

  test.each<[string, string, string, 'file' | 'directory' | 'linked', string?]>([
    ['one byte', keepingTime('printf x | dd of=$1 conv=notrunc status=none'), 'wrong', 'file'],
    ['the user', 'chown 7 $1', 'owner', 'file'],
    ['the group', 'chgrp 7 $1', 'owner', 'file'],
    ['the mode', 'chmod o+w $1', 'mode', 'file'],
    ['the setuid bit', 'chmod u+s $1', 'mode', 'file'],
    ['an entry of an ACL', 'setfacl -n -m u:7:r $1', 'ACL', 'file', 'ACL'],
    ['a new ACL', 'setfacl -n -m u:7:r $1', 'ACL', 'file'],
    ['a lost ACL', 'setfattr -x system.posix_acl_access $1', 'ACL', 'file', 'ACL'],
    ['an attribute', 'setfattr -n user.a -v other $1', 'user.a', 'file', 'user.a'],
    ['a new attribute', 'setfattr -n user.new -v 1 $1', 'user.new', 'file'],
    ['a lost attribute', 'setfattr -x user.a $1', 'user.a', 'file', 'user.a'],
    ['new capabilities', capability, 'capabilities', 'file'],
    ['lost capabilities', 'setfattr -x security.capability $1', 'capabilities', 'file', 'capabilities'],
    ['the time', 'touch -d "$(stat -c %y $1) - 2 seconds" $1', 'time', 'file'],
    ['a new link', 'ln $1 $1.more', 'links', 'file'],
    ['a link that became a copy', 'cp -a $1 $1.new; mv $1 $1.old; ln $1.new $1', 'links', 'linked'],
    ['the owner of a directory', 'chown 0:0 $1', 'owner', 'directory'],
    ['the mode of a directory', 'chmod o+w $1', 'mode', 'directory', 'ACL'],
    ['the ACL of a directory', 'setfacl -n -m u:7:r $1', 'ACL', 'directory', 'ACL'],
    ['a lost default ACL', 'setfacl -k $1', 'default ACL', 'directory', 'default ACL'],
  ])('the judge notices %s', async (_, script, kind, type, aspect) => {
    const { top, judge } = await changeLocally(400);
    const [path] =
      Object.entries(readListing(top)).find(([name, seen]) => {
        if (typeof seen === 'string' || (aspect !== undefined && !(aspect in seen.aspects))) return false;
        if (type === 'directory')
          return !name.includes('/') && (kind !== 'owner' || seen.aspects.owner !== '0:0');
        // Only then does the script change nothing else.
        const isPlain = aspect !== undefined || Object.keys(seen.aspects).length === 2;
        return name.includes('/') && isPlain && seen.links === (type === 'linked' ? 2 : 1);
      }) ?? [];
    expect(path).toBeDefined();
    execFileSync('sh', ['-ec', script, 'sh', `${top}/${path}`]);
    const problems = judge();
    expect(problems).toContainEqual(expect.objectContaining({ path, kind }));
    expect(new Set(problems.map((problem) => problem.kind))).toEqual(new Set([kind]));
  });

  test('the judge notices a change of a file that was deleted while open', async () => {
    const { top, change, judge } = await changeLocally(200);
    const orphans = fs
      .globSync('/proc/self/fd/*')
      .filter((link) => fs.existsSync(link) && fs.readlinkSync(link).startsWith(top));
    expect(orphans).not.toEqual([]);
    for (const link of orphans) fs.writeFileSync(link, 'x', { flag: 'r+' });
    await change(300);
    expect(judge().map(({ sentence }) => sentence)).toEqual(
      orphans.map(() => expect.stringMatching(/^was deleted while open, and .* garbage/)),
    );
  });

  test.each([
    ['an error', 'EBADFD', false, true],
    ['an error after an outage', 'EBADFD', true, false],
    ['zeros after an outage', [0], true, true],
  ])('whether a deleted open file that gives %s is a problem', async (_, answer, hadOutage, isProblem) => {
    const { record, make, change, judge } = await changeLocally(200);
    if (hadOutage) record.loseConnections();
    await change(100, (each) => (each.kind === 'reread' ? answer : make(each)));
    expect(judge().length > 0).toBe(isProblem);
  });
});

test('the judge and the clients import nothing of Mortar', () => {
  const imports = fs
    .readdirSync(folder)
    .flatMap((name) => fs.readFileSync(join(folder, name), 'utf8').match(/from '\.\.[^']+'/g) ?? []);
  expect(new Set(imports)).toEqual(new Set(["from '../../../../simulation/random.ts'"]));
});

test('ten seeds in a row have each type with copies on each version, and both numbers of coordinators', () => {
  const sites = Array.from({ length: 10 }, (_, at) => drawSite(at + 7));
  expect(new Set(sites.map(({ distribution, volumes }) => `${distribution} ${volumes[0]?.name}`)).size).toBe(
    10,
  );
  expect(new Set(sites.map(({ distribution, coordinators }) => `${distribution} ${coordinators}`)).size).toBe(
    4,
  );
});

test.each(Object.entries(plantedBugs))('the bug %s still fits its source', (_, { file, find }) => {
  expect(fs.readFileSync(join(sourceRoot, file), 'utf8').split(find)).toHaveLength(2);
});
