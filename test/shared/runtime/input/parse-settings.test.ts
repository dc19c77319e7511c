// Files of settings in TOML, JSON and YAML, as people write them.
import { expect, test } from 'vitest';
import { parseSettings } from '../../../../shared/runtime/input/parse-settings.ts';

test.each<[string, unknown]>([
  ['mode = "auto"\nlimits.maxBricks = 60\n', { mode: 'auto', limits: { maxBricks: 60 } }],
  ['# Ours\n{"mode": "auto"}', null],
  ['{"mode": "auto"}', { mode: 'auto' }],
  ['mode: auto\nlimits:\n  maxBricks: 60\n', { mode: 'auto', limits: { maxBricks: 60 } }],
  ['level.freePercent: 25\n', { 'level.freePercent': 25 }],
  ['servers:\n  - name: gluster1\n', { servers: [{ name: 'gluster1' }] }],
  // No-break spaces, as copied from a web page.
  ['mode:\u00a0auto\n', { mode: 'auto' }],
  ['level:\n  freePercent:\u00a025\n', { level: { freePercent: 25 } }],
  ['volumes:\n  - name:\u202ffilms\n    tags: [a]\n', { volumes: [{ name: 'films', tags: ['a'] }] }],
  ['reason: "a\u00a0b:\u00a0c"\n', { reason: 'a\u00a0b:\u00a0c' }],
])('%j is read', async (text, value) => {
  const reading = parseSettings('file', text, 'write some');
  if (value === null) await expect(reading).rejects.toThrow('remove the comment, which JSON does not have');
  else expect((await reading).value).toEqual(value);
});

test.each([
  ['\n', 'mode = "auto"\n'],
  ['  \n', 'mode: auto\n'],
  ['# Ours\n\n', 'mode = "auto"\n'],
  ['# Ours\r\n\r\n', 'mode: auto\r\n'],
  ['\n', '{"mode": "auto"}'],
])('1,000 times %j above %j are skipped', async (before, text) => {
  expect((await parseSettings('file', before.repeat(1_000) + text, 'write some')).value).toEqual({
    mode: 'auto',
  });
});

test.each([
  [
    'level:\n\tfreePercent: 25\n',
    'file: invalid YAML: Tabs are not allowed as indentation at line 2, column 1',
  ],
  ['{"mode": auto}', 'file: invalid JSON: line 1, column 10: unexpected auto'],
  ['mode = auto', 'file: line 1, column 8: invalid TOML'],
  ['\r\n', 'file: the file is empty; write some'],
  ['# mode = "auto"\n', 'file: the file has only comments; write some'],
])('the mistake in %j is named with its line', async (text, problem) => {
  await expect(parseSettings('file', text, 'write some')).rejects.toThrow(problem);
});

test.each([
  '{\n  "a": [{ "x": 1 },\n    { "b/c": 2 }]\n}',
  'a:\n  - x: 1\n  - b/c: 2\n',
  '[[a]]\nx = 1\n[[a]]\n"b/c" = 2\n',
])('the settings in %j have their lines', async (text) => {
  const places = (await parseSettings('file', text, 'write some')).places();
  expect([places.get('/a/0/x')?.line, places.get('/a/1/b~1c')?.line]).toEqual(
    text.startsWith('[') ? [2, 4] : [2, 3],
  );
});
