// Entries of a real directory, by path and by gfid.
import { describe, expect, test } from 'vitest';
import { describeEntries } from '../../../../agent/privileged/brick/describe-entries.ts';
import { gfidLink } from '../../../../agent/privileged/brick/handles.ts';
import { rootGfid } from '../../../../shared/model/entry-names.ts';
import { canMakeBricks, makeBrick } from '../../../support/agent/made-brick.ts';

describe.runIf(canMakeBricks)('the description of entries', () => {
  test('has any name, whole values, the names in a directory and the paths of a file', () => {
    const { path: brick, asClient, gfidOf } = makeBrick();
    const long = 'n'.repeat(255);
    asClient(
      `mkdir $'\\xfe d'; cd $'\\xfe d'; echo text >${long}; setfattr -n user.a -v ${'a'.repeat(900)} n*; ln -s $'\\n' l`,
    );
    const [file, directory] = [gfidOf(`\xfe d/${long}`), gfidOf('\xfe d')];
    const places = [{ gfid: file }, { gfid: directory }, '\\376 d/l', { gfid: rootGfid }];
    const found = describeEntries({ brick, places, attributes: '^user', mostNames: 9, mostPaths: 9 });
    expect(found).toMatchObject([
      {
        path: gfidLink(file),
        gfid: file,
        status: { size: 5 },
        paths: [`\\376 d/${long}`],
        attributes: { 'user.a': '61'.repeat(900) },
      },
      { path: '\\376 d', gfid: directory, names: expect.arrayContaining([long, 'l']) },
      { target: '\\012' },
      { path: '.' },
    ]);
    expect(describeEntries({ brick, places: ['\\376 d'], mostNames: 1 })[0]?.names).toHaveLength(1);
  });

  test('is null for what is missing, was replaced, or lies behind a link', () => {
    const { path: brick, asClient, sh, gfidOf } = makeBrick();
    asClient('mkdir -p gone other orphan/below; touch file; ln -s .. link');
    const gfids = ['gone', 'other', 'orphan/below'].map((path) => ({ gfid: gfidOf(path) }));
    sh(`rmdir gone other; mkdir other; rm ${gfidLink(gfidOf('orphan'))}`);
    const places = [...gfids, { gfid: 'f'.repeat(32) }, 'none', 'file/below', 'link/brick'];
    expect(describeEntries({ brick, places })).toEqual(places.map(() => null));
  });

  test('fails for another volume, a way out, and an attribute that cannot be read', () => {
    const { path: brick, volumeId } = makeBrick();
    expect(describeEntries({ brick, volumeId, places: [] })).toEqual([]);
    expect(() => describeEntries({ brick, volumeId: rootGfid, places: [] })).toThrow('is not mounted');
    expect(() => describeEntries({ brick, places: ['\\056\\056/brick'] })).toThrow('is not a relative path');
    expect(() => describeEntries({ brick, places: [{ gfid: '../../..' }] })).toThrow('is not a gfid');
    expect(() => describeEntries({ brick, places: ['.'], attributes: ['unknown.a'] })).toThrow(
      'cannot read . in',
    );
  });
});
