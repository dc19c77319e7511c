// External programs as disk providers: the example of the guide, and programs that misbehave.
import { chmod, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createExternalProvider } from '../../../coordinator/disks/external-program.ts';
import { runCommand } from '../../../shared/runtime/run-command.ts';

const guide = new URL('../../../packaging/documentation/guide/spare-disks.py', import.meta.url);
let directory: string;
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-disks-'));
});
afterAll(() => rm(directory, { recursive: true }));

async function providerOf(text: string, timeoutMs = 20_000) {
  const command = join(directory, `program-${Math.random()}`);
  await writeFile(command, text);
  await chmod(command, 0o755);
  return createExternalProvider({ command, timeoutMs, runCommand });
}

const disk = { name: 'mortar-gluster1-1', server: 'gluster1', sizeBytes: 1000 };

test('the example of the guide assigns spare disks, once for each name', async () => {
  const example = await readFile(guide, 'utf8');
  expect(example.match(/^[^#\n].*/gm)?.length).toBeLessThanOrEqual(20);
  const file = join(directory, 'spare-disks');
  await writeFile(file, 'gluster1 SMALL 999\ngluster1 WD-1 1000\ngluster2 WD-2 1000\n');
  const provider = await providerOf(example.replace('/var/lib/mortar-coordinator/spare-disks', file));
  expect(await provider.list()).toEqual({ disks: [], price: null });
  await provider.create(disk);
  await provider.create(disk);
  const created = { ...disk, isReady: true, serial: 'WD-1', device: null };
  expect(await provider.list()).toEqual({ disks: [created], price: null });
  await expect(provider.create({ ...disk, name: 'other' })).rejects.toThrow(
    /\(create\) ended with exit code 1: gluster1 has no spare disk of 1000 bytes$/,
  );
  await expect(provider.enlarge(disk)).rejects.toThrow('a physical disk cannot be enlarged');
  await provider.remove(disk);
  await provider.remove(disk);
  expect(await provider.list()).toEqual({ disks: [], price: null });
});

test.each([
  ['hangs', 'sleep 60', 'command-timed-out', /\(list\) did not end within 500ms and was stopped$/],
  ['asks for patience', 'echo busy >&2; exit 75', 'command-timed-out', /ended with exit code 75: busy$/],
  ['fails', 'echo "no license" >&2; exit 3', 'command-failed', /ended with exit code 3: no license$/],
  ['prints no JSON', 'echo hello', 'bad-output', /the answer of .* \(list\) is not JSON$/],
  [
    'prints another encoding',
    `printf '{"disks": [], "a": "\\351"}'`,
    'bad-output',
    /\(list\) is not in UTF-8$/,
  ],
  ['leaves out the disks', 'echo "{}"', 'bad-output', /\(list\) is invalid: .*disks/],
  ['prints without end', 'yes', 'output-too-large', /wrote more than 4194304 bytes and was stopped$/],
])('a program that %s gives a clear error', async (_, script, code, message) => {
  const provider = await providerOf(`#!/bin/sh\n${script}\n`, script.startsWith('sleep') ? 500 : 20_000);
  await expect(provider.list()).rejects.toMatchObject({ code, message: expect.stringMatching(message) });
});

test('a missing program is named', async () => {
  const provider = createExternalProvider({ command: '/missing/program', timeoutMs: 1000, runCommand });
  await expect(provider.list()).rejects.toMatchObject({
    code: 'command-failed',
    message: 'cannot run /missing/program',
  });
});

test('the coordinator stops a running program when it ends', async () => {
  const provider = await providerOf('#!/bin/sh\nsleep 60\n');
  const listing = provider.list();
  provider.stop();
  await expect(listing).rejects.toThrow('was stopped');
});

test('the mistake in the answer of a program is named with its place', async () => {
  const provider = await providerOf(`#!/bin/sh\necho '{"disks": [],}'\n`, 20_000);
  await expect(provider.list()).rejects.toMatchObject({
    cause: { message: 'invalid JSON: line 1, column 14: remove the comma before }' },
  });
});

test('the answer of a program may begin with a byte-order mark', async () => {
  const provider = await providerOf(`#!/bin/sh\nprintf '\\357\\273\\277{"disks": []}'\n`, 20_000);
  expect(await provider.list()).toEqual({ disks: [], price: null });
});
