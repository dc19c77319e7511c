// Connects the mesh logic to the clock, the network and the bus. It starts probing when the coordinator has sent a roster, and keeps using
// the last roster while the coordinator is offline.

import type { RosterServer } from '../../shared/model/mesh/roster.ts';
import type { View } from '../../shared/model/mesh/view.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { encodeMessage, type Message, type MessageKind } from '../../shared/protocol/messages.ts';
import { fromEverybody, isFrom, subjects } from '../../shared/protocol/subjects.ts';
import { type Clock, wait } from '../../shared/runtime/clock.ts';
import { createPeriodic } from '../../shared/runtime/periodic.ts';
import type { Origin } from '../link/origin.ts';
import { type LinkEdges, subscribeTo } from '../link/subscribe.ts';
import { createMesh } from './mesh.ts';
import type { MeshAction } from './mesh-action.ts';
import { showsNewFault } from './news.ts';
import { quietTickMs, tickMs } from './pace.ts';
import { probeHosts } from './probe-hosts.ts';
import type { TcpProbe } from './tcp-probe.ts';

export interface MeshEdges extends LinkEdges {
  origin: () => Origin;
  probe: TcpProbe;
  /** Called on any connection problem between this server and another, including problems that another server reports. */
  onTrouble: () => void;
  /** Called when the roster has changed, or a probe has confirmed a fault. */
  onNews: () => void;
  onError: (error: unknown) => void;
}

export interface RunningMesh {
  start(): void;
  /** Probes less until `renew`, which resolves when the state of all neighbours is current again. */
  slowDown(): void;
  renew(): Promise<void>;
  /** Sends everything again after the bus was unavailable. */
  sayAll(): void;
  /** The neighbours: they watch this server closely, and it watches them. */
  neighbours(): readonly ServerName[];
  /**
   * The epoch of the roster in use, while a coordinator sends a roster with a lower epoch. That coordinator may have been restored from a
   * backup, and raises its epoch when it receives this one. Null otherwise.
   */
  contestedEpoch(): number | null;
  stop(): Promise<void>;
}

/** The usual time from a failed probe to the view that calls its server unreachable. */
const verdictMs = 4_000;

/** Creates the mesh of one server; nothing runs before `start`. */
export function runMesh(edges: MeshEdges): RunningMesh {
  const { server, bus, clock, dropped, random, origin, probe } = edges;
  const mesh = createMesh({ self: server, random });
  const now = createSteadyTime(clock);
  const ends: Array<() => void> = [];
  const rumours = new Map<ServerName, () => void>();
  let listed = new Map<ServerName, RosterServer>();
  let epoch = 0;
  let isContested = false;
  let isRunning = false;
  /** Whether the timer waits for the tick of a quiet mesh. */
  let isAsleep = false;

  function act(actions: readonly MeshAction[]): void {
    for (const action of isRunning ? actions : []) {
      switch (action.kind) {
        case 'probe':
          void tryPort(action);
          break;
        case 'ask':
          say('probe', subjects.probe(action.helper, server), { server, target: action.target });
          break;
        case 'answer': {
          const { target, result } = action;
          say('probed', subjects.probed(action.asker, server), { server, target, result });
          break;
        }
        case 'rumour':
          say('rumour', subjects.rumour(action.target, server), { server, target: action.target });
          break;
        case 'view':
          say('view', subjects.view(server), { ...origin(), ...action.view });
          if (action.view.readings.some(isInTrouble)) edges.onTrouble();
          if (showsNewFault(action.view)) edges.onNews();
          break;
      }
    }
    wakeIfNeeded();
  }

  function wakeIfNeeded(): void {
    if (isAsleep && !mesh.isQuiet(now())) ticks.trigger();
  }

  async function tryPort(action: Extract<MeshAction, { kind: 'probe' }>): Promise<void> {
    const { id, target, port, timeoutMs } = action;
    const { hosts = [target], brickHostCount = 1 } = listed.get(target) ?? {};
    const attempt = { hosts, brickHostCount, port, timeoutMs, needsAll: listed.has(server) };
    const { result, address, host } = await probeHosts(probe, attempt);
    act(mesh.probed(id, result, address, now(), host));
  }

  function say<K extends MessageKind>(kind: K, subject: string, body: Message<K>): void {
    bus.publish(subject, encodeMessage(kind, body));
  }

  /** Subscribes to messages from other agents. The sender must match the subject, which the bus has checked. */
  function hearFrom<K extends 'probe' | 'probed' | 'rumour'>(
    kind: K,
    about: ServerName,
    handle: (body: Message<K>) => void,
  ): () => void {
    return subscribeTo(edges, kind, fromEverybody[kind](about), (body, subject) => {
      if (isFrom(subject, body.server)) handle(body);
      else dropped.drop(subject, `names ${body.server}, which did not send it`);
      wakeIfNeeded();
    });
  }

  function takeRoster(roster: Message<'roster'>): void {
    // A replaced coordinator may still send messages.
    isContested = roster.epoch < epoch;
    if (isContested) return;
    epoch = roster.epoch;
    listed = new Map(roster.servers.map((each) => [each.name, each]));
    mesh.setRoster(roster, now());
    edges.onNews();
    const near = new Set(mesh.neighbours());
    for (const [name, end] of rumours) {
      if (near.has(name)) continue;
      end();
      rumours.delete(name);
    }
    for (const name of near) {
      if (rumours.has(name)) continue;
      const end = hearFrom('rumour', name, (rumour) => mesh.rumoured(rumour.server, rumour.target, now()));
      rumours.set(name, end);
    }
    wakeIfNeeded();
  }

  const ticks = createPeriodic({
    clock,
    periodMs() {
      isAsleep = mesh.isQuiet(now());
      return isAsleep ? quietTickMs : tickMs;
    },
    task() {
      isAsleep = false;
      act(mesh.tick(now()));
    },
    onError: edges.onError,
  });

  return {
    start() {
      isRunning = true;
      ends.push(
        subscribeTo(edges, 'roster', subjects.roster(), takeRoster),
        subscribeTo(edges, 'roster', subjects.rosterOf(server), takeRoster),
        hearFrom('rumour', server, edges.onTrouble),
        hearFrom('probe', server, (ask) => act(mesh.asked(ask.server, ask.target, now()))),
        hearFrom('probed', server, (answer) =>
          act(mesh.answered(answer.server, answer.target, answer.result)),
        ),
      );
      ticks.start();
    },
    slowDown: () => act(mesh.setSlow(true, now())),
    async renew() {
      const probes = mesh.setSlow(false, now()).filter((action) => action.kind === 'probe');
      await Promise.all(probes.map(tryPort));
      if (probes.length > 0 && !mesh.isQuiet(now())) await wait(clock, verdictMs);
    },
    sayAll() {
      mesh.sayAll(now());
      wakeIfNeeded();
    },
    neighbours: mesh.neighbours,
    contestedEpoch: () => (isContested ? epoch : null),
    async stop() {
      isRunning = false;
      for (const end of [...ends, ...rumours.values()]) end();
      await ticks.stop();
    },
  };
}

function isInTrouble({ reach, closed }: View['readings'][number]): boolean {
  return reach !== 'answers' || closed.length > 0;
}

/** Returns a clock without backward jumps, which would extend every suspicion. */
function createSteadyTime(clock: Clock): () => number {
  let last = clock.now();
  let steady = last;
  return () => {
    const read = clock.now();
    steady += Math.max(0, read - last);
    last = read;
    return steady;
  };
}
