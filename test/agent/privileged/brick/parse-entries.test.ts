// Output of `stat` and `getfattr`, with names that hold what separates their lines.
import { expect, test } from 'vitest';
import { parseAttributes, parseStat } from '../../../../agent/privileged/brick/parse-entries.ts';

const gfid = 'd7de588609724755a6c10410366d0ba7';
const mdata =
  '010000000000000000000000006b020254000000002ada1d26000000005e0be100000000001dcd6500000000005e0be1000000000000000000';

test('the numbers of each path, whatever is in its name', () => {
  const text =
    '87a4 207 2 1048576 8 1795293780.719677145 /b/a\nb\u000043ed 9 4 4096 8 1577836800.000000000 /b/d d\u0000a1ff 201 2 4 8 -1.500000000 /b/ü\u0000';
  expect(parseStat(text)).toEqual(
    new Map([
      [
        '/b/a\nb',
        {
          type: 'file',
          hasMoveBits: true,
          inode: 207,
          links: 2,
          holeBytes: 1_044_480,
          diskBytes: 4_096,
          shownBytes: 4_096,
          modifiedAt: 1_795_293_780_720,
        },
      ],
      [
        '/b/d d',
        {
          type: 'directory',
          hasMoveBits: false,
          inode: 9,
          links: 4,
          holeBytes: 0,
          diskBytes: 4_096,
          shownBytes: 4_096,
          modifiedAt: 1_577_836_800_000,
        },
      ],
      [
        '/b/ü',
        {
          type: 'other',
          hasMoveBits: false,
          inode: 201,
          links: 2,
          holeBytes: 0,
          diskBytes: 4_096,
          shownBytes: 512,
          modifiedAt: -1_500,
        },
      ],
    ]),
  );
});

test('identity, noted time and pointers; a path without an identity is left out', () => {
  const text = [
    `# file: /b/a\\012b\ntrusted.gfid=0x${gfid}\ntrusted.glusterfs.mdata=0x${mdata}\n`,
    `# file: /b/back\\134slash\ntrusted.gfid=0x${gfid}\ntrusted.glusterfs.dht.linkto=0x766f6c00\n`,
    `# file: /b/none\ntrusted.glusterfs.mdata=0x${mdata}\n`,
  ].join('\n');
  const id = 'd7de5886-0972-4755-a6c1-0410366d0ba7';
  expect(parseAttributes(text)).toEqual(
    new Map([
      ['/b/a\nb', { gfid: id, notedAt: 1_577_836_800_500, isPointer: false }],
      ['/b/back\\slash', { gfid: id, notedAt: null, isPointer: true }],
    ]),
  );
});

test('what is cut or of another version says nothing', () => {
  expect(parseStat('81a4 207 2 179')).toEqual(new Map());
  expect(parseAttributes('# file: /b/a\ntrusted.gfid=0x12\n')).toEqual(new Map());
  const other = `# file: /b/a\ntrusted.gfid=0x${gfid}\ntrusted.glusterfs.mdata=0x02${mdata.slice(2)}\n`;
  expect(parseAttributes(other).get('/b/a')?.notedAt).toBeNull();
});

test('a time that was set to the future is not that of the last write', () => {
  const in2088 = mdata.replace('5e0be100', 'de0be100');
  const text = `# file: /b/a\ntrusted.gfid=0x${gfid}\ntrusted.glusterfs.mdata=0x${in2088}\n`;
  expect(parseAttributes(text).get('/b/a')?.notedAt).toBeNull();
});
