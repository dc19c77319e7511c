// A prepared state takes effect completely or not at all, and the previous one is kept.
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { acceptCopies, adoptState, prepareState } from '../../../coordinator/store/replace-state.ts';

function directoryWith(files: Record<string, string>): string {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-replace-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  return directory;
}

function filesIn(cwd: string): Record<string, string> {
  return Object.fromEntries(
    globSync('**/*.db', { cwd }).map((name) => [name, readFileSync(join(cwd, name), 'utf8')]),
  );
}

test.each([
  ['before the start', '.', '.', 'incoming.all', 'incoming.all'],
  ['while the old files move', 'outgoing', '.', 'incoming.all', 'incoming.all'],
  ['while the new files move', 'outgoing', 'outgoing', '.', 'incoming.moving'],
  ['before the last step', 'outgoing', 'outgoing', '.', '.'],
])('a crash %s changes nothing in the result', (_, oldIntents, oldCache, newIntents, newCache) => {
  const directory = directoryWith({
    ...{ [`${oldIntents}/intents.db`]: 'old', [`${oldCache}/cache.db`]: 'old' },
    ...{ [`${newIntents}/intents.db`]: 'new', [`${newCache}/cache.db`]: 'new' },
  });
  const aside = 'replaced-1970-01-01T00-00-00-000Z';
  expect(adoptState(directory, 0)).toBe(join(directory, aside));
  expect(filesIn(directory)).toEqual({
    'intents.db': 'new',
    'cache.db': 'new',
    [`${aside}/intents.db`]: 'old',
    [`${aside}/cache.db`]: 'old',
  });
});

test('a damaged copy replaces nothing', async () => {
  const directory = directoryWith({ 'intents.db': 'old' });
  const prepared = prepareState(directory, 'all', async (incoming) => {
    writeFileSync(join(incoming, 'intents.db'), 'no database');
    acceptCopies(incoming);
  });
  await expect(prepared).rejects.toThrow('not a database');
  expect(adoptState(directory, 0)).toBeNull();
  expect(filesIn(directory)).toEqual({ 'intents.db': 'old' });
});

test('ten previous states are kept, the last one even after a jump of the clock, and any that was renamed', async () => {
  const directory = directoryWith({ 'replaced-1970-mine/intents.db': 'mine' });
  for (const now of [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 0]) {
    writeFileSync(join(directory, 'intents.db'), `${now}`);
    await prepareState(directory, 'databases');
    adoptState(directory, now);
  }
  expect(Object.values(filesIn(directory)).sort().join(' ')).toBe('0 10 11 3 4 5 6 7 8 9 mine');
});
