// What an operator can do after an installation, PURE: each step is a sentence and its command.
import { shellWord } from '../../../shared/lib/shell-word.ts';
import { whyNoBrickPath, whyNoPlaceForBricks } from '../../../shared/model/declared/mount-rules.ts';
import { leastDiskBytes } from '../../../shared/model/report/disk.ts';
import type { Filesystem, SilentFilesystem } from '../../../shared/model/report/filesystem.ts';
import type { DiskView } from '../../api/views/disk-view.ts';
import type { ServerView } from '../../api/views/server-view.ts';
import { unbroken } from '../fold.ts';
import { printable } from '../table.ts';
import { peersWithoutAgent } from './choose-hosts.ts';

export interface Adopted {
  /** Without clients. */
  readonly servers: readonly ServerView[];
  readonly disks: readonly DiskView[];
  readonly findings: readonly { readonly code: string; readonly sentence: string }[];
  readonly hasTarget: boolean;
}

/** The inodes that mkfs uses. */
const inodesOfEmpty: Readonly<Record<string, number>> = { xfs: 3, ext4: 12 };

export function renderNextSteps({ servers, disks, findings, hasTarget }: Adopted): string {
  const missing = peersWithoutAgent(servers);
  if (missing.length > 0)
    return step(
      `These members of the pool have no agent: ${missing.join(', ')}. To add them`,
      'server install',
    );
  const blank = disks.filter(isUsable).map(({ server, device }) => `${server}:${device}`);
  const empty = servers.flatMap(({ name, isFresh, filesystems, slotList }) =>
    (isFresh ? (filesystems ?? []) : [])
      .filter((each) => isEmpty(each) && !slotList?.some(({ mountPoint }) => mountPoint === each.mountPoint))
      .map(({ mountPoint }) => `${name}:${mountPoint}`),
  );
  const offer = (what: string, places: readonly string[]): string =>
    places.length === 0 ? '' : step(what, `disk add ${places.map(shellWord).join(' ')}`);
  // These are only notices, so the status may leave them out.
  const lacks = findings.filter(({ code }) => code.startsWith('auto-without-'));
  return [
    servers.length > 1 ? '' : step('To add more servers', 'server install HOST...'),
    ...lacks.map(({ sentence }) => `\nWarning: ${printable(sentence)}\n`),
    offer('To format the blank disks, and offer them as slots for bricks', blank),
    offer('To offer the empty filesystems as slots for bricks', empty),
    hasTarget ? '' : step('To be notified of problems', 'notify add'),
  ].join('');
}

function step(sentence: string, command: string): string {
  return `\n${printable(sentence)}:\n  ${unbroken(printable(`mortar ${command}`))}\n`;
}

function isUsable({ use, isFresh, sizeBytes, smart }: DiskView): boolean {
  return use === 'blank' && isFresh && sizeBytes >= leastDiskBytes && smart?.health !== 'failing';
}

function isEmpty(filesystem: Filesystem | SilentFilesystem): boolean {
  if ('error' in filesystem || filesystem.isReadOnly) return false;
  const { mountPoint, inodes, inodesFree, type } = filesystem;
  const whyNot = whyNoPlaceForBricks(mountPoint) ?? whyNoBrickPath(mountPoint);
  return whyNot === null && inodes - inodesFree <= (inodesOfEmpty[type] ?? -1);
}
