// Finds the directories whose entries have changed last, with their subdirectories. They probably get the next files, so their layout is
// fixed first.
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { readBrick } from '../../mount/volume-script.ts';
import { rootName } from './change-directories.ts';
import type { ListedDirectory } from './list-directories.ts';

export type BusyDirectory = Pick<ListedDirectory, 'gfid' | 'changedAt'>;
export type Family = readonly [parent: string, ...children: string[]];

export const mostBusy = 200;
/** Each needs a lookup first, so a directory with more would hold up the others. */
const mostChildren = 1_000;
/** All families together. */
const mostMembers = 1_800;

/** Prints a line for each directory: its time, its gfid, those of its subdirectories, and `end` if these are all. */
const familyScript = `
for gfid in $input; do
  (
    if [ $gfid = ${rootName} ]; then cd "$brick"; else cd -P "$brick/.glusterfs/$(echo $gfid | cut -c 1-2)/$(echo $gfid | cut -c 3-4)/$gfid"; fi &&
      stat -c "=%Y $gfid" . &&
      find . -mindepth 1 -maxdepth 1 -type d ! -name .glusterfs ! -name '.glusterfs-anonymous-inode-*' \\
        -exec getfattr -h -e hex -n trusted.gfid {} + && echo =end
  ) 2>/dev/null | sed -n 's/^\\(trusted.gfid\\)\\?=//p' | head -n ${mostChildren + 2} | tr '\\n' ' '
  echo
done`;

export function busiestOf(directories: readonly BusyDirectory[]): BusyDirectory[] {
  return [...new Map(directories.map(({ gfid, changedAt }) => [gfid, { gfid, changedAt }])).values()]
    .sort((a, b) => b.changedAt - a.changedAt)
    .slice(0, mostBusy);
}

/** The families of `busy` and of the root, the busiest first. Leaves out those that are too large or cannot be read. Throws MortarError. */
export async function listFamilies(
  volume: VolumeInfo,
  busy: readonly BusyDirectory[],
  runCommand: RunCommand,
): Promise<Family[]> {
  const input = [rootName, ...busy.map(({ gfid }) => gfid)].join(' ');
  const limits = { timeoutMs: 5 * minuteMs, maxOutputBytes: 8 * 1024 ** 2 };
  const text = await readBrick(volume, { script: familyScript, input, ...limits }, runCommand);
  const lines = [...text.matchAll(/^(-?\d+) (\S+) (.*)end $/gm)].sort((a, b) => Number(b[1]) - Number(a[1]));
  const families: Family[] = [];
  let room = mostMembers;
  for (const [, , parent = '', children = ''] of lines) {
    const gfids = [...children.matchAll(/0x(\w{8})(\w{4})(\w{4})(\w{4})(\w{12})/g)];
    if (gfids.length >= room) continue;
    room -= gfids.length + 1;
    families.push([parent, ...gfids.map((parts) => parts.slice(1).join('-'))]);
  }
  return families;
}
