// The layers that need device-mapper or md, which most test machines lack. A directory stands in for sysfs, and lines for the reports of LVM.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findLayers } from '../../../../agent/privileged/disks/find-layers.ts';
import type { StackEdges } from '../../../../agent/privileged/disks/read-stack.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';

const MiB = 1024 ** 2;
type Devices = Record<string, Record<string, string | number>>;

/** The devices have the numbers 9:0, 9:1 and so on. The last `mounted` of them hold bricks. */
async function layersOf(devices: Devices, lvm: Record<string, string> = {}, mounted = 1): Promise<string[]> {
  const sysDirectory = mkdtempSync(join(tmpdir(), 'mortar-sys-'));
  onTestFinished(() => rmSync(sysDirectory, { recursive: true }));
  mkdirSync(join(sysDirectory, 'dev/block'), { recursive: true });
  const names = Object.keys(devices);
  for (const [at, name] of names.entries()) {
    const directory = join(sysDirectory, 'class/block', name);
    for (const [file, text] of Object.entries({ ...devices[name], dev: `9:${at}` })) {
      mkdirSync(dirname(join(directory, file)), { recursive: true });
      writeFileSync(join(directory, file), `${text}\n`);
    }
    symlinkSync(directory, join(sysDirectory, `dev/block/9:${at}`));
  }
  const edges = {
    ...{ sysDirectory, filesystem: systemFilesystem },
    devices: { numberAt: async (path: string) => `9:${names.indexOf(basename(path))}` },
    runCommand: async ({ file }: { file: string }) => ({ code: 0, stdout: lvm[basename(file)] }),
  } as unknown as StackEdges;
  const found = await findLayers(
    names.slice(-mounted).map((name) => `/dev/${name}`),
    edges,
  );
  return [...found.values()].flat().map(({ kind, sizeBytes }) => `${kind} ${Math.round(sizeBytes / MiB)}`);
}

const sized = (mebibytes: number) => ({ size: mebibytes * 2048 });

test.each([
  ['CRYPT-LUKS2-1', 2000, ['encrypted-device 1984']],
  ['CRYPT-LUKS2-1', 1016, []],
  ['mpath-1', 2000, ['multipath-device 1984']],
  ['OTHER', 2000, []],
])('a mapping %s of 1000 MiB on %d MiB', async (uuid, diskMiB, layers) => {
  const top = { ...sized(1000), 'dm/uuid': uuid, 'slaves/sda': '' };
  expect(await layersOf({ sda: sized(diskMiB), top })).toEqual(layers);
});

test('an array grows only with all its members', async () => {
  const md0 = {
    ...sized(1000),
    'md/level': 'raid1',
    'md/component_size': 1000 * 1024,
    'slaves/sda': '',
    'slaves/sdb': '',
  };
  expect(await layersOf({ sda: sized(2000), sdb: sized(1001), md0 })).toEqual([]);
  expect(await layersOf({ sda: sized(2000), sdb: sized(3000), md0 })).toEqual(['raid-array 1999']);
});

const volume = { ...sized(500), 'dm/uuid': 'LVM-1' };
const pvs = `vg|/dev/sda|9|0|${1000 * MiB}|0|${MiB}|${4 * MiB}|a--`;
const lvLine = (minor: number, name: string, rest: string) =>
  `9|${minor}|vg|${name}|${rest}|${500 * MiB}|${4 * MiB}`;

test('the volumes of bricks share the new space of their group', async () => {
  const lvs = [lvLine(1, 'a', 'linear|1|'), lvLine(2, 'b', 'linear|1|')].join('\n');
  const each = ['physical-volume 2000', 'logical-volume 1000'];
  expect(await layersOf({ sda: sized(2002), a: volume, b: volume }, { lvs, pvs }, 2)).toEqual([
    ...each,
    ...each,
  ]);
});

test.each([
  ['thin,sparse|0|pool', ['physical-volume 2000', 'thin-pool 1500', 'thin-volume 1500']],
  ['striped|2|', []],
])('a volume %s on one enlarged disk', async (layout, layers) => {
  const lvs = [lvLine(1, 'a', layout), lvLine(7, 'pool', 'thin,pool|1|')].join('\n');
  expect(await layersOf({ sda: sized(2002), a: volume }, { lvs, pvs })).toEqual(layers);
});
