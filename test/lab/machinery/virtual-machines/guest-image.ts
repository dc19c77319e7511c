// The image of virtual machines: a directory with a kernel, an initrd and a root disk. It is built once from the base image, and kept.
import { existsSync, globSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import { installPrograms } from '../../../support/programs/install-programs.ts';
import { withFileLock } from '../host/file-lock.ts';
import { type Distribution, labRoot } from '../host/lab-record.ts';
import { mustRun } from '../host/run-command.ts';
import { imagePath } from '../servers/image.ts';
import { downloadPackages, provideOptional } from '../servers/optional-packages.ts';
import { buildScript, guestFiles, guestPackages, kernelPackages } from './guest-recipe.ts';

/** Returns the directory of the image. If it is missing, builds it and removes older ones; servers have their own copies. */
export async function provideGuestImage(
  distribution: Distribution,
  say: (line: string) => void = () => undefined,
): Promise<string> {
  if (process.arch !== 'x64')
    throw new MortarError('unsupported', `virtual machines need an x64 machine, and this is ${process.arch}`);
  await installPrograms(['virtualMachine'], say);
  const layers = `${(await provideOptional(distribution, guestPackages)).host}:${imagePath(distribution)}`;
  const prefix = join(labRoot(), 'images', `guest-${distribution}`);
  const image = `${prefix}-${sha256Hex(JSON.stringify([layers, kernelPackages, guestFiles, buildScript])).slice(0, 8)}`;
  await withFileLock(`${prefix}.lock`, async () => {
    if (existsSync(image)) return;
    for (const older of globSync(`${prefix}-*`)) rmSync(older, { recursive: true });
    say(`building the image of virtual machines in ${image} (once, about a minute)`);
    const building = `${image}.building`;
    await downloadPackages(imagePath(distribution), building, kernelPackages);
    for (const [path, text] of Object.entries(guestFiles)) {
      mkdirSync(dirname(join(building, path)), { recursive: true });
      writeFileSync(join(building, path), text);
    }
    await mustRun(['unshare', '--mount', 'sh', '-euc', buildScript, 'sh', building, layers]);
    renameSync(join(building, 'image'), image);
    rmSync(building, { recursive: true });
  });
  return image;
}
