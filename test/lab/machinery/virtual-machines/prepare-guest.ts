// Gives a virtual machine its copy of the image, with the same files as a container, and its blank disks.
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from '../../../../shared/lib/assert.ts';
import { type LabRecord, oneTo, serverDirectory } from '../host/lab-record.ts';
import { mustRun } from '../host/run-command.ts';
import { hasBricksOnRoot } from '../layout.ts';
import { createSparseFile, diskFile } from '../servers/disks.ts';
import { prepareRoot } from '../servers/prepare-root.ts';
import { provideGuestImage } from './guest-image.ts';

/** Takes the server's directory, the image, and the source and target of each bind. */
const copyScript = `
cd "$1"
cp --sparse=always "$2"/* .
mount -o loop root.img root
cp --archive upper/. root
shift 2
while [ $# -gt 0 ]; do
  mkdir -p "root$(dirname "$2")"
  cp --archive --no-target-directory "$1" "root$2"
  shift 2
done
touch --reference=root/usr root/etc/.updated root/var/.updated
umount root`;

/** Does nothing after the first boot. */
export async function prepareGuest(record: LabRecord, index: number): Promise<void> {
  const { layout, binds } = record;
  const directory = serverDirectory(record.name, index);
  if (existsSync(directory)) return;
  assert(
    layout.networks === 'one' && !hasBricksOnRoot(layout, index) && binds.every(({ readOnly }) => readOnly),
    'a virtual machine has no storage network, no small root and no writable bind',
  );
  prepareRoot(record, index);
  const image = await provideGuestImage(record.distribution);
  const copies = binds.flatMap(({ host, server }) => [host, server]);
  await mustRun(['unshare', '--mount', 'sh', '-euc', copyScript, 'sh', directory, image, ...copies]);
  mkdirSync(join(directory, 'disks'));
  for (const n of oneTo(record.disks)) createSparseFile(diskFile(directory, n), record.diskSizeBytes);
}
