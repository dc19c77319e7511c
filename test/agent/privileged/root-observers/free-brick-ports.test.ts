// The free ports of a narrow range, from real files.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createPortCounter } from '../../../../agent/privileged/root-observers/free-brick-ports.ts';
import type { ListeningPort } from '../../../../shared/model/network.ts';
import { systemFilesystem as filesystem } from '../../../../shared/runtime/filesystem.ts';

const socket = (port: number, process: string, pid = port): ListeningPort => ({
  protocol: 'tcp',
  address: '0.0.0.0',
  port,
  process,
  pid,
});
const others = [
  socket(22, 'sshd'),
  socket(49_152, 'glusterfsd'),
  socket(49_153, 'nginx'),
  socket(49_153, 'nginx'),
];

function setUp(lastPort: number) {
  const storeDirectory = mkdtempSync(join(tmpdir(), 'mortar-ports-'));
  onTestFinished(() => rmSync(storeDirectory, { recursive: true }));
  const glusterdVolfile = join(storeDirectory, 'glusterd.vol');
  const limitTo = (port: number) => writeFileSync(glusterdVolfile, `option max-port ${port}\n`);
  limitTo(lastPort);
  const watch = createPortCounter({ filesystem, storeDirectory, glusterdVolfile });
  async function countFree(pid = 1) {
    const [own, ...rest] = await watch([socket(24_007, 'glusterd', pid), ...others]);
    expect(rest).toEqual(others);
    return own?.freeBrickPorts;
  }
  return { limitTo, countFree, options: join(storeDirectory, 'options') };
}

test.each([
  [49_152, 0],
  [49_153, 0],
  [49_251, 98],
  [60_999, undefined],
  [40_000, undefined],
])('with max-port %i, the count is %s', async (lastPort, free) => {
  expect(await setUp(lastPort).countFree()).toBe(free);
});

test('a wider range counts when glusterd has restarted', async () => {
  const { limitTo, countFree } = setUp(49_153);
  await countFree();
  limitTo(49_163);
  expect([await countFree(), await countFree(2)]).toEqual([0, 10]);
});

test('bricks that share a process need no ports of their own', async () => {
  const { countFree, options } = setUp(49_152);
  writeFileSync(options, 'cluster.brick-multiplex=on\n');
  expect(await countFree()).toBeUndefined();
});

test('an unreadable file only hides the count', async () => {
  const { countFree, options } = setUp(49_152);
  mkdirSync(options);
  expect(await countFree()).toBeUndefined();
});
