// Checks the requirements of a lab on this machine. Missing Debian packages can be installed; anything else is reported in one sentence.
import { existsSync, readFileSync, statfsSync } from 'node:fs';
import { dirname } from 'node:path';
import { missingPackages, whyNoInstallation } from '../../../support/programs/install-programs.ts';
import { labRoot } from './lab-record.ts';
import { runCommandSync } from './run-command.ts';

/** Kernel filesystems that servers mount, built in or as modules. */
const filesystems = ['overlay', 'xfs', 'fuse'];
/** CAP_SYS_ADMIN (capabilities(7)), without which root cannot mount anything, as in most containers. */
const capSysAdmin = 21n;

/** The type that statfs(2) returns for an overlay, which most containers use as root. Another overlay cannot use it for its upper layer. */
const overlayMagic = 0x794c7630;

export type Asker = { platform: string; uid: number };

/** Returns one sentence that names the missing requirement; null if a lab can run here. Changes nothing and takes a few ms. */
export function missingForLab(
  asker: Asker = { platform: process.platform, uid: process.getuid?.() ?? -1 },
): string | null {
  if (asker.platform !== 'linux') return `the lab needs Linux, and this is ${asker.platform}`;
  if (asker.uid !== 0) return `the lab needs root, and this runs as user ${asker.uid}`;
  if (!hasCapability(capSysAdmin))
    return 'the lab needs the right to mount (CAP_SYS_ADMIN), which root lacks in this container';
  const lacking = missingPackages(['lab']);
  const obstacle = whyNoInstallation();
  if (lacking.length > 0 && obstacle !== null) return `the lab needs ${lacking.join(', ')}, and ${obstacle}`;
  const unknown = filesystems.filter((filesystem) => !canMount(filesystem));
  if (unknown.length > 0) return `the lab needs a kernel with ${unknown.join(', ')}`;
  if (!existsSync('/dev/fuse')) return 'the lab needs /dev/fuse, which is not there';
  if (!existsSync('/dev/loop-control'))
    return 'the lab needs loop devices (/dev/loop-control), and there are none';
  if (statfsSync(existingPart(labRoot())).type === overlayMagic) {
    return `the lab needs a real file system under ${labRoot()}, not an overlay; set MORTAR_LAB_ROOT to a directory on one`;
  }
  return null;
}

function hasCapability(number: bigint): boolean {
  const mask = /^CapEff:\s*([0-9a-f]+)$/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1] ?? '0';
  return ((BigInt(`0x${mask}`) >> number) & 1n) === 1n;
}

/** Returns the path, or its nearest existing parent directory. */
function existingPart(path: string): string {
  return existsSync(path) ? path : existingPart(dirname(path));
}

function canMount(filesystem: string): boolean {
  const known = readFileSync('/proc/filesystems', 'utf8').split('\n');
  if (known.some((line) => line.trim().split(/\s+/).at(-1) === filesystem)) return true;
  return runCommandSync(['modprobe', '--dry-run', '--quiet', filesystem]).code === 0;
}
