// An old copy that GlusterFS has emptied is told from one that a client has only changed.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { lacksData } from '../../../../../agent/privileged/work/moves/program/file-state.ts';

const directory = mkdtempSync(join(tmpdir(), 'mortar-file-state-'));
afterAll(() => rmSync(directory, { recursive: true }));

const large = Buffer.concat([Buffer.alloc(2e6, 'data'), Buffer.alloc(1e5), Buffer.alloc(1e5, 'end')]);
const small = Buffer.from('small');
const more = Buffer.from('more');

test.for([
  ['the same, with its holes', large, large, false],
  ['overwritten', Buffer.from(large).fill('x', 0, 11), large, false],
  ['appended to', Buffer.concat([large, more]), large, false],
  ['emptied', Buffer.alloc(0), large, true],
  ['emptied and overwritten', more, large, true],
  ['emptied and appended to', Buffer.concat([Buffer.alloc(large.length), more]), large, true],
  ['small, emptied and appended to', Buffer.concat([Buffer.alloc(small.length), more]), small, true],
] as const)('a copy that is %s', async ([, content, model, isLacking]) => {
  const [old, moved] = [join(directory, 'old'), join(directory, 'moved')];
  writeFileSync(old, content);
  writeFileSync(moved, model);
  expect(await lacksData(old, moved)).toBe(isLacking);
});
