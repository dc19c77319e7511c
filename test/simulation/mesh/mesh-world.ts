// A cluster of agents that only run their meshes, and a coordinator that only draws conclusions from them, both with the real code. Beats,
// views and requests use a bus with the same packet loss as the network.
import { createMesh, type Mesh } from '../../../agent/mesh/mesh.ts';
import type { MeshAction } from '../../../agent/mesh/mesh-action.ts';
import { showsNewFault } from '../../../agent/mesh/news.ts';
import { quietTickMs, tickMs } from '../../../agent/mesh/pace.ts';
import { mergeView, type SeenView } from '../../../coordinator/core/cluster/seen-view.ts';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { concludeMesh } from '../../../coordinator/core/pool/mesh/conclude-mesh.ts';
import { makeRoster } from '../../../coordinator/core/pool/mesh/make-roster.ts';
import type { MeshConclusion } from '../../../coordinator/core/pool/mesh/mesh-conclusion.ts';
import { missedServers } from '../../../coordinator/core/pool/mesh/missed-servers.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import type { Roster } from '../../../shared/model/mesh/roster.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { encodeMessage, type Message, type MessageKind } from '../../../shared/protocol/messages.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
} from '../../support/clusters/cluster-builder.ts';
import { createRandom } from '../random.ts';
import { connectMs, createNetwork, type Network } from './network.ts';
import { createTimeline } from './timeline.ts';

/** Totals of all agents. Bytes include all headers. */
export interface Traffic {
  sent: number;
  sentBytes: number;
  received: number;
  receivedBytes: number;
  /** Number of started connections. */
  probes: number;
}

export interface MeshWorld {
  readonly network: Network;
  readonly servers: readonly ServerName[];
  now(): number;
  pass(ms: number): void;
  /** Pauses the agent's process, but not its server. */
  pause(server: ServerName, ms: number): void;
  /** Makes all agents quiet, each until it has news. */
  slowDown(): void;
  conclusions(): readonly MeshConclusion[];
  readonly traffic: Traffic;
}

/** Overhead on the bus: IP, TCP and the NATS line with the subject. */
const messageOverheadBytes = 52 + 60;
const busMs = 2;
const beatMs = 1_000;

/** Creates a world of `count` servers in replica 3 subvolumes, in which every server has just received the roster. */
export function createMeshWorld({ count, seed }: { count: number; seed: number | string }): MeshWorld {
  const random = createRandom(seed);
  const chance = random.stream('network');
  const timeline = createTimeline(morning);
  const network = createNetwork();
  const traffic: Traffic = { sent: 0, sentBytes: 0, received: 0, receivedBytes: 0, probes: 0 };
  const start = buildState(clusterOf(count));
  const servers = [...start.servers.keys()];
  const lastBeat = new Map(servers.map((server) => [server, morning]));
  const views = new Map<ServerName, SeenView>();
  const pausedUntil = new Map<ServerName, number>();
  const meshes = new Map<ServerName, Mesh>();
  const watchers = new Map<ServerName, ServerName[]>();
  const sequences = new Map<ServerName, number>();

  /** Runs `work` in an agent's process when it is not paused. */
  function onAgent(server: ServerName, work: () => void): void {
    if (network.down.has(server)) return;
    const waitMs = (pausedUntil.get(server) ?? 0) - timeline.now();
    if (waitMs > 0) timeline.after(waitMs, () => onAgent(server, work));
    else work();
  }

  function isLost(server: ServerName): boolean {
    return network.down.has(server) || network.offBus.has(server) || chance.next() < network.loss;
  }

  function send<K extends MessageKind>(
    from: ServerName | null,
    kind: K,
    body: Message<K>,
    to: readonly (ServerName | null)[],
    receive: (to: ServerName | null) => void,
  ): void {
    if (from !== null && isLost(from)) return;
    const bytes = encodeMessage(kind, body).byteLength + messageOverheadBytes;
    const receivers = to.filter((each) => each !== null).length;
    traffic.sent += from === null ? 0 : 1;
    traffic.sentBytes += from === null ? 0 : bytes;
    traffic.received += receivers;
    traffic.receivedBytes += receivers * bytes;
    for (const each of to) {
      if (each !== null && isLost(each)) continue;
      timeline.after(busMs, () => (each === null ? receive(null) : onAgent(each, () => receive(each))));
    }
  }

  function act(server: ServerName, actions: readonly MeshAction[]): void {
    for (const action of actions) {
      if (action.kind === 'probe') probe(server, action);
      else if (action.kind === 'ask') {
        const { helper, target } = action;
        send(server, 'probe', { server, target }, [helper], () =>
          act(helper, meshOf(helper).asked(server, target, timeline.now())),
        );
      } else if (action.kind === 'answer') {
        const { asker, target, result } = action;
        send(server, 'probed', { server, target, result }, [asker], () =>
          act(asker, meshOf(asker).answered(server, target, result)),
        );
      } else if (action.kind === 'rumour') spread(server, action.target);
      else say(server, action.view);
    }
  }

  function probe(server: ServerName, action: Extract<MeshAction, { kind: 'probe' }>): void {
    const { id, target, port, timeoutMs } = action;
    traffic.probes += 1;
    const to = network.resolves(server, target);
    const ms = connectMs(network, { from: server, to, port, timeoutMs }, chance.next);
    const there = network.listens(to, port) ? 'open' : 'refused';
    timeline.after(ms ?? timeoutMs, () =>
      onAgent(server, () =>
        act(
          server,
          meshOf(server).probed(id, ms === null ? 'timeout' : there, `10.0.0.${to}`, timeline.now()),
        ),
      ),
    );
  }

  function spread(witness: ServerName | null, target: ServerName): void {
    const to = watchers.get(target) ?? [];
    send(witness, 'rumour', { server: witness, target }, to, (watcher) => {
      if (watcher !== null) meshOf(watcher).rumoured(witness, target, timeline.now());
    });
  }

  function say(server: ServerName, draft: Extract<MeshAction, { kind: 'view' }>['view']): void {
    const sequence = sequences.get(server) ?? 0;
    sequences.set(server, sequence + 1);
    const view = { ...draft, server, run: 'simulated', sequence, sentAt: timeline.now() };
    send(server, 'view', view, [null], () => {
      const merged = mergeView(views.get(server) ?? null, view, timeline.now());
      if (merged !== null) views.set(server, merged);
    });
    if (showsNewFault(draft)) act(server, meshOf(server).setSlow(false, timeline.now()));
  }

  /** Leaves out the ticks that a quiet mesh does not need. The agent wakes at once when the quiet ends; this is up to one tick slower. */
  function tick(server: ServerName, restsUntil = 0): void {
    onAgent(server, () => {
      const [mesh, now] = [meshOf(server), timeline.now()];
      let until = restsUntil;
      if (now >= until || !mesh.isQuiet(now)) {
        act(server, mesh.tick(now));
        until = mesh.isQuiet(now) ? now + quietTickMs : 0;
      }
      timeline.after(tickMs, () => tick(server, until));
    });
  }

  function beat(server: ServerName): void {
    onAgent(server, () => {
      if (!isLost(server)) lastBeat.set(server, timeline.now());
      timeline.after(beatMs, () => beat(server));
    });
  }

  function meshOf(server: ServerName): Mesh {
    return meshes.get(server) as Mesh;
  }

  function state(): State {
    const known = [...start.servers.values()].map((server) => {
      const at = lastBeat.get(server.name) ?? 0;
      return [server.name, { ...server, reportAt: at, beatAt: at }] as const;
    });
    return { ...start, servers: new Map(known), views };
  }

  function miss(): void {
    for (const server of missedServers(state(), timeline.now(), beatMs)) spread(null, server);
    timeline.after(beatMs, miss);
  }

  const roster: Roster = makeRoster(viewCluster(state(), timeline.now()), 1);
  for (const server of servers) {
    const mesh = createMesh({ self: server, random: random.stream(server).next });
    mesh.setRoster(roster, timeline.now());
    meshes.set(server, mesh);
    for (const near of [server, ...mesh.neighbours()])
      watchers.set(near, [...(watchers.get(near) ?? []), server]);
    timeline.after(random.between(1, tickMs), () => tick(server));
    timeline.after(random.between(1, beatMs), () => beat(server));
  }
  timeline.after(random.between(1, beatMs), miss);

  return {
    network,
    servers,
    traffic,
    now: timeline.now,
    pass: timeline.pass,
    pause: (server, ms) => void pausedUntil.set(server, timeline.now() + ms),
    slowDown() {
      for (const mesh of meshes.values()) mesh.setSlow(true, timeline.now());
    },
    conclusions: () => concludeMesh(viewCluster(state(), timeline.now())),
  };
}

/** Number of servers that share a volume. With a volume for each subvolume, the cluster would have hundreds of them. */
const serversPerVolume = 30;

function clusterOf(count: number): ClusterSpec {
  const volumes: ClusterSpec['volumes'] = {};
  for (let first = 0; first < count; first += serversPerVolume) {
    const size = 3 * Math.floor(Math.min(serversPerVolume, count - first) / 3);
    const bricks = Array.from({ length: size }, (_, index) => `gluster${first + index + 1}:b1/v${first}`);
    if (size > 0) volumes[`v${first}`] = { kind: 'replicate', members: 3, bricks };
  }
  return { servers: alikeServers(count, { b1: {} }), volumes };
}
