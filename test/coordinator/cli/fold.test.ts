// Sentences at a terminal: broken between words, standing in where they go on, and whole where people copy them.
import { expect, test } from 'vitest';
import { fold, unbroken } from '../../../coordinator/cli/fold.ts';

test.each([
  ['a sentence', 'films has no room to grow', ['films has no', '  room to grow']],
  ['what stands in', '  films has no room', ['  films has no', '  room']],
  ['a point of a list', '  - films has any room', ['  - films has', '    any room']],
  ['a numbered step', '10. make a directory', ['10. make a', '    directory']],
  ['a word that is longer than the line', 'see /bricks/b1/films-1', ['see', '  /bricks/b1/films-1']],
  ['what fits', 'films  has  room', ['films  has  room']],
])('%s', (_, text, lines) => {
  expect(fold(text, 16)).toBe(lines.join('\n'));
});

test('a command to copy stays in one line, with common spaces', () => {
  const command = 'mortar plan approve ID';
  expect(fold(`To let it run: ${unbroken(command)}`, 16)).toBe(`To let it run:\n  ${command}`);
  expect(fold(unbroken(command), null)).toBe(command);
});

test.each([
  [
    'To let it run: mortar plan approve ID. Then wait.',
    'To let it run:\n  mortar plan approve ID.\n  Then wait.',
  ],
  ['export MORTAR_TOKEN=mortar_1', 'export MORTAR_TOKEN=mortar_1'],
  [
    'the value 1.5; to set it: gluster volume set a.b c',
    'the value 1.5;\n  to set it:\n  gluster volume set a.b c',
  ],
  ['the mortar command is fine', 'the mortar\n  command is\n  fine'],
])('the command in "%s" stays in one line without a mark', (text, lines) => {
  expect(fold(text, 16)).toBe(lines);
});

test('a colour takes no room', () => {
  const red = '\u001b[31mCRITICAL\u001b[0m';
  expect(fold(`${red}  no room`, 17)).toBe(`${red}  no room`);
});
