// The files with Mortar's NFS configuration: their current texts, and those that a bundle wants.
import { systemCodeOf } from '../../../../shared/lib/errors.ts';
import type { NfsContent } from '../../../../shared/model/configuration/nfs-content.ts';
import { isThere, readFileBytes, unlessMissing } from '../../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../../shared/runtime/filesystem.ts';
import { describeDifference } from '../describe-difference.ts';
import { excludeExports, exportsPath, hidesPaths, includeExports, renderExports } from './ganesha-config.ts';
import { isOwnKeepalived } from './keepalived-config.ts';

export const ganeshaPath = '/etc/ganesha/ganesha.conf';
export const keepalivedPath = '/etc/keepalived/keepalived.conf';
/** A thousand shares with all their clients need 5 MB. */
const maxBytes = 8 * 1024 * 1024;

/** Null for a missing file. */
export interface NfsFiles {
  readonly exports: string | null;
  readonly ganesha: string | null;
  /** Null also for a file that is not Mortar's. */
  readonly keepalived: string | null;
}

export async function readNfsFiles(filesystem: Filesystem): Promise<NfsFiles> {
  const keepalived = await readLatin1(filesystem, keepalivedPath);
  return {
    exports: await readLatin1(filesystem, exportsPath),
    ganesha: await readLatin1(filesystem, ganeshaPath),
    keepalived: keepalived !== null && isOwnKeepalived(keepalived) ? keepalived : null,
  };
}

/** Returns the bytes of a file as characters, which preserves the comments of operators in any encoding; null if it is missing. */
export async function readLatin1(filesystem: Filesystem, path: string): Promise<string | null> {
  return (await unlessMissing(readFileBytes(filesystem, path, { maxBytes })))?.toString('latin1') ?? null;
}

/** Returns the files of NFS-Ganesha that `content` wants, given the current one. */
export function wantedGanesha(
  content: NfsContent | undefined,
  { ganesha }: NfsFiles,
): Omit<NfsFiles, 'keepalived'> {
  const change = content === undefined ? excludeExports : includeExports;
  return {
    exports: content === undefined ? null : renderExports(content),
    ganesha: ganesha === null ? null : change(ganesha),
  };
}

/** Returns the differences of all files, as for one text. */
export function describeFiles(wanted: NfsFiles, found: NfsFiles): string[] {
  const textOf = ({ exports, ganesha, keepalived }: NfsFiles) => [ganesha, exports, keepalived].join('\n');
  return describeDifference(textOf(wanted), textOf(found));
}

/** Returns why NFS-Ganesha cannot be used; null if it can. */
export async function whyNoGanesha({ ganesha }: NfsFiles, filesystem: Filesystem): Promise<string | null> {
  const library = `/usr/lib/${process.arch === 'arm64' ? 'aarch64' : 'x86_64'}-linux-gnu/ganesha/libfsalgluster.so`;
  for (const path of ['/usr/bin/ganesha.nfsd', library])
    if (!(await isThere(filesystem, path)))
      return 'NFS-Ganesha is not installed: apt install nfs-ganesha nfs-ganesha-gluster';
  // dpkg creates this file last, and would ask what to do with an existing one.
  if (ganesha === null)
    return `${ganeshaPath} is missing; to restore it: apt install --reinstall -o Dpkg::Options::=--force-confmiss nfs-ganesha`;
  return hidesPaths(ganesha)
    ? `${ganeshaPath} sets mount_path_pseudo, and Mortar could not tell its exports from others: remove that line, then: systemctl restart nfs-ganesha`
    : null;
}

/** Returns the version of NFS-Ganesha, which Debian has in the name of its library; null if there is no such file. */
export async function readGaneshaVersion(filesystem: Filesystem): Promise<string | null> {
  const names = await filesystem.readdir('/usr/lib/ganesha').catch((error: unknown) => {
    if (systemCodeOf(error) === null) throw error;
    return [];
  });
  return /^libganesha_nfsd\.so\.(\d[\d.]{0,31})$/m.exec(names.join('\n'))?.[1] ?? null;
}

/** Returns why keepalived cannot be used, or its configuration not be replaced; null if both can. */
export async function whyNoKeepalived(
  { keepalived }: NfsFiles,
  filesystem: Filesystem,
): Promise<string | null> {
  if (!(await isThere(filesystem, '/usr/sbin/keepalived')))
    return 'keepalived is not installed, which moves the address of the gateways: apt install keepalived';
  if (keepalived !== null || !(await isThere(filesystem, keepalivedPath))) return null;
  return `${keepalivedPath} was not written by Mortar: remove it, or remove the address under [nfs] in cluster.toml`;
}
