// Whether glusterd can write its configuration, which it rewrites at every change. If it cannot, the change fails on that server alone, and
// the pool has two different configurations. A full disk also prevents its state from being read.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import {
  type Filesystem,
  isSilent,
  lacksInodes,
  type SilentFilesystem,
} from '../../../shared/model/report/filesystem.ts';
import { glusterdStore } from '../../../shared/model/report/gluster.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { ClusterServer } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';

/** The store of hundreds of bricks has a few MiB. Each change rewrites some of its files, and logs and dumps use the same space. */
const leastStoreBytes = 64 * 1024 ** 2;
const leastStoreInodes = 1_000;

/** The filesystem of the store, which may not respond; null if it is not reported. */
export function storeOf({ state, filesystems }: ClusterServer): Filesystem | SilentFilesystem | null {
  const holder = reportedStore(state.report);
  return filesystems.find(({ mountPoint }) => mountPoint === holder?.mountPoint) ?? holder;
}

const reportedStore = memoize(({ sections }: Report): Filesystem | SilentFilesystem | null => {
  const holders = (seen(sections.filesystems) ?? []).filter(({ mountPoint }) =>
    `${glusterdStore}/`.startsWith(mountPoint === '/' ? '/' : `${mountPoint}/`),
  );
  const [holder = null] = holders.sort((a, b) => b.mountPoint.length - a.mountPoint.length);
  return holder;
});

/** Whether glusterd cannot write there; false if unknown. */
export function isStoreFull(server: ClusterServer | undefined): boolean {
  const store = server === undefined ? null : storeOf(server);
  if (store === null || isSilent(store)) return false;
  // glusterd runs as root, so it can use the blocks that ext4 reserves.
  const freeBytes = store.freeBytes + (store.rootFreeBytes ?? 0);
  return store.isReadOnly || freeBytes < leastStoreBytes || lacksInodes(store, leastStoreInodes);
}

/** The consequence for the servers called `names`, in one sentence. */
export function describeFullStores(names: readonly string[]): string {
  return `on ${listed(names)} glusterd cannot save changes: the filesystem of ${glusterdStore} is read-only or has less than ${formatBytes(leastStoreBytes)} or ${leastStoreInodes} inodes free`;
}
