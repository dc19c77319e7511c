// The list of an arbiter must be readable without its content.
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { handleOf } from '../../../../agent/privileged/brick/handles.ts';
import { joinPieces, publishInPieces } from '../../../../agent/privileged/brick/list-pieces.ts';
import { gfidOfList } from '../../../../agent/privileged/brick/list-store.ts';

test.skipIf(process.getuid?.() !== 0)('the pieces of a list give its bytes', ({ onTestFinished }) => {
  const brick = mkdtempSync(join(tmpdir(), 'pieces-'));
  onTestFinished(() => rmSync(brick, { recursive: true }));
  const store = { brick, directory: join(brick, 'lists'), key: 'a'.repeat(32) };
  const pathOf = (name: string): string => handleOf(brick, gfidOfList(store.key, name));
  const bytes = randomBytes(130_000);
  mkdirSync(store.directory);
  writeFileSync(join(store.directory, 'partial'), bytes);
  publishInPieces(store, 'partial', 'list-1');
  truncateSync(pathOf('list-1'));
  expect(readFileSync(joinPieces('list-1', pathOf, join(brick, 'copy'))).equals(bytes)).toBe(true);
});
