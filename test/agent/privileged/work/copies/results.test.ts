// The outcome of a step that has left files.
import { expect, test } from 'vitest';
import { conclude, leave, tryEach } from '../../../../../agent/privileged/work/copies/executor/results.ts';

test('a very long path hides neither its reason nor the next file', async () => {
  const files = [{ path: 'deep/'.repeat(1_500) }, { path: 'short' }];
  const results = await tryEach(files, async ({ path }) => leave(`cannot open ${path}`));
  const { message } = conclude('repaired', results);
  expect(message?.slice(0, 4_096)).toMatch(/…: cannot open deep.*; short: cannot open short$/);
});
