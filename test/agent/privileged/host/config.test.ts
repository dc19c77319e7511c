// The configuration as this process reads it: its own part of a file that is whole.
import { chmod, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { disksOf } from '../../../../agent/privileged/disks/disk-edges.ts';
import { readPrivilegedConfig } from '../../../../agent/privileged/host/config.ts';

let directory: string;
let path: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-config-'));
  path = join(directory, 'agent.toml');
});
afterEach(() => rm(directory, { recursive: true }));

test('it has a directory of its own in the state directory', async () => {
  await writeFile(path, 'state_directory = "/srv/mortar"\n[nats]\nservers = ["nats://bus"]\n');
  expect(await readPrivilegedConfig(path, 'Gluster1')).toEqual({
    server: 'gluster1',
    publicKeyPath: '/etc/mortar/coordinator.pub',
    socket: '/run/mortar/privileged.sock',
    stateDirectory: '/srv/mortar/privileged',
    slots: [],
    brickWalk: { entriesPerSecond: 50, busyShare: 0.1, restMs: 86_400_000, lookAgainMs: 600_000 },
    logLevel: 'info',
  });
});

test('a part that only the other process needs is checked too', async () => {
  await writeFile(path, '[nats]\nservers = ["nats://bus"]\n[[slots]]\npath = "b1"\n');
  await expect(readPrivilegedConfig(path)).rejects.toThrow(/line 4, column 1: .*path/);
});

test('what no schema can say is checked too', async () => {
  await writeFile(path, '[nats]\nservers = ["nats://bus"]\n[[slots]]\npath = "/b"\n[[slots]]\npath = "/b"\n');
  await expect(readPrivilegedConfig(path)).rejects.toThrow(/the slot \/b is listed twice/);
});

const withDisk =
  '[nats]\nservers = ["nats://bus"]\n[[slots]]\npath = "/b"\ndisk = { device = "/dev/sdb", serial = "S1" }\n';

test('the disks that may be formatted are those of its own reading', async () => {
  await writeFile(path, withDisk);
  expect(disksOf((await readPrivilegedConfig(path)).slots)).toEqual([
    { mountPoint: '/b', device: '/dev/sdb', serial: 'S1', sizeBytes: null, hasPartition: false },
  ]);
});

test.each([
  ['the file', () => path, 0o666],
  ['its directory', () => directory, 0o777],
])('disks are not declared in a file when others may write to %s', async (_, place, mode) => {
  await writeFile(path, withDisk);
  await chmod(place(), mode);
  await expect(readPrivilegedConfig(path)).rejects.toThrow(
    `declares disks that may be formatted, but ${place()} can be written by others than root`,
  );
});

test('a host name that cannot be a server’s has to be replaced by a name', async () => {
  await writeFile(path, '[nats]\nservers = ["nats://bus"]\n');
  await expect(readPrivilegedConfig(path, 'my_host')).rejects.toMatchObject({ code: 'bad-config' });
});

test('without a file it does not start', async () => {
  await expect(readPrivilegedConfig(path)).rejects.toMatchObject({ code: 'bad-config' });
});
