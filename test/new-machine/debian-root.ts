// A Debian 12 with only what the README asks for. It shares the kernel, the devices and the network of this machine, so labs run in it.
import { spawn } from 'node:child_process';
import { addAbortListener, once } from 'node:events';
import { cpSync, existsSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { mustRun, toolPath } from '../lab/machinery/host/run-command.ts';
import { installDebian } from '../lab/machinery/servers/image.ts';

const checkout = join(import.meta.dirname, '../..');

/** What it takes to reach the registries from this machine. */
const networkFiles = ['/etc/hosts', '/etc/resolv.conf', '/usr/local/share/ca-certificates'];
const networkVariables = /^(https?_proxy|no_proxy|npm_config_(registry|proxy|https_proxy))$/i;

/** pivot_root instead of chroot, in which the kernel refuses user namespaces. The shell stays as process 1, which must collect orphans. */
const enter = `set -e
mount --bind "$1" "$1"; cd "$1"
mount -t proc proc proc; mount --rbind /sys sys; mount --rbind /dev dev
mount -t tmpfs tmpfs dev/shm; mount -t tmpfs tmpfs run
pivot_root . mnt; umount --lazy /mnt; cd /srv/mortar
sh -ec "$2" || exit`;

/** Builds the system in `tree`, with a clone of this checkout in /srv/mortar. */
export async function buildRoot(tree: string): Promise<void> {
  mkdirSync(dirname(tree), { recursive: true });
  await installDebian('bookworm', tree, ['npm']);
  for (const path of networkFiles.filter((one) => existsSync(one)))
    cpSync(path, join(tree, path), { recursive: true, dereference: true });
  await mustRun(['chroot', tree, 'update-ca-certificates']);
  await mustRun(['git', 'clone', '--quiet', '--no-local', checkout, join(tree, 'srv/mortar')]);
}

/** Returns whether `script` has succeeded. Its mounts and processes end with it. */
export async function runInRoot(tree: string, script: string, signal: AbortSignal): Promise<boolean> {
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => networkVariables.test(name))),
    ...{ HOME: '/root', PATH: toolPath, NODE_EXTRA_CA_CERTS: '/etc/ssl/certs/ca-certificates.crt' },
  };
  const words = ['--mount', '--pid', '--fork', '--kill-child', 'sh', '-c', enter, 'sh', tree, script];
  const child = spawn('unshare', words, { env, stdio: ['ignore', 'inherit', 'inherit'], detached: true });
  // The whole group gets the signal, as in a terminal, so that a running lab is removed.
  const listener = addAbortListener(
    signal,
    () => child.pid !== undefined && process.kill(-child.pid, 'SIGINT'),
  );
  const [code] = await once(child, 'exit');
  listener[Symbol.dispose]();
  return code === 0;
}
