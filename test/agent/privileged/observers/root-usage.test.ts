// The measurement of bricks on the root filesystem, with the real `du`.

import { randomBytes } from 'node:crypto';
import { linkSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createRootMeter } from '../../../../agent/privileged/observers/root-usage.ts';
import { createMountTable } from '../../../../shared/lib/mount-table.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { withRunner } from '../../../support/agent/job-runner.ts';

const mebibyte = 1024 ** 2;
const table = createMountTable('1 0 8:1 / / rw - ext4 /dev/sda1 rw\n2 1 8:2 / /var rw - xfs /dev/sdb rw');

test('a file counts once, other disks do not count, and other bricks need a new measurement', async () => {
  const path = mkdtempSync(join(tmpdir(), 'mortar-usage-'));
  onTestFinished(() => rmSync(path, { recursive: true }));
  mkdirSync(join(path, '.glusterfs'));
  writeFileSync(join(path, 'file'), randomBytes(mebibyte));
  linkSync(join(path, 'file'), join(path, '.glusterfs/gfid'));
  const meter = createRootMeter(withRunner({ readMounts: async () => table }));

  meter.noteBricks([
    { path, mountPoint: '/' },
    { path, mountPoint: '/var' },
  ] as Brick[]);
  expect(await meter.look()).toEqual({ logBytes: 0, bricks: null });
  const mebibytes = async () => ((await meter.look()).bricks?.bytes ?? 0) / mebibyte;
  await expect.poll(mebibytes, { timeout: 60_000 }).toBeCloseTo(1, 1);

  meter.noteBricks([]);
  expect((await meter.look()).bricks).toBeNull();
}, 90_000);
