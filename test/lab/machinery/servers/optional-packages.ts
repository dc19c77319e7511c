// Debian packages that only some tests need. Servers cannot reach a mirror, and an installation takes minutes on a busy machine. So the packages
// are installed once in a layer above the base image, and servers copy its files.
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { withFileLock } from '../host/file-lock.ts';
import { type Bind, type Distribution, labRoot } from '../host/lab-record.ts';
import { mustRun } from '../host/run-command.ts';
import { provideImage } from './image.ts';

/** Where the layer appears on a server. */
const directory = '/var/cache/lab-packages';
const installMs = 1_800_000;

/** Runs in its own mount namespace with the image, the layer and the downloaded packages. No service starts in it. */
const installScript = `
mkdir "$2/layer" "$2/work" "$2/root"
mount -t overlay lab-packages -o "lowerdir=$1,upperdir=$2/layer,workdir=$2/work" "$2/root"
mount -t proc proc "$2/root/proc"
mount -t tmpfs tmpfs "$2/root/mnt"
cp "$2"/archives/*.deb "$2/root/mnt"
# Python compiles what it needs. Compiling everything would take most of the time.
mount --bind /bin/true "$2/root/usr/bin/py3compile"
# Some packages are only unpacked when others are set up, which takes a second run.
install='dpkg --force-unsafe-io --install'
DEBIAN_FRONTEND=noninteractive chroot "$2/root" sh -c \\
  "$install /mnt/*.deb || $install --skip-same-version /mnt/*.deb; dpkg --configure --pending"
umount --recursive "$2/root"
# The layer marks removed files with devices, which cannot be copied over the image.
find "$2/layer" -type c -delete`;

/**
 * Returns a bind for `createLab` with the packages `names`, for `installOptional`. Those that the image has are installed again, which restores
 * the files that its recipe removes.
 */
export async function provideOptional(distribution: Distribution, names: readonly string[]): Promise<Bind> {
  const image = await provideImage(distribution, () => undefined);
  const key = createHash('sha256')
    // A new image may have other packages and versions.
    .update([image, statSync(join(image, 'var/lib/dpkg/status')).mtimeMs, ...names].join())
    .digest('hex')
    .slice(0, 8);
  const path = join(labRoot(), 'packages', `${distribution}-${key}`);
  mkdirSync(join(labRoot(), 'packages'), { recursive: true });
  await withFileLock(`${path}.lock`, async () => {
    if (existsSync(path)) return;
    const building = `${path}.building`;
    rmSync(building, { recursive: true, force: true });
    await downloadPackages(image, building, names);
    const install = ['unshare', '--mount', 'sh', '-euc', installScript, 'sh', image, building];
    await mustRun(install, { timeoutMs: installMs });
    renameSync(join(building, 'layer'), path);
    rmSync(building, { recursive: true });
  });
  return { host: path, server: directory, readOnly: true };
}

/** Fills `building`/archives. Uses apt of this machine with the sources, keys and installed packages of the image. */
export async function downloadPackages(
  image: string,
  building: string,
  names: readonly string[],
): Promise<void> {
  for (const name of ['state', 'archives/partial']) mkdirSync(join(building, name), { recursive: true });
  // apt locks the directory of this file, and other layers of the image may be built at the same time.
  const status = join(building, 'state/status');
  copyFileSync(join(image, 'var/lib/dpkg/status'), status);
  const settings = {
    'Dir::State': join(building, 'state'),
    'Dir::State::status': status,
    'Dir::Cache': join(building, 'cache'),
    'Dir::Cache::archives': join(building, 'archives'),
    'Dir::Etc::sourcelist': join(image, 'etc/apt/sources.list'),
    'Dir::Etc::sourceparts': '/dev/null',
    'Dir::Etc::trustedparts': join(image, 'etc/apt/trusted.gpg.d'),
    'Dir::Etc::preferencesparts': '/dev/null',
    'APT::Sandbox::User': 'root',
    'Acquire::Languages': 'none',
  };
  const apt = ['apt-get', ...Object.entries(settings).flatMap(([key, value]) => ['-o', `${key}=${value}`])];
  await mustRun([...apt, 'update']);
  const options = ['--yes', '--no-install-recommends', '--download-only', '--reinstall'];
  await mustRun([...apt, 'install', ...options, ...names]);
}

/** Installs the packages of the bind on `server`, and starts `units` as their installation would. */
export async function installOptional(
  server: { sh(script: string): Promise<string> },
  units: readonly string[] = [],
): Promise<void> {
  await server.sh(`cp --archive --no-target-directory ${directory} / && systemctl daemon-reload`);
  if (units.length > 0) await server.sh(`systemctl reload dbus && systemctl start ${units.join(' ')}`);
}
