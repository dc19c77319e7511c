// The directory of a share, on a local directory instead of a mounted volume: links of clients lead nowhere.
import { expect, test } from 'vitest';
import {
  deleteShare,
  makeShare,
  overrideLimit,
} from '../../../../../agent/privileged/work/shares/share-tasks.ts';
import type { VolumeName } from '../../../../../shared/model/names.ts';
import type { ShareName } from '../../../../../shared/model/share/share.ts';
import { describeWithAttributes, scratchBrick } from '../../brick/entries/scratch-brick.ts';

const photos = { volume: 'films' as VolumeName, share: 'photos' as ShareName, owner: '1000:100' };

function volumeWith(setup = '') {
  const { brick, sh } = scratchBrick(`mkdir ../outside/photos; touch ../outside/photos/file\n${setup}`);
  return {
    sh,
    make: (s3 = false, files: 'none' | 'keep' = 'none') =>
      makeShare(brick, { ...photos, files, ...(s3 && { s3 }) }),
    override: (isOnBrick: boolean) => overrideLimit(brick, { ...photos, files: 'keep' }, isOnBrick),
    remove: () => deleteShare(brick, { ...photos, files: 'delete' }),
    list: (top: string) => sh(`cd ${top}; find . -mindepth 1 -printf '%P %m %U:%G\\n' | sort`).split('\n'),
  };
}

describeWithAttributes('the directory of a share', () => {
  test('is created with its owner, names a file that it has, and is deleted', async () => {
    const { make, remove, sh, list } = volumeWith();
    await make();
    expect(list('shares')).toEqual(['photos 755 1000:100']);
    sh('touch shares/photos/file');
    await expect(make()).rejects.toThrow(
      'the directory /shares/photos of films has files already, such as file:',
    );
    await make(false, 'keep');
    await remove();
    expect(sh('ls -A shares')).toBe('');
  });

  test('gets a limit that limits nothing, and must not be missing if its brick has it', async () => {
    const { make, override, sh } = volumeWith();
    await override(false);
    await expect(override(true)).rejects.toThrow('a mount does not show its directory');
    await make();
    await override(true);
    expect(sh('getfattr -d -e hex -m limit-set shares/photos')).toContain(`=0x${'f'.repeat(32)}`);
  });

  test('keeps its objects from clients', async () => {
    const { make, list } = volumeWith();
    await make(true);
    await make(true);
    expect(list('shares/photos')).toEqual([
      'files 755 1000:100',
      'objects 700 65530:65530',
      'objects/swift 755 65530:65530',
    ]);
    await expect(make()).rejects.toThrow('has objects: use it for a share with --s3');
  });

  test.each(['files/file', 'objects/swift/bucket'])('with objects and %s is not empty', async (path) => {
    const { make, sh } = volumeWith();
    await make(true);
    sh(`touch shares/photos/${path}`);
    await expect(make(true)).rejects.toThrow(`such as ${path}:`);
  });

  test('has no objects because a client has made such directories', async () => {
    const { make } = volumeWith('mkdir -p shares/photos/objects');
    await expect(make(true)).rejects.toThrow('such as objects:');
    await expect(make(true, 'keep')).rejects.toThrow('has files of a share without objects');
  });

  test.each([
    ['shares', 'make'],
    ['shares', 'remove'],
    ['shares/photos', 'make'],
    ['shares/.s3', 'make'],
    ['shares/.s3', 'remove'],
    ['shares/photos/files', 'make'],
    ['shares/photos/objects', 'make'],
  ])('refuses a link at /%s in %s, whose target stays as it is', async (path, action) => {
    const mark = path.startsWith('shares/photos/') ? 'mkdir -p shares/.s3/photos' : '';
    const { make, remove, list } = volumeWith(
      `mkdir -p $(dirname ${path}); ln -s $PWD/../outside ${path}; ${mark}`,
    );
    const before = list('..').filter((line) => line.startsWith('outside'));
    await expect(action === 'make' ? make(true) : remove()).rejects.toMatchObject({
      code: 'conflict',
      message: `/${path} of films is a symbolic link: delete it`,
    });
    expect(list('..').filter((line) => line.startsWith('outside'))).toEqual(before);
  });

  test('follows no link in place of itself, or of its objects', async () => {
    const { make, remove, sh } = volumeWith(
      'mkdir -p shares/.s3/photos shares/photos/objects; ln -s $PWD/../outside shares/photos/objects/swift',
    );
    await make(true);
    sh('rm -r shares/photos; ln -s $PWD/../outside shares/photos');
    await remove();
    expect(sh('ls -A shares; stat -c %u ../outside; ls ../outside/photos')).toBe('.s3\n0\nfile');
  });
});
