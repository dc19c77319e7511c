// The base images: one Debian tree per distribution, shared read-only by all servers and kept between runs. A tree is built under a
// temporary name and renamed when complete. Its name contains a hash of its recipe, so an existing image is always up to date.
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { withFileLock } from '../host/file-lock.ts';
import { type Distribution, labRoot, listLabs, readRecord } from '../host/lab-record.ts';
import { mustRun, runCommand } from '../host/run-command.ts';
import { files, finishScript, packages, recipeHash } from './image-recipe.ts';

/** On a busy machine with two cores, half an hour may pass instead of a minute. */
const buildMs = 1_800_000;

/** Returns the directory of a distribution's image, which may not exist yet. */
export function imagePath(distribution: Distribution): string {
  return join(labRoot(), 'images', `${distribution}-${recipeHash}`);
}

/**
 * Returns the directory of the distribution's image. Builds it if it is missing (half a minute, 500 MB, once), and removes older ones that
 * no lab uses. Parallel runs build it once. `say` receives a status line before a slow operation.
 */
export async function provideImage(distribution: Distribution, say: (line: string) => void): Promise<string> {
  const image = imagePath(distribution);
  if (existsSync(image)) return image;
  return withFileLock(join(labRoot(), 'images', `${distribution}.lock`), async () => {
    if (existsSync(image)) return image;
    removeUnused(distribution);
    say(`building the ${distribution} base image in ${image} (once, about a minute)`);
    const building = `${image}.building`;
    mkdirSync(building);
    await installDebian(distribution, building, packages);
    await finishImage(building);
    renameSync(building, image);
    return image;
  });
}

/** Turns a new Debian tree into an image: adds units and a user, and removes everything that two servers must not share. */
async function finishImage(tree: string): Promise<void> {
  for (const [path, text] of Object.entries(files)) writeFileSync(join(tree, path), text);
  await mustRun(['chroot', tree, 'sh', '-c', finishScript]);
}

/**
 * mmdebstrap needs less than half the CPU time of debootstrap. It runs in its own namespaces, so its children and its mounts of /proc and
 * /sys in the tree end with it.
 */
export async function installDebian(
  distribution: Distribution,
  tree: string,
  names: readonly string[],
): Promise<void> {
  const mirrors = [...new Set([await configuredMirror(), 'http://deb.debian.org/debian'])];
  const options = ['--mode=root', '--format=directory', '--variant=minbase', `--include=${names.join(',')}`];
  // Killed together with this process; the next run builds in the same place.
  const own = [
    'setpriv',
    '--pdeathsig=KILL',
    'unshare',
    '--mount',
    '--pid',
    '--fork',
    '--kill-child',
    '--mount-proc',
  ];
  let said = '';
  for (const mirror of mirrors) {
    rmSync(tree, { recursive: true, force: true });
    const command = [...own, 'mmdebstrap', ...options, distribution, tree, mirror];
    const { code, stdout, stderr } = await runCommand(command, { env: await aptProxy(), timeoutMs: buildMs });
    if (code === 0) return;
    said = `${stdout}\n${stderr}`.trim().split('\n').slice(-5).join('\n');
  }
  throw new MortarError(
    'command-failed',
    `mmdebstrap of ${distribution} from ${mirrors.join(', ')} failed: ${said}`,
  );
}

/** Returns the mirror that this machine uses for its own Debian packages. */
async function configuredMirror(): Promise<string> {
  const format = ['--format', '$(REPO_URI)'];
  const filters = ['Created-By: Packages', 'Origin: Debian', 'Label: Debian'];
  const { stdout } = await runCommand(['apt-get', 'indextargets', ...format, ...filters]);
  const mirror = stdout.split('\n').find((line) => /^https?:/.test(line));
  return mirror?.replace(/\/+$/, '') ?? 'http://deb.debian.org/debian';
}

async function aptProxy(): Promise<Record<string, string>> {
  const { stdout } = await runCommand(['apt-config', 'dump', '--format', '%v%n', 'Acquire::http::Proxy']);
  const proxy = stdout.trim();
  return /^https?:/.test(proxy) ? { http_proxy: proxy } : {};
}

/** Called under the image's lock, so an incomplete image is from a killed run. The image of an existing lab is kept. */
function removeUnused(distribution: Distribution): void {
  const images = join(labRoot(), 'images');
  const used = listLabs().map((name) => readRecord(name)?.image);
  for (const name of readdirSync(images)) {
    const isOurs = new RegExp(`^${distribution}-[0-9a-f]{8}(\\.building)?$`).test(name);
    if (isOurs && !used.includes(join(images, name))) rmSync(join(images, name), { recursive: true });
  }
}
