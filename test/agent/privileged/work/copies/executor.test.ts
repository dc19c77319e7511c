// Opens, saves and deletes entries of a real directory, while a client changes it and with an end at each step.
import { readFile } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { withEntry } from '../../../../../agent/privileged/brick/entries/open-entry.ts';
import { setAttribute } from '../../../../../agent/privileged/brick/system-calls.ts';
import {
  type Change,
  changeCopies,
  saveCopies,
} from '../../../../../agent/privileged/work/copies/executor/change-copies.ts';
import {
  atPath,
  type Copy,
  recordedPaths,
  withOwn,
} from '../../../../../agent/privileged/work/copies/executor/copy.ts';
import type { Remainder } from '../../../../../agent/privileged/work/copies/executor/must-remain.ts';
import { expectDone } from '../../../../../agent/privileged/work/copies/executor/results.ts';
import type { Work } from '../../../../../agent/privileged/work/copies/executor/work.ts';
import { gfidOf } from '../../../../support/reports/inspected-state.ts';
import {
  describeWithAttributes,
  holdOpen,
  oddName,
  type ScratchBrick,
  scratchBrick,
} from '../../brick/entries/scratch-brick.ts';
import { beforeSync, workOn } from './scratch-set.ts';

const tree = `mkdir d; adopt d 2; echo text >"d/$odd"; adopt "d/$odd" 3 2; ln "d/$odd" second; adopt second 3
  ln -s "$PWD/../outside" d/out; adopt d/out 4 2; mkfifo d/pipe; adopt d/pipe 5 2`;
const file = `d/${oddName}`;
const links = `ls .glusterfs/00/00 | sed 's/.*0//' | xargs`;

/** Returns the path of the saved copy, or null if the entry is missing. */
async function save(on: ScratchBrick, path: string, more: Partial<Work> = {}, isOfContent = true) {
  const [saved] = expectDone(
    await saveCopies([{ path, place: atPath(path), isOfContent }], workOn(on, more)),
  );
  return saved?.savedAs ?? null;
}

async function remove(
  on: ScratchBrick,
  path: string,
  names: 'all' | 'one' = 'all',
  more: Partial<Change> = {},
) {
  const change: Change = {
    path,
    place: atPath(path),
    fate: { kind: 'remove', names },
    mustRemain: [{ kind: 'chosen-loss', most: {} }],
    ...more,
  };
  const [saved] = expectDone(await changeCopies([change], workOn(on)));
  return saved?.savedAs ?? null;
}

describeWithAttributes('an entry of a brick', () => {
  test.each(['../outside', '/d', 'd//pipe', '\\056\\056/outside', 'd\\057out/secret', 'a\\000', ''])(
    'cannot have the path "%s"',
    (path) => expect(save(scratchBrick(''), path)).rejects.toMatchObject({ code: 'bad-input' }),
  );

  test('is never reached through a symbolic link', async () => {
    const on = scratchBrick(tree);
    expect(await remove(on, 'd/out/secret')).toBeNull();
    await withEntry(on.brick, 'd/out', async (link) => setAttribute(link.descriptor, 'trusted.a', '61'));
    expect(on.sh('getfattr -d -m trusted ../outside; getfattr -h --only-values -n trusted.a d/out')).toBe(
      'a',
    );
  });

  test('stays the same if a link replaces its directory', async () => {
    const on = scratchBrick('mkdir d; echo own >d/secret');
    async function isDue({ pinned }: Copy): Promise<boolean> {
      on.sh('mv d moved; ln -s ../outside d');
      return (await readFile(pinned, 'utf8')) === 'own\n';
    }
    await expect(remove(on, 'd/secret', 'all', { isDue })).rejects.toMatchObject({ code: 'conflict' });
    expect(on.sh('cat ../outside/secret moved/secret; ls -A ../saved/films')).toBe('confidential\nown');
  });

  test('knows its names', async () => {
    expect(await withOwn(atPath('second'), scratchBrick(tree), recordedPaths)).toEqual([file, 'second']);
  });

  test('is saved with owner, mode, times, ACL, attributes and holes, for root only', async () => {
    const acl = '0x0200000001000600ffffffff020004000700000004000400ffffffff10000400ffffffff20000400ffffffff';
    const on = scratchBrick(`${tree}; chown 7:8 second; chmod 7751 second; truncate -s 100G d/sparse
      setfattr -n system.posix_acl_access -v ${acl} d/sparse`);
    const saved = await save(on, 'd');
    const list = `stat -c '%N %f %u %g %s %y' d/*; getfattr -h -d -m - -e hex d d/* | sort`;
    const extract = `mkdir ../back; cd ../back; tar --xattrs --xattrs-include='*' -xf ${saved}`;
    expect(on.sh(`${extract}; ${list}`)).toBe(on.sh(list));
    expect(on.sh('stat -c %a ../saved/films; ! grep -r confidential ../saved')).toBe('700');
  });

  test('is saved once for each state', async () => {
    const on = scratchBrick(tree);
    const first = await save(on, file);
    expect(await save(on, file)).toEqual(first);
    on.sh('echo healed >second');
    const second = await save(on, file);
    expect(on.sh(`tar -xOf ${first}; tar -xOf ${second}`)).toBe('text\nhealed');
  });

  test.each([file, 'd'])('keeps its name while a brick has a file of it open (%#)', async (path) => {
    const on = scratchBrick(tree);
    holdOpen(on, '"d/$odd"');
    const before = on.sh('find');
    await expect(remove(on, path, 'one')).rejects.toThrow('open; stop the programs');
    expect(on.sh('find')).toBe(before);
  });

  test.each(['d', 'd/socket'])('is deleted although tar cannot save a socket: %s', async (path) => {
    const on = scratchBrick(
      `${tree}; perl -MIO::Socket::UNIX -e 'IO::Socket::UNIX->new(Local => "d/socket") or die'`,
    );
    await remove(on, path, 'one');
    expect(on.sh('find -type s')).toBe('');
  });

  test('can be saved without its content', async () => {
    const on = scratchBrick(`${tree}; chown 7:8 d; chmod 2750 d; setfattr -n user.größe -v a d`);
    await save(on, 'd', {}, false);
    expect(JSON.parse(on.sh('cat ../saved/films/*'))).toMatchObject({
      path: `${on.brick}/d`,
      owner: '7:8',
      mode: '2750',
      attributes: { 'trusted.gfid': '2'.padStart(32, '0'), 'user.größe': '61' },
    });
  });

  test.each([
    ['a copy, with all its names', 'all' as const, file, 'd d/out d/pipe\n2 4 5'],
    ['a name, while the file keeps the other', 'one' as const, file, 'd d/out d/pipe second\n2 3 4 5'],
    ['a directory, with the links of its files', 'one' as const, 'd', 'second\n3'],
  ])('is deleted as %s, wherever an attempt has ended', async (_, names, path, left) => {
    for (let number = 1, isComplete = false; !isComplete; number += 1) {
      const on = scratchBrick(tree);
      {
        using _ = beforeSync(number, () => Promise.reject(new Error('killed')));
        isComplete = await remove(on, path, names).then(
          () => true,
          () => false,
        );
      }
      await remove(on, path, names);
      expect(on.sh(`find * | sort | xargs; ${links}`)).toBe(left);
      expect(on.sh('cat ../saved/films/*.tar | tar -xOi')).toContain('text');
      expect(on.sh('find ../saved -name "*.tmp"; ls ../outside')).toBe('secret');
    }
  });

  test.each([
    [file, 2, 'echo newer >>second'],
    [file, 4, 'echo newer >>second'],
    [file, 4, 'echo newer >new; mv "d/$odd" old; mv new "d/$odd"'],
    ['d', 2, 'echo newer >d/new'],
    ['d', 4, 'echo newer >d/new'],
  ])('keeps what was not saved, case %#', async (path, number, write) => {
    const on = scratchBrick(tree);
    // The first two syncs precede the archive, and the fourth is that of its note.
    using _ = beforeSync(number, () => on.sh(write));
    await expect(remove(on, path)).rejects.toMatchObject({ code: 'conflict' });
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
    await expect(remove(on, path)).rejects.toMatchObject(refusal);
    expect(on.sh('find')).toBe(before);
  });

  test.each([
    ['touch f', 'nothing'],
    ['echo text >f', 'content'],
  ])('on an arbiter, after "%s", is noted as holding %s', async (setup, holds) => {
    const on = scratchBrick(`${setup}; adopt f 2`);
    await save(on, 'f', { own: { ...workOn(on).own, isArbiter: true } });
    expect(JSON.parse(on.sh('cat ../saved/films/*.json'))).toMatchObject({ holds });
  });

  test.each<[Remainder, string]>([
    [{ kind: 'itself' }, 'may be its only copy'],
    [{ kind: 'other-copies', isByName: false }, 'may be its only copy'],
    [{ kind: 'chosen-loss', most: { bytes: 4 } }, 'has grown'],
    [{ kind: 'no-name' }, 'has got a name'],
    [{ kind: 'no-file', gfid: gfidOf(9) }, 'has its file again'],
    [{ kind: 'new-copy', make: () => Promise.reject(new Error('the volume is full')) }, 'is full'],
  ])('stays unless what must remain does: %o', async (remainder, why) => {
    const on = scratchBrick(`${tree}; mkdir ../other; install -D /dev/null ../own/.gfid/$(gfid 9)`);
    const before = on.sh('find');
    await expect(remove(on, 'second', 'all', { mustRemain: [remainder] })).rejects.toThrow(why);
    expect(on.sh('find')).toBe(before);
  });

  test('is only set aside if that is still due', async () => {
    const on = scratchBrick('touch a b');
    const aside = (to: string): Partial<Change> => ({
      fate: { kind: 'set-aside', to },
      mustRemain: [{ kind: 'itself' }],
    });
    await remove(on, 'a', 'one', { ...aside('c'), isDue: () => false });
    await expect(remove(on, 'a', 'one', aside('b'))).rejects.toThrow('b is taken');
    await remove(on, 'b', 'one', aside('d'));
    expect(on.sh('echo *; ls ..')).toBe('a d\nbrick\noutside');
  });

  test('stays if its twin is deleted while it is saved', async () => {
    const on = scratchBrick('echo text | tee f >twin');
    using _ = beforeSync(4, () => on.sh('rm twin'));
    const removal = withOwn(atPath('twin'), on, (twin) =>
      remove(on, 'f', 'one', { mustRemain: [{ kind: 'twin', twin }] }),
    );
    await expect(removal).rejects.toThrow('its namesake has just changed');
    expect(on.sh('cat f')).toBe('text');
  });

  test('leaves the reserve of a brick on the same filesystem', async () => {
    const on = scratchBrick('echo text >f');
    await expect(save(on, 'f', { reserve: '100' })).rejects.toThrow('would leave less than');
  });

  test.each([
    ['head -c 950K /dev/zero >d/large', 'would leave less than'],
    ['cd d; touch $(seq 700)', 'too little free space'],
  ])('does not fill the disk after "%s"', async (setup, why) => {
    const on = scratchBrick(`mkdir d ../saved; mount -t tmpfs -o size=1M,mode=700 none ../saved; ${setup}`);
    onTestFinished(() => void on.sh('umount ../saved'));
    await expect(remove(on, 'd')).rejects.toThrow(why);
    expect(on.sh('ls; ls -A ../saved/films')).toBe('d');
  });
});
