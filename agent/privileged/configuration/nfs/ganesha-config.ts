// Generates the exports of NFS-Ganesha, and the lines in its configuration file that include them. PURE. All exports are in one file that is
// replaced as a whole: Ganesha reads every file of a directory, including unfinished ones, and one syntax error ends all exports.
import type { NfsContent, NfsExport } from '../../../../shared/model/configuration/nfs-content.ts';
import { pathOfShare, squashedId } from '../../../../shared/model/share/share.ts';
import { clientsForGanesha } from '../../../../shared/model/share/share-clients.ts';

export const exportsPath = '/etc/ganesha/mortar.conf';
const mark = '# Written by Mortar: the shares of this cluster. See: mortar config SERVER';
/** At the beginning of ganesha.conf, where settings below it take precedence. */
const inclusion = `# Added by Mortar: the shares of this cluster\n%include "${exportsPath}"\n`;

/**
 * Ganesha 4 reports the last parameter as unknown and ignores it. Later versions do not start in containers without it. A client that loses
 * its gateway can write again after the grace period of the next one.
 */
const parameters = `${mark}
NFS_CORE_PARAM { Protocols = 4; Enable_RQUOTA = false; allow_set_io_flusher_fail = true; }
NFSv4 { Minor_Versions = 0, 1, 2; Lease_Lifetime = 10; Grace_Period = 10; Only_Numeric_Owners = true; }
`;

/** The last line of the file until the service was restarted to read the parameters. */
export const unreadMark = '# NFS-Ganesha has to be restarted to read this\n';

export function renderExports({ exports }: NfsContent): string {
  return `${parameters}${exports.map(renderExport).join('')}`;
}

/** Returns one export. Its path only identifies it; clients use `Pseudo`. */
export function renderExport(one: NfsExport): string {
  const { id, share, volume, directory = pathOfShare({ name: share }) } = one;
  const allow = clientsForGanesha(one.allow);
  const clients = allow.length === 0 ? '' : `  CLIENT { Clients = ${allow.join(', ')}; Access_Type = RW; }\n`;
  // The default is 4294967294, which has no name on clients.
  const squash = one.rootSquash
    ? `Root_Squash; Anonymous_Uid = ${squashedId}; Anonymous_Gid = ${squashedId}`
    : 'No_Root_Squash';
  return `EXPORT {
  Export_Id = ${id}; Path = "${pathOfExport(one)}"; Pseudo = "/${share}";
  Access_Type = None; Squash = ${squash}; SecType = sys; Protocols = 4; Transports = TCP;
${clients}  FSAL { Name = GLUSTER; Hostname = "localhost"; Volume = "${volume}"; volpath = "${directory}"; }
}
`;
}

const ownPaths = '/mortar/';

/** Returns the path by which Ganesha lists an export. It has the volume, because an update cannot move an export to another one. */
export function pathOfExport({ volume, share }: Pick<NfsExport, 'volume' | 'share'>): string {
  return `${ownPaths}${volume}/${share}`;
}

/** Whether the file with the exports has one of `volume`. */
export function exportsVolume(text: string, volume: string): boolean {
  return text.includes(`"${ownPaths}${volume}/`);
}

/** Whether Ganesha lists an export of Mortar under `path`. */
export function isOwnExport(path: string): boolean {
  return path.startsWith(ownPaths);
}

/** Whether Ganesha lists exports by their names for clients, as ganesha.conf says, and not by their paths. */
export function hidesPaths(text: string): boolean {
  return /^[^#\n]*\bmount_path_pseudo\s*=\s*(true|yes|on|1)\b/im.test(text);
}

export function includeExports(text: string): string {
  return inclusion + excludeExports(text);
}

/** Returns ganesha.conf as it was before. */
export function excludeExports(text: string): string {
  return text.replaceAll(inclusion, '');
}
