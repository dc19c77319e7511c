// The free ports of a narrow range, from real files.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createPortCounter } from '../../../../agent/privileged/observers/free-brick-ports.ts';
import type { ListeningPort } from '../../../../shared/model/report/network.ts';
import { systemFilesystem as filesystem } from '../../../../shared/runtime/filesystem.ts';
import { recordLog } from '../../../support/runtime/log-recorder.ts';

const socket = (port: number, process: string, pid = port): ListeningPort => ({
  protocol: 'tcp',
  address: '0.0.0.0',
  port,
  process,
  pid,
});
const others = [socket(49_152, 'glusterfsd')];
/** Port 22 and 49152 listen, the second has a client, and 49153 is in TIME-WAIT. */
const table = `   0: 00000000:0016 00000000:0000 0A 00000000:00000000
   1: 00000000:C000 00000000:0000 0A 00000000:00000000
   2: 0100000A:C000 0200000A:C005 01 00000000:00000000
   3: 0100000A:C001 0200000A:C006 06 00000000:00000000
`;

function setUp(lastPort: number) {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-ports-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const write = (name: string, text: string) => {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  };
  const limitTo = (port: number) => write('glusterd.vol', `option max-port ${port}\n`);
  const boot = (id: string) => write('sys/kernel/random/boot_id', `${id}\n`);
  limitTo(lastPort);
  boot('first');
  write('net/tcp', table);
  const { log, records } = recordLog();
  const ranges: (number | undefined)[] = [];
  function startAgent() {
    const withFreePorts = createPortCounter({
      ...{ filesystem, log, glusterdVolfile: join(directory, 'glusterd.vol') },
      ...{ storeDirectory: directory, stateDirectory: directory, procDirectory: directory },
    });
    return async (pid = 1) => {
      const [own, ...rest] = await withFreePorts([socket(24_007, 'glusterd', pid), ...others]);
      expect(rest).toEqual(others);
      ranges.push(own?.brickRange?.last);
      return own?.freeBrickPorts;
    };
  }
  return {
    records,
    ranges,
    limitTo,
    boot,
    startAgent,
    countFree: startAgent(),
    options: join(directory, 'options'),
  };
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

test('a wider range counts after a boot, but not after a restart of the agent', async () => {
  const { limitTo, boot, startAgent, countFree } = setUp(49_153);
  await countFree();
  limitTo(49_163);
  expect(await startAgent()()).toBe(0);
  boot('second');
  expect(await startAgent()()).toBe(10);
});

test('a narrower range is not reported before glusterd has restarted', async () => {
  const { limitTo, startAgent, countFree, ranges } = setUp(60_999);
  await countFree();
  limitTo(49_163);
  await startAgent()();
  await countFree(2);
  expect(ranges).toEqual([60_999, 60_999, 49_163]);
});

test('bricks that share a process need no ports of their own', async () => {
  const { countFree, options } = setUp(49_152);
  writeFileSync(options, 'cluster.brick-multiplex=on\n');
  expect(await countFree()).toBeUndefined();
});

test('an unreadable file only hides the count, and is logged once', async () => {
  const { countFree, options, records } = setUp(49_152);
  mkdirSync(options);
  expect([await countFree(), await countFree()]).toEqual([undefined, undefined]);
  expect(records).toMatchObject([{ message: expect.stringContaining('cannot count the free brick ports') }]);
});
