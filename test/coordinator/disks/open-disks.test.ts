// The table [disks] of coordinator.toml.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readCoordinatorConfig } from '../../../coordinator/config.ts';
import { openDisks } from '../../../coordinator/disks/open-disks.ts';

async function open(lines: string) {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-disks-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const path = join(directory, 'coordinator.toml');
  await writeFile(path, lines);
  const { disks } = await readCoordinatorConfig(path);
  return disks && openDisks(disks);
}

test('no disks are created without the table', async () => {
  expect(await open('')).toBeUndefined();
});

test('the size has a unit, and the other limits have defaults', async () => {
  expect(await open('[disks]\nvolume_group = "bricks"\nsize = "500GiB"\n')).toEqual({
    limits: {
      ...{ sizeBytes: 500 * 1024 ** 3, maxSizeBytes: null },
      ...{ disksPerServer: 4, monthlyCost: null, volumeGroup: 'bricks' },
    },
    provider: null,
  });
  const setup = await open('[disks]\nvolume_group = "bricks"\nsize = "500GiB"\nmax_size = "2TiB"\n');
  expect(setup?.limits.maxSizeBytes).toBe(2 * 1024 ** 4);
});

test('a missing clouds.yaml is a problem of the provider, and the coordinator starts', async () => {
  const openstack = 'openstack = { cloud = "lab", clouds_file = "/missing/clouds.yaml" }';
  const setup = await open(`[disks]\nsize = "500GiB"\n${openstack}\n`);
  await expect(setup?.provider?.list()).rejects.toThrow(
    '/missing/clouds.yaml cannot be read; the user mortar-coordinator must be able to read it',
  );
});

test.each([
  ['size = "500GiB"', 'line 1, column 1: disks: set one of command, volume_group, openstack'],
  [
    'size = "500GiB"\ncommand = "/a"\nvolume_group = "b"',
    'line 1, column 1: disks: set only one of command and volume_group',
  ],
  [
    'command = "/a"\nsize = "500GiB"\nmax_size = "100GiB"',
    'line 4, column 1: disks.max_size: must be at least size (500 GiB)',
  ],
  [
    'volume_group = "b"\nsize = "500GiB"\nmonthly_cost = 10',
    'line 4, column 1: disks.monthly_cost: remove this key: LVM reports no prices',
  ],
  [
    'openstack = { cloud = "a" }\nsize = "500GiB"\nmonthly_cost = 0',
    'line 4, column 1: disks.monthly_cost: remove this key: OpenStack reports no prices',
  ],
  ['size = "500GiB"\nopenstack = {}', 'disks.openstack.cloud'],
  ['command = "/a"', 'disks.size'],
  ['command = "/a"\nsize = "1MiB"', 'disks.size'],
  ['command = "/a"\nthin_pool = "p"\nsize = "500GiB"', 'also set volume_group'],
  ['volume_group = "../b"\nsize = "500GiB"', 'disks.volume_group'],
])('%s is refused with its place', async (lines, message) => {
  await expect(open(`[disks]\n${lines}\n`)).rejects.toThrow(message);
});
