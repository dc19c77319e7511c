// Reads the files in which glusterd keeps its peers. It does not start without the peer of every brick, and a full disk or a power failure
// can leave such a file empty.
import { join } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { mostEntries } from '../../../../shared/model/report/gluster.ts';
import { readFileBytes, readFirstNames, unlessMissing } from '../../../../shared/runtime/files.ts';
import { readStore } from '../../gluster/read-store.ts';
import type { HostEdges } from '../../host/host-edges.ts';

type Edges = Pick<HostEdges, 'filesystem' | 'storeDirectory' | 'clock'>;

/** A peer with 64 long names has 17 KiB. */
const maxBytes = 64 * 1024;
const mostNamed = 3;

/** The line of a peer that is a member of the pool. */
export const acceptedState = 'state=3';

/** Returns the text of each file by the UUID of its peer; null for a damaged one. As in glusterd, other names are ignored. */
export async function readPeerFiles({
  filesystem,
  storeDirectory,
}: Edges): Promise<Map<string, string | null>> {
  const directory = join(storeDirectory, 'peers');
  const names = (await unlessMissing(readFirstNames(filesystem, directory, 2 * mostEntries))) ?? [];
  const files = new Map<string, string | null>();
  for (const uuid of names.filter((name) => /^[0-9a-f-]{36}$/.test(name))) {
    const text = (await readFileBytes(filesystem, join(directory, uuid), { maxBytes })).toString('latin1');
    files.set(uuid, isWhole(uuid, text) ? text : null);
  }
  return files;
}

function isWhole(uuid: string, text: string): boolean {
  const needed = [`uuid=${uuid}`, 'state=\\d+', 'hostname\\d*=.+'];
  return /^(\w+=[!-~]+\n)+$/.test(text) && needed.every((line) => new RegExp(`^${line}$`, 'm').test(text));
}

/** Returns the UUIDs whose files are damaged, or `needed` and lost; sorted. */
export async function findBadPeerFiles(needed: readonly string[], edges: Edges): Promise<string[]> {
  const files = await readPeerFiles(edges);
  return [...new Set([...needed, ...files.keys()])].filter((uuid) => !files.get(uuid)).sort();
}

/** Returns the error that names the files which keep glusterd from starting; null if there are none, or if that is unknown. */
export async function blamePeerFiles(edges: Edges): Promise<MortarError | null> {
  const bad = await readBrickPeers(edges)
    .then((needed) => findBadPeerFiles(needed, edges))
    .catch(() => []);
  if (bad.length === 0) return null;
  const paths = bad.slice(0, mostNamed).map((uuid) => join(edges.storeDirectory, 'peers', uuid));
  const more = bad.length > mostNamed ? ` and ${bad.length - mostNamed} more` : '';
  return new MortarError('bad-peer-files', `peer files are lost or damaged: ${paths.join(', ')}${more}`);
}

async function readBrickPeers(edges: Edges): Promise<string[]> {
  const { uuid, volumes } = await readStore(edges, edges.storeDirectory);
  return volumes.flatMap(({ bricks }) => bricks.map(({ peer }) => peer)).filter((peer) => peer !== uuid);
}
