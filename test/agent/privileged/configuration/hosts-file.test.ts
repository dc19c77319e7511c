// The table of hosts while another program writes it, too: no line is lost. The rest is in reconciler.test.ts.
import { appendFile, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { renderBlock } from '../../../../agent/privileged/configuration/hosts-block.ts';
import { createHostsFile } from '../../../../agent/privileged/configuration/hosts-file.ts';
import { type Filesystem, systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { two } from './make-bundle.ts';

test('a line that an operator adds while the block is being written is kept, and the block is written the next time', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-hosts-'));
  const path = join(directory, 'hosts');
  await writeFile(path, '127.0.0.1 localhost\n');
  let isBusy = true;
  const filesystem: Filesystem = {
    ...systemFilesystem,
    async open(name, flags, mode) {
      if (flags === 'wx' && isBusy) await appendFile(path, '10.0.0.9 web\n');
      return systemFilesystem.open(name, flags, mode);
    },
  };
  const file = createHostsFile(filesystem, path);
  expect(await file.write({ content: two, generation: 1 })).toMatch(/another program has just changed it/);
  expect(await readFile(path, 'utf8')).toBe('127.0.0.1 localhost\n10.0.0.9 web\n');
  expect(await readdir(directory)).toEqual(['hosts']);
  isBusy = false;
  expect(await file.write({ content: two, generation: 1 })).toBeNull();
  expect(await readFile(path, 'utf8')).toBe(`${renderBlock(two)}127.0.0.1 localhost\n10.0.0.9 web\n`);
  await rm(directory, { recursive: true });
});
