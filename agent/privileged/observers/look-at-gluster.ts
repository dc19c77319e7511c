// Reads the state of this server's glusterd, its peers and its volumes. Most of it comes from get-state. glusterd's store adds data that no
// lock-free command returns: the server of each brick, and the generation and checksum of each volume.

import type { TProperties, TSchema } from 'typebox';
import type { Validator } from 'typebox/compile';
import { errorCodeOf, MortarError } from '../../../shared/lib/errors.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { Compile } from '../../../shared/model/compile.ts';
import { Gluster, mostEntries, Peer } from '../../../shared/model/report/gluster.ts';
import { markedBricks } from '../../../shared/model/volume/leaving-mark.ts';
import { Volume, type VolumeKind } from '../../../shared/model/volume/volume.ts';
import { wait } from '../../../shared/runtime/clock.ts';
import type { GlusterCli } from '../gluster/gluster-cli.ts';
import { isQuotaDaemonUp, type ProcessEdges } from '../gluster/gluster-processes.ts';
import type { StateBrick, StatePeer, StateVolume } from '../gluster/parse-get-state.ts';
import { type EntryNames, keepAtMost, readEach } from '../gluster/read-each.ts';
import { readSnapshots } from '../gluster/read-snapshots.ts';
import type { GlusterdState } from '../gluster/read-state.ts';
import {
  expectGlusterd,
  readPoolOptions,
  readStore,
  type Store,
  type StoredBrick,
  type StoredVolume,
  type StoreEdges,
} from '../gluster/read-store.ts';
import { nullUuid } from '../gluster/strict-text.ts';
import { blamePeerFiles } from '../work/glusterd/peer-files.ts';
import { lookForHalfAdded, withoutHalfAdded } from './half-added-bricks.ts';

export interface GlusterEdges extends StoreEdges, ProcessEdges {
  gluster: Pick<GlusterCli, 'readState' | 'knownVersion'>;
  storeDirectory: string;
}

const validGluster = Compile(Gluster);
const validPeer = Compile(Peer);
const validVolume = Compile(Volume);

/** glusterd writes its store right after a change of its state, so a repeated look sees both. */
const mostLooks = 3;
const changingDelayMs = 300;

/**
 * Returns the complete state of this server's glusterd. A peer or volume that cannot be read correctly is listed in `unread`, because an
 * omitted one would seem not to exist. Throws MortarError: `not-installed` on a machine that only mounts volumes.
 */
export async function lookAtGluster(edges: GlusterEdges): Promise<Gluster> {
  const { gluster, filesystem, storeDirectory, clock } = edges;
  await expectGlusterd(filesystem, storeDirectory);
  const version = await gluster.knownVersion();
  for (let look = 1; ; look += 1) {
    const state = await gluster.readState().catch(async (error: unknown) => {
      throw (errorCodeOf(error) === 'command-failed' && (await blamePeerFiles(edges))) || error;
    });
    const store = await readStore(edges, storeDirectory);
    if (look === mostLooks || !isChanging(state, store)) {
      // Only get-state lists the services. A pid file that cannot be read must not hide the volumes.
      const isQuotaServed = state.isQuotaServed ?? (await isQuotaDaemonUp(edges).catch(() => null));
      const quorum = quorumIn(await readPoolOptions(edges));
      const found = { ...glusterIn(version, { ...state, isQuotaServed }, store), ...quorum };
      return withSnapshots(fitting(validGluster, found), edges);
    }
    await wait(clock, changingDelayMs);
  }
}

/** Snapshots that cannot be read or reported stay unknown, and do not hide their volumes. */
async function withSnapshots(gluster: Gluster, edges: GlusterEdges): Promise<Gluster> {
  const all = await readSnapshots(edges).catch(() => null);
  if (all === null) return gluster;
  const volumes = gluster.volumes.map((volume) => {
    const whole = { ...volume, snapshots: all.get(volume.name) ?? [] };
    return whole.snapshots.length === 0 || validVolume.Check(whole) ? whole : volume;
  });
  return { ...gluster, volumes };
}

/** Whether glusterd has a volume or brick that is not in its store yet. */
function isChanging({ volumes }: GlusterdState, store: Store): boolean {
  return volumes.some((volume) => {
    const stored = findStored(volume, store);
    if (stored === undefined) return !store.unread.has(volume.name);
    return volume.bricks.some((brick) => findBrick(brick, stored) === undefined);
  });
}

function findStored(volume: StateVolume, { volumes }: Store): StoredVolume | undefined {
  return volumes.find(({ id }) => id === volume.id);
}

/** The ratio is written as `51` or `51%`. glusterd ignores one that is not a number. */
function quorumIn(options: ReadonlyMap<string, string>): Pick<Gluster, 'quorumPercent'> {
  const quorumPercent = Number.parseFloat(options.get('cluster.server-quorum-ratio') ?? '');
  return quorumPercent >= 0 && quorumPercent <= 100 ? { quorumPercent } : {};
}

/** Combines the data of both sources. */
function glusterIn(version: string, state: GlusterdState, store: Store): object {
  const allPeers = readEach('peer', state.peers, namesOfPeer, (peer) => fitting(validPeer, peerIn(peer)));
  const allVolumes = readEach('volume', state.volumes, namesOfVolume, (volume) => {
    const stored = findStored(volume, store);
    return fitting(
      validVolume,
      volumeIn(withoutHalfAdded(volume, stored), stored, store.unread.get(volume.name)),
    );
  });
  const peers = keepAtMost(mostEntries, 'peer', allPeers, ({ uuid, hostNames: [name] }) => ({
    name,
    id: uuid,
  }));
  const volumes = keepAtMost(mostEntries, 'volume', allVolumes, namesOfVolume);
  const halfAdded = state.volumes.flatMap(
    (volume) => lookForHalfAdded(volume, findStored(volume, store)) ?? [],
  );
  const unread = [...state.unread, ...peers.unread, ...halfAdded, ...volumes.unread];
  return {
    // A glusterd without contact to a peer since its start reports no UUID, although its store has it.
    uuid: state.uuid === nullUuid ? store.uuid : state.uuid,
    version,
    opVersion: state.opVersion,
    peers: peers.read,
    volumes: volumes.read,
    ...(state.isQuotaServed === null ? {} : { isQuotaServed: state.isQuotaServed }),
    ...(unread.length === 0 ? {} : { unread: unread.slice(0, 2 * mostEntries) }),
    ...(state.problem === null ? {} : { stateProblem: state.problem.slice(0, 1024) }),
  };
}

/** Returns `value` if it matches `schema`. Throws `unsupported` with the mismatch. */
function fitting<T>(schema: Pick<Validator<TProperties, TSchema, T>, 'Check' | 'Errors'>, value: unknown): T {
  if (schema.Check(value)) return value;
  const [first] = schema.Errors(value);
  throw new MortarError(
    'unsupported',
    `unknown value in the state of glusterd: ${first?.instancePath ?? ''} ${first?.message ?? ''}`,
  );
}

function namesOfVolume({ name, id }: EntryNames): EntryNames {
  return { name, id };
}

function namesOfPeer({ hostname, uuid }: StatePeer): EntryNames {
  return { name: hostname, id: uuid };
}

function peerIn(peer: StatePeer): unknown {
  return {
    uuid: peer.uuid,
    hostNames: [...new Set([peer.hostname, ...peer.otherNames].map((name) => name.toLowerCase()))],
    ...(/[A-Z]/.test(peer.hostname) && { writtenAs: peer.hostname }),
    isConnected: peer.connected,
    isMember: peer.state === 'Peer in Cluster',
    state: peer.state,
  };
}

function volumeIn(volume: StateVolume, stored: StoredVolume | undefined, why: string | undefined): unknown {
  if (stored === undefined) {
    throw new MortarError('bad-output', why ?? "glusterd's store does not have it");
  }
  const marked = markedBricks(volume);
  return {
    id: volume.id,
    name: volume.name,
    kind: kindOf(volume),
    status: volume.status,
    replicaCount: volume.replicaCount,
    arbiterCount: volume.arbiterCount,
    disperseCount: volume.disperseCount,
    redundancyCount: volume.redundancyCount,
    bricks: volume.bricks.map((brick) => {
      const { host, path, isArbiter } = brick;
      const known = findBrick(brick, stored);
      if (known === undefined)
        throw new MortarError('bad-output', `glusterd's store does not have its brick ${host}:${path}`);
      const isLeaving = known.isLeaving || marked.includes(brick);
      return { host: host.toLowerCase(), path, peer: known.peer, isArbiter, isLeaving };
    }),
    unsupported: stored.unsupported,
    options: volume.options,
    rebalance: {
      taskId: volume.rebalance.id,
      status: volume.rebalance.status,
      failures: volume.rebalance.failures,
      skipped: volume.rebalance.skipped,
      ...(volume.rebalance.files === null ? {} : { files: volume.rebalance.files }),
      ...(volume.rebalance.bytes === null ? {} : { bytes: volume.rebalance.bytes }),
      ...(volume.rebalance.isReset ? { isReset: true } : {}),
    },
    version: stored.version,
    checksum: stored.checksum,
  };
}

function kindOf(volume: StateVolume): VolumeKind {
  if (volume.disperseCount > 0) return 'disperse';
  if (volume.arbiterCount > 0) return 'arbiter';
  return volume.replicaCount > 1 ? 'replicate' : 'distribute';
}

function findBrick({ host, path }: StateBrick, stored: StoredVolume): StoredBrick | undefined {
  return bricksByName(stored).get(`${host}:${path}`);
}

const bricksByName = memoize(
  ({ bricks }: StoredVolume): ReadonlyMap<string, StoredBrick> =>
    new Map(bricks.map((brick) => [`${brick.host}:${brick.path}`, brick])),
);
