// Opens, saves and deletes entries of a real directory, while a client changes it and with an end at each step.
import { readFile } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import {
  readAttributes,
  writeAttribute,
} from '../../../../../agent/privileged/brick/entries/entry-attributes.ts';
import { pathsOfFile } from '../../../../../agent/privileged/brick/entries/gfid-paths.ts';
import { withEntry } from '../../../../../agent/privileged/brick/entries/open-entry.ts';
import { removeCopy, removeName } from '../../../../../agent/privileged/brick/entries/remove-copy.ts';
import { saveAttributes, saveCopy } from '../../../../../agent/privileged/brick/entries/save-copy.ts';
import { type RunCommand, runCommand } from '../../../../../shared/runtime/run-command.ts';
import { describeWithAttributes, oddName, type ScratchBrick, scratchBrick } from './scratch-brick.ts';

const tree = `mkdir d; adopt d 2; echo text >"d/$odd"; adopt "d/$odd" 3 2; ln "d/$odd" second; adopt second 3
  ln -s "$PWD/../outside" d/out; adopt d/out 4 2; mkfifo d/pipe; adopt d/pipe 5 2`;
const file = `d/${oddName}`;
const links = `ls .glusterfs/00/00 | sed 's/.*0//' | xargs`;

function act<T>(
  action: (...args: Parameters<typeof saveCopy>) => Promise<T>,
  on: ScratchBrick,
  path: string,
  run = runCommand,
): Promise<T | null> {
  return withEntry(on.brick, path, (entry) => action(entry, 'films', { ...on.edges, runCommand: run }));
}

/** Calls `event` when the program with `number` has ended, counted from 1. */
function after(number: number, event: () => unknown): RunCommand {
  let count = 0;
  return async (command) => {
    const result = await runCommand(command);
    count += 1;
    if (count === number) await event();
    return result;
  };
}

describeWithAttributes('an entry of a brick', () => {
  test.each(['../outside', '/d', 'd//pipe', '\\056\\056/outside', 'd\\057out/secret', 'a\\000', ''])(
    'cannot have the path "%s"',
    (path) => expect(act(saveCopy, scratchBrick(''), path)).rejects.toMatchObject({ code: 'bad-input' }),
  );

  test('is never reached through a symbolic link', async () => {
    const on = scratchBrick(tree);
    expect(await act(removeCopy, on, 'd/out/secret')).toBeNull();
    await withEntry(on.brick, 'd/out', (link) => writeAttribute(link, 'trusted.a', '61', runCommand));
    expect(on.sh('getfattr -d -m trusted ../outside; getfattr -h --only-values -n trusted.a d/out')).toBe(
      'a',
    );
  });

  test('stays the same if a link replaces its directory', async () => {
    const { brick, edges, sh } = scratchBrick('mkdir d; echo own >d/secret');
    await withEntry(brick, 'd/secret', async (entry) => {
      sh('mv d moved; ln -s ../outside d');
      expect(await readFile(entry.pinned, 'utf8')).toBe('own\n');
      await expect(removeCopy(entry, 'films', edges)).rejects.toMatchObject({ code: 'conflict' });
    });
    expect(sh('cat ../outside/secret moved/secret; ls -A ../saved/films')).toBe('confidential\nown');
  });

  test('knows its names', async () => {
    const { brick } = scratchBrick(tree);
    const attributes = await withEntry(brick, 'second', (entry) => readAttributes(entry, runCommand));
    expect(await pathsOfFile(brick, attributes ?? {})).toEqual([file, 'second']);
  });

  test('is saved with owner, mode, times, ACL, attributes and holes, for root only', async () => {
    const acl = '0x0200000001000600ffffffff020004000700000004000400ffffffff10000400ffffffff20000400ffffffff';
    const on = scratchBrick(`${tree}; chown 7:8 second; chmod 7751 second; truncate -s 100G d/sparse
      setfattr -n system.posix_acl_access -v ${acl} d/sparse`);
    const saved = await act(saveCopy, on, 'd');
    const list = `stat -c '%N %f %u %g %s %y' d/*; getfattr -h -d -m - -e hex d d/* | sort`;
    const extract = `mkdir ../back; cd ../back; tar --xattrs --xattrs-include='*' -xf ${saved?.archive}`;
    expect(on.sh(`${extract}; ${list}`)).toBe(on.sh(list));
    expect(on.sh('stat -c %a ../saved/films; ! grep -r confidential ../saved')).toBe('700');
  });

  test('is saved once for each state', async () => {
    const on = scratchBrick(tree);
    const first = await act(saveCopy, on, file);
    expect(await act(saveCopy, on, file)).toEqual(first);
    on.sh('echo healed >second');
    const second = await act(saveCopy, on, file);
    expect(on.sh(`tar -xOf ${first?.archive}; tar -xOf ${second?.archive}`)).toBe('text\nhealed');
  });

  test.each([file, 'd'])('keeps its name while a brick has a file of it open (%#)', async (path) => {
    const on = scratchBrick(tree);
    const pid = on.sh(`cp /bin/sleep ../glusterfsd; ../glusterfsd 60 <"d/$odd" >/dev/null 2>&1 &
      until grep -q glusterfsd /proc/$!/comm; do :; done; echo $!`);
    onTestFinished(() => void process.kill(Number(pid)));
    const before = on.sh('find');
    await expect(act(removeName, on, path)).rejects.toThrow('open; stop the programs');
    expect(on.sh('find')).toBe(before);
  });

  test.each(['d', 'd/socket'])('is deleted although tar cannot save a socket: %s', async (path) => {
    const on = scratchBrick(
      `${tree}; perl -MIO::Socket::UNIX -e 'IO::Socket::UNIX->new(Local => "d/socket") or die'`,
    );
    await act(removeName, on, path);
    expect(on.sh('find -type s')).toBe('');
  });

  test('can be saved without its content', async () => {
    const on = scratchBrick(`${tree}; chown 7:8 d; chmod 2750 d`);
    await act(saveAttributes, on, 'd');
    expect(JSON.parse(on.sh('cat ../saved/films/*'))).toMatchObject({
      path: `${on.brick}/d`,
      owner: '7:8',
      mode: '2750',
      attributes: { 'trusted.gfid': '2'.padStart(32, '0') },
    });
  });

  test.each([
    ['a copy, with all its names', removeCopy, file, 'd d/out d/pipe\n2 4 5'],
    ['a name, while the file keeps the other', removeName, file, 'd d/out d/pipe second\n2 3 4 5'],
    ['a directory, with the links of its files', removeName, 'd', 'second\n3'],
  ])('is deleted as %s, wherever an attempt has ended', async (_, action, path, left) => {
    for (let number = 1, isComplete = false; !isComplete; number += 1) {
      const on = scratchBrick(tree);
      const ended = Promise.withResolvers<boolean>();
      const released = Promise.withResolvers<void>();
      const halt = (): Promise<void> => {
        ended.resolve(false);
        return released.promise;
      };
      isComplete = await Promise.race([
        ended.promise,
        act(action, on, path, after(number, halt)).then(() => true),
      ]);
      await act(action, on, path);
      expect(on.sh(`find * | sort | xargs; ${links}`)).toBe(left);
      expect(on.sh('cat ../saved/films/*.tar | tar -xOi')).toContain('text');
      expect(on.sh('find ../saved -name "*.tmp"; ls ../outside')).toBe('secret');
      if (!isComplete) released.reject(new Error('killed'));
    }
  });

  test.each([
    [file, 2, 'echo newer >>second'],
    [file, 3, 'echo newer >>second'],
    [file, 3, 'echo newer >new; mv "d/$odd" old; mv new "d/$odd"'],
    ['d', 2, 'echo newer >d/new'],
  ])('keeps what was not saved, case %#', async (path, number, write) => {
    const on = scratchBrick(tree);
    const run = after(number, () => on.sh(write));
    await expect(act(removeCopy, on, path, run)).rejects.toMatchObject({ code: 'conflict' });
    expect(on.sh('grep -rh newer d')).toBe('newer');
  });

  test.each([
    ['second', 'ln second third', 'hard links that GlusterFS has not recorded'],
    ['second', 'mkdir -m 777 ../saved', 'must belong to root'],
    ['d', 'head -c 64M /dev/zero >d/0; perl -e \'link "d/0", "d/$_" for 1..256\'', 'more than 16'],
    ['.', '', 'needs its directory'],
    ['.glusterfs/00', '', 'needs its directory'],
  ])('is kept: %s after "%s"', async (path, setup, why) => {
    const on = scratchBrick(`${tree}; ${setup}`);
    const before = on.sh('find');
    const refusal = { code: 'order-refused', message: expect.stringContaining(why) };
    await expect(act(removeCopy, on, path)).rejects.toMatchObject(refusal);
    expect(on.sh('find')).toBe(before);
  });

  test.each([
    ['touch f', 'nothing'],
    ['echo text >f', 'content'],
  ])('on an arbiter, after "%s", is noted as holding %s', async (setup, holds) => {
    const on = scratchBrick(`${setup}; adopt f 2`);
    await withEntry(on.brick, 'f', (entry) =>
      saveCopy(entry, 'films', { ...on.edges, origin: { isArbiter: true } }),
    );
    expect(JSON.parse(on.sh('cat ../saved/films/*.json'))).toMatchObject({ holds });
  });

  test('leaves the reserve of a brick on the same filesystem', async () => {
    const on = scratchBrick('echo text >f');
    const save = withEntry(on.brick, 'f', (entry) =>
      saveCopy(entry, 'films', { ...on.edges, reserve: '100' }),
    );
    await expect(save).rejects.toThrow('would leave less than');
  });

  test.each([
    ['head -c 950K /dev/zero >d/large', 'would leave less than'],
    ['cd d; touch $(seq 700)', 'too little free space'],
  ])('does not fill the disk after "%s"', async (setup, why) => {
    const on = scratchBrick(`mkdir d ../saved; mount -t tmpfs -o size=1M,mode=700 none ../saved; ${setup}`);
    onTestFinished(() => void on.sh('umount ../saved'));
    await expect(act(removeCopy, on, 'd')).rejects.toThrow(why);
    expect(on.sh('ls; ls -A ../saved/films')).toBe('d');
  });
});
