// Reads the server's mounts every second and parses them only if the text has changed. It reads the table of PID 1, which glusterd and its
// bricks use. The agent's own mount namespace, created by systemd, shows everything as read-only.

import { keepLast } from '../../shared/lib/memoize.ts';
import { createMountTable, type MountTable } from '../../shared/lib/mount-table.ts';
import type { Mount } from '../../shared/lib/parse-mountinfo.ts';
import { mostNfsMounts, type NfsMount } from '../../shared/model/report/nfs-mount.ts';
import type { Files } from './files.ts';
import type { Mounts, Observer } from './observer.ts';

const mountinfoPath = '/proc/1/mountinfo';

export function createMounts(files: Files): Mounts {
  const tableIn = keepLast(createMountTable);
  let table: MountTable | null = null;
  return {
    newest: () => table,
    read() {
      try {
        table = tableIn(files.readKernelText(mountinfoPath) ?? '');
        return table;
      } catch (error) {
        table = null;
        throw error;
      }
    },
  };
}

/** The gateways only offer version 4. */
const nfsType = 'nfs4';
/** Only the mount table is read, and the kernel responds at once. */
const nfsLimitMs = 5_000;

/** Observes the NFS mounts of this host. They are not accessed, because they may hang. */
export function observeNfsMounts(mounts: Pick<Mounts, 'read'>): Observer<'nfsMounts'> {
  return {
    limitMs: nfsLimitMs,
    look: async () => mounts.read().visible.flatMap(describeNfsMount).slice(0, mostNfsMounts),
  };
}

/** The source is `gateway:/photos` or `[fd00::1]:/photos`. The address is an option that the kernel adds. */
function describeNfsMount({ type, source, superOptions }: Mount): NfsMount[] {
  const address = superOptions.find((option) => option.startsWith('addr='))?.slice('addr='.length);
  if (type !== nfsType || address === undefined) return [];
  return [{ address: address.slice(0, 64), path: source.slice(source.indexOf(':/') + 1).slice(0, 1024) }];
}
