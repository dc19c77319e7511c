// The .mount unit: what tells Mortar's from those of other programs.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { DeclaredDisk } from '../../../../agent/privileged/disks/disk-edges.ts';
import {
  correctMountUnits,
  followWsync,
  readMountUnit,
  writeMountUnit,
} from '../../../../agent/privileged/disks/mount-unit.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';

const uuid = '11111111-2222-4333-8444-555555555555';
let units: string;
const edges = () => ({ filesystem: systemFilesystem, unitDirectory: units });
beforeEach(() => {
  units = mkdtempSync(join(tmpdir(), 'mortar-units-'));
});
afterEach(() => rmSync(units, { recursive: true }));

test('a unit that was written is known for Mortar’s own, with the UUID of the filesystem', async () => {
  await writeMountUnit({ mountPoint: '/bricks/b1', device: '/dev/sdb', uuid }, edges());
  const path = join(units, 'bricks-b1.mount');
  expect(readFileSync(path, 'utf8')).toContain(`What=UUID=${uuid}\nWhere=/bricks/b1\nType=xfs\n`);
  expect(await readMountUnit('/bricks/b1', edges())).toEqual({ kind: 'own', path, uuid, isEnabled: false });
  mkdirSync(join(units, 'local-fs.target.wants'));
  symlinkSync(path, join(units, 'local-fs.target.wants/bricks-b1.mount'));
  expect(await readMountUnit('/bricks/b1', edges())).toMatchObject({ kind: 'own', isEnabled: true });
});

test('wsync follows the declaration, and stays if that does not name it', async () => {
  const mountPoint = '/bricks/b1';
  await writeMountUnit({ mountPoint, device: '/dev/sdb', uuid, wsync: true }, edges());
  const path = join(units, 'bricks-b1.mount');
  mkdirSync(join(units, 'local-fs.target.wants'));
  symlinkSync(path, join(units, 'local-fs.target.wants/bricks-b1.mount'));
  const systemctl = { run: vi.fn(async () => null), show: async () => null };
  const log = { debug() {}, info() {}, warn() {}, error() {} };
  for (const wsync of [undefined, false, true, true]) {
    await followWsync({
      ...edges(),
      systemctl,
      log,
      declared: () => [{ mountPoint, wsync } as DeclaredDisk],
    });
    expect(readFileSync(path, 'utf8')).toContain(`Options=noatime${wsync === false ? '' : ',wsync'}\n`);
  }
  expect(systemctl.run).toHaveBeenCalledTimes(2);
});

test('what another program wrote is not Mortar’s, whatever it mounts', async () => {
  const path = join(units, 'bricks-b1.mount');
  writeFileSync(path, `[Mount]\nWhat=UUID=${uuid}\nWhere=/bricks/b1\n`);
  expect(await readMountUnit('/bricks/b1', edges())).toEqual({ kind: 'foreign', path });
  expect(await readMountUnit('/bricks/b2', edges())).toEqual({ kind: 'none' });
});

test('an earlier unit gets the wait for its device once, and keeps the lines of an operator', async () => {
  await writeMountUnit({ mountPoint: '/bricks/b1', device: '/dev/sdb', uuid }, edges());
  const [path, foreign] = [join(units, 'bricks-b1.mount'), join(units, 'other.mount')];
  const current = readFileSync(path, 'utf8').replace('noatime', 'noatime,wsync');
  const device = `dev-disk-by\\x2duuid-${uuid.replaceAll('-', '\\x2d')}.device`;
  expect(current).toContain(`Wants=${device}\nAfter=${device} `);
  const earlier = current.replace(/Wants=.*(?=Description=)/s, '');
  writeFileSync(path, earlier);
  writeFileSync(foreign, `\n${earlier}`);
  const systemctl = { run: vi.fn(async () => null), show: async () => null };
  const log = { debug() {}, info() {}, warn() {}, error() {} };
  for (let run = 0; run < 2; run += 1) await correctMountUnits({ ...edges(), systemctl, log });
  expect([readFileSync(path, 'utf8'), readFileSync(foreign, 'utf8')]).toEqual([current, `\n${earlier}`]);
  expect(systemctl.run.mock.calls).toEqual([['daemon-reload']]);
});
