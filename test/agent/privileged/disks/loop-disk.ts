// A disk for a test: a sparse file behind a loop device. It is detached as soon as it is attached, which the kernel then
// does when the last who has it open is gone: this process, however it ends.
import { spawnSync } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';

export interface LoopDisk {
  /** /dev/loopN */
  device: string;
  close(): void;
}

/** Whether this process may make loop devices, which root cannot in most containers, and has the programs that look at them. */
export function canMakeLoopDisks(): boolean {
  try {
    for (const program of ['wipefs', 'blkid', 'mkfs.ext4']) run(program, '-V');
    makeLoopDisk(1024 ** 2).close();
    return true;
  } catch {
    return false;
  }
}

/** A blank disk of `sizeBytes`; every read of a broken one fails. */
export function makeLoopDisk(sizeBytes: number, isBroken = false, sectorBytes = 512): LoopDisk {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-loop-'));
  const file = join(directory, 'disk.img');
  try {
    writeFileSync(file, '');
    truncateSync(file, sizeBytes);
    // Reads past the end of the file fail, on older kernels only with direct I/O.
    const direct = isBroken ? ['--direct-io=on'] : [];
    const sectors = `--sector-size=${sectorBytes}`;
    const device = run('losetup', '--find', '--show', '--partscan', sectors, ...direct, file).trim();
    if (isBroken) truncateSync(file);
    const handle = openSync(device, 'r');
    run('losetup', '--detach', device);
    return { device, close: () => closeSync(handle) };
  } finally {
    rmSync(directory, { recursive: true });
  }
}

/** Waits until the disk is free: the mount namespace of another test can keep its filesystem for a moment. */
export async function unmountDisk({ device }: LoopDisk, mountPoint: string): Promise<void> {
  run('umount', mountPoint);
  await vi.waitFor(() => closeSync(openSync(device, constants.O_EXCL)), { timeout: 20_000 });
}

/** What a program of the machine says; throws with its words when it fails. */
export function run(file: string, ...args: string[]): string {
  const result = spawnSync(file, args, {
    encoding: 'utf8',
    env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', LC_ALL: 'C' },
  });
  if (result.status !== 0)
    throw new Error(`${file} ${args.join(' ')}: ${result.stderr}${result.error ?? ''}`);
  return result.stdout;
}
