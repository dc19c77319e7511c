// Which NFS mounts an agent reports, from lines of the kernel's mount table.
import { expect, test } from 'vitest';
import { observeNfsMounts } from '../../../agent/observe/mounts.ts';
import { createMountTable } from '../../../shared/lib/mount-table.ts';

const options =
  'rw,vers=4.2,rsize=1048576,hard,proto=tcp,timeo=600,sec=sys,clientaddr=10.0.5.7,local_lock=none';
const root = '22 1 254:1 / / rw,relatime shared:1 - ext4 /dev/vda1 rw';
const lookAt = (line: string) =>
  observeNfsMounts({ read: () => createMountTable(`${root}\n${line}\n`) }).look();

test.each([
  [
    'a share',
    `90 22 0:50 / /mnt/photos rw,relatime shared:9 - nfs4 10.0.5.100:/photos ${options},addr=10.0.5.100`,
    [{ address: '10.0.5.100', path: '/photos' }],
  ],
  [
    'a directory of a share, from a name',
    `90 22 0:50 / /mnt/old rw shared:9 - nfs4 gluster1:/photos/summer\\0402025 ${options},addr=10.0.5.1`,
    [{ address: '10.0.5.1', path: '/photos/summer 2025' }],
  ],
  [
    'a share, from an IPv6 address',
    `90 22 0:50 / /mnt/photos rw shared:9 - nfs4 [fd00::1]:/photos ${options},addr=fd00::1`,
    [{ address: 'fd00::1', path: '/photos' }],
  ],
  [
    'an export with version 3, which gateways do not have',
    '90 22 0:50 / /mnt/nas rw shared:9 - nfs 10.0.5.9:/nas rw,vers=3,mountaddr=10.0.5.9,addr=10.0.5.9',
    [],
  ],
  ['a volume', '90 22 0:50 / /mnt/films rw shared:9 - fuse.glusterfs gluster1:/films rw,user_id=0', []],
])('%s', async (_, line, expected) => {
  expect(await lookAt(line)).toEqual(expected);
});
