// Stops GlusterFS on a retired server for good. The bricks keep their files.
import { join } from 'node:path';
import { readTextOrNull } from '../../../../shared/runtime/files.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { runInUnit } from '../../host/run-in-unit.ts';

export type StoreEdges = Pick<HostEdges, 'filesystem' | 'storeDirectory'>;

/**
 * Clients are killed, because any other end unmounts, and programs could then write to the local disk. A dead mount gives errors. The UUID
 * is set aside last: until then, the next attempt starts again.
 */
const script = `set -e
if systemctl cat glusterd.service >/dev/null 2>&1; then systemctl disable --quiet --now glusterd.service; fi
for pid in $(grep -lsxE 'gluster(d|fs|fsd)' /proc/[0-9]*/comm | cut -d / -f 3); do kill -KILL "$pid" || true; done
cd "$1"
aside=$(mktemp -d retired.XXXXXX)
for name in vols snaps peers options glusterd.info; do [ ! -e "$name" ] || mv "$name" "$aside"; done
sync -f .`;

/** Returns the UUID of this host's glusterd, whether it runs or not; null if it has none. */
export async function readOwnPeer({ filesystem, storeDirectory }: StoreEdges): Promise<string | null> {
  const text = await readTextOrNull(filesystem, join(storeDirectory, 'glusterd.info'), 64 * 1024);
  return /^UUID=(\S+)/m.exec(text ?? '')?.[1] ?? null;
}

/** Returns null on success, else the reason. A glusterd that is started afterwards has a new UUID, no peers and no volumes. */
export async function stopGluster(edges: StoreEdges & Pick<HostEdges, 'runCommand'>): Promise<string | null> {
  const { ok, said } = await runInUnit(
    { script, args: [edges.storeDirectory], timeoutMs: 100_000, maxOutputBytes: 64 * 1024 },
    edges.runCommand,
  );
  return ok ? null : `cannot stop GlusterFS on this retired server: ${said || 'it did not end in time'}`;
}
