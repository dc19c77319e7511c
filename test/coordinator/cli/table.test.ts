// Tables: aligned, fitting the terminal, and harmless whatever a server put into a name.
import { expect, test } from 'vitest';
import { renderTable } from '../../../coordinator/cli/table.ts';

const columns = [
  { title: 'BRICK', canShrink: true },
  { title: 'SIZE', align: 'right' as const },
  { title: 'KIND', canDrop: true },
  { title: 'TAGS' },
  { title: 'REASON', isText: true },
];
const rows = [
  ['gluster1:/bricks/b1/films-1', '9', 'replicate', '-', 'it is full and nothing else fits there'],
  ['gluster2:/bricks/b1/films-1', '1000', 'disperse', '-', 'fits'],
];

test.each([
  [
    'without a terminal all of it is there, one line for each row',
    null,
    [
      'BRICK                        SIZE  KIND       TAGS  REASON',
      'gluster1:/bricks/b1/films-1     9  replicate  -     it is full and nothing else fits there',
      'gluster2:/bricks/b1/films-1  1000  disperse   -     fits',
    ],
  ],
  [
    'a column that says nothing goes first',
    88,
    [
      'BRICK                        SIZE  KIND       REASON',
      'gluster1:/bricks/b1/films-1     9  replicate  it is full and nothing else fits there',
      'gluster2:/bricks/b1/films-1  1000  disperse   fits',
    ],
  ],
  [
    'a sentence that does not fit stands below its row',
    62,
    [
      'BRICK                        SIZE  KIND       REASON',
      'gluster1:/bricks/b1/films-1     9  replicate',
      '    it is full and nothing else fits there',
      'gluster2:/bricks/b1/films-1  1000  disperse   fits',
    ],
  ],
  [
    'a column that can be spared is left out before a name is cut',
    52,
    [
      'BRICK                        SIZE  REASON',
      'gluster1:/bricks/b1/films-1     9',
      '    it is full and nothing else fits there',
      'gluster2:/bricks/b1/films-1  1000  fits',
    ],
  ],
  [
    'a name loses its middle, because beginning and end tell it apart',
    40,
    [
      'BRICK               SIZE  REASON',
      'gluster1:…/films-1     9',
      '    it is full and nothing else fits',
      '    there',
      'gluster2:…/films-1  1000  fits',
    ],
  ],
])('%s', (_, width, lines) => {
  expect(renderTable(columns, rows, width)).toBe(`${lines.join('\n')}\n`);
});

test('what can be neither cut nor left out is printed anyway', () => {
  expect(renderTable([{ title: 'NAME' }, { title: 'SIZE' }], [['twenty', '1000']], 4)).toBe(
    'NAME    SIZE\ntwenty  1000\n',
  );
});

test('no control character reaches the terminal', () => {
  expect(renderTable([{ title: 'NAME' }], [['a\u001b[2Jb\n\u009bc']], null)).toBe('NAME\na?[2Jb??c\n');
});

test('wide letters take two columns, and accents none', () => {
  const files = [{ title: 'PATH', canShrink: true }, { title: 'SIZE' }];
  const names = [
    ['/写真/東京の夏休みの写真.jpg', '1'],
    ['/cafe\u0301', '2'],
  ];
  expect(renderTable(files, names, null).split('\n')).toEqual([
    `PATH${' '.repeat(26)}SIZE`,
    '/写真/東京の夏休みの写真.jpg  1',
    `/cafe\u0301${' '.repeat(25)}2`,
    '',
  ]);
  expect(renderTable(files, names, 22).split('\n')[1]).toBe('/写真/東…真.jpg   1');
});

test.each(['❤️', '1️⃣', '한'.normalize('NFD')])('a long name with %s is cut between its letters', (letter) => {
  for (let width = 20; width < 24; width += 1) {
    const table = renderTable(
      [{ title: 'PATH', canShrink: true }, { title: 'SIZE' }],
      [[letter.repeat(40), '1']],
      width,
    );
    expect(table.split('\n')[1]?.replaceAll(letter, '')).toMatch(/^… +1$/);
  }
});
