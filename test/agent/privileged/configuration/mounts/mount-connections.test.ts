// The connections of mounts, from a directory that is laid out like /proc.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createConnectionFinder } from '../../../../../agent/privileged/configuration/mounts/mount-connections.ts';

const mountPoint = '/mnt/old films';
/** The inodes of the sockets. */
const [toFirst, toSecond, toBrick, connecting] = [11, 12, 13, 14];
const line = (remote: string, inode: number, state = '01') =>
  `   0: 0500000A:BFFF ${remote} ${state} 00000000:00000000 02:00000618 00000000     0        0 ${inode} 2\n`;

function setUp() {
  const proc = mkdtempSync(join(tmpdir(), 'mortar-proc-'));
  onTestFinished(() => rmSync(proc, { recursive: true }));
  mkdirSync(join(proc, 'net'));
  const tcp = join(proc, 'net/tcp');
  writeFileSync(
    tcp,
    line('0100000A:5DC7', toFirst) + line('0300000A:C000', toBrick) + line('0100000A:5DC7', connecting, '02'),
  );
  writeFileSync(`${tcp}6`, line('0000000000000000FFFF00000200000A:5DC7', toSecond));
  const find = createConnectionFinder(proc);
  function run(pid: number, inodes: number[], option = '--volfile-server=gluster1'): void {
    const directory = join(proc, `${pid}`);
    rmSync(directory, { recursive: true, force: true });
    mkdirSync(join(directory, 'fd'), { recursive: true });
    writeFileSync(join(directory, 'comm'), 'glusterfs\n');
    writeFileSync(join(directory, 'cmdline'), ['/usr/sbin/glusterfs', option, mountPoint, ''].join('\0'));
    for (const [fd, inode] of inodes.entries())
      symlinkSync(`socket:[${inode}]`, join(directory, 'fd', `${fd}`));
  }
  return { tcp, run, look: async () => (await find([{ id: 1, mountPoint }])).get(mountPoint) };
}

test('follows a client from one glusterd to the next, to none, and back', async () => {
  const { run, look } = setUp();
  for (const [socket, glusterd] of [
    [toFirst, '10.0.0.1'],
    [toSecond, '10.0.0.2'],
    [connecting, null],
  ] as const) {
    run(9, [socket, toBrick]);
    expect(await look()).toEqual({ glusterd, brick: '10.0.0.3', pid: 9 });
  }
  run(9, [toFirst, toBrick]);
  expect([await look(), await look(), await look()].map((each) => each?.glusterd)).toEqual([
    null,
    null,
    '10.0.0.1',
  ]);
});

test('does not read the sockets again while the connections last', async () => {
  const { tcp, run, look } = setUp();
  run(9, [toFirst, toBrick]);
  await look();
  rmSync(tcp);
  for (let looks = 0; looks < 5; looks++) expect((await look())?.glusterd).toBe('10.0.0.1');
});

test('reports the process of an earlier mount while it is connected', async () => {
  const { run, look } = setUp();
  run(9, [toFirst, toBrick]);
  run(10, [toSecond, toBrick]);
  const newest = { glusterd: '10.0.0.2', brick: '10.0.0.3' };
  expect(await look()).toEqual({ ...newest, pid: 10, earlier: [{ ...newest, glusterd: '10.0.0.1' }] });
  run(9, []);
  expect(await look()).toEqual({ ...newest, pid: 10 });
});

test.each([
  ['--volfile-server-port=24100', [toBrick]],
  ['--volfile-server=gluster1:24100', [toBrick]],
  ['--volfile-server-transport=unix', [toBrick]],
  ['--volfile-server=gluster1', [toFirst]],
])('knows nothing of a client with %s and the sockets %j', async (option, inodes) => {
  const { run, look } = setUp();
  run(9, inodes, option);
  expect(await look()).toBeUndefined();
});

test('ignores an earlier mount of another volume', async () => {
  const { run, look } = setUp();
  run(9, [toBrick], '--volfile-id=/music');
  run(10, [toSecond, toBrick], '--volfile-id=/films');
  expect(await look()).toEqual({ glusterd: '10.0.0.2', brick: '10.0.0.3', pid: 10 });
});
