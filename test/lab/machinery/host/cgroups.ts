// Provides a cgroup for each server. If systemd runs the machine, it creates one (a scope); otherwise this module does. Without it, all
// servers would share the cgroup in which nspawn was started, and each systemd would find the units of the others in it.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { waitUntilSync } from '../wait.ts';
import { runCommandSync } from './run-command.ts';

/** Whether systemd runs this machine, tested as sd_booted(3) does. */
export function isRunBySystemd(): boolean {
  return existsSync('/run/systemd/system');
}

/** Creates a cgroup for a server in each tree that systemd uses (cgroup2, and the named one of version 1). Returns their paths. */
export function createCgroups(machine: string): string[] {
  const groups = cgroupsOf(machine);
  for (const group of groups) mkdirSync(group, { recursive: true });
  return groups;
}

/** Removes the cgroups or the scope of an ended server, so that the server can use them again. */
export function removeCgroups(machine: string): void {
  if (isRunBySystemd()) {
    // systemd removes a scope shortly after its last process ends. This command waits for that, and fails if it is already gone.
    runCommandSync(['systemctl', 'stop', `${machine}.scope`]);
    return;
  }
  for (const group of cgroupsOf(machine)) {
    // A cgroup stays busy for a moment after its last process has ended. A remaining one does no harm.
    waitUntilSync(() => !existsSync(group) || removeTree(group), 2_000);
  }
}

/** Uses the mount points of the trees from mountinfo (proc(5)): field 5, and the type and options after " - ". */
export function cgroupsOf(machine: string): string[] {
  return readFileSync('/proc/self/mountinfo', 'utf8')
    .split('\n')
    .map((line) => line.split(' - '))
    .filter(([, tail = '']) => tail.startsWith('cgroup2 ') || /^cgroup .*\bname=systemd\b/.test(tail))
    .map(([head = '']) => head.split(' ')[4] ?? '')
    .filter((path) => path !== '')
    .map((tree) => join(tree, `mortar-${machine}`));
}

function removeTree(group: string): boolean {
  try {
    for (const entry of readdirSync(group, { withFileTypes: true })) {
      if (entry.isDirectory()) removeTree(join(group, entry.name));
    }
    rmdirSync(group);
    return true;
  } catch {
    // Still busy; the caller tries again.
    return false;
  }
}
