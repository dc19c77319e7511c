// Creates the faults of a scenario. It chooses kinds, targets and times at random, and ends each fault after a while, at the latest at the
// end of the storm. Half of the faults occur at critical moments: right after an order was saved or a command was started.
import { dayMs, hourMs } from '../../shared/lib/time.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import type { BusMessage } from '../../shared/runtime/bus.ts';
import { cutPower, diskFaults } from './disk-faults.ts';
import type { Begin, Begun, FaultEdges } from './fault.ts';
import type { FaultKind } from './fault-kinds.ts';
import { groupFaults } from './group-faults.ts';
import type { Happening } from './history.ts';
import { createMeddling } from './meddle.ts';
import { peopleFaults } from './people-faults.ts';
import { mostOffMs } from './process.ts';
import type { Random } from './random.ts';
import type { Fate } from './simulated-bus.ts';
import { coordinatorMachine } from './simulated-cluster.ts';
import type { Supervisor } from './supervisor.ts';

export interface Faults {
  start(): void;
  watch(happening: Happening): void;
  /** Ends all faults. */
  stop(): void;
  fateOf(message: BusMessage, from: string, to: string): Fate;
}

/** A process can stay frozen for this long after the end of the storm. */
export const longestFreezeMs = 60_000;

const begin: { readonly [K in FaultKind]: Begin | null } = {
  // Faults of messages are decided for each message.
  'lose-messages': null,
  'delay-messages': null,
  'double-messages': null,
  'reorder-messages': null,

  'kill-coordinator': ({ cluster, random }) => killOf(cluster.coordinator, random),
  'kill-agent': ({ cluster, random }) => killOf(random.pick([...cluster.agents.values()]), random),
  'kill-privileged': ({ cluster, random }) => killOf(random.pick([...cluster.privileged.values()]), random),

  'kill-nats'({ cluster }) {
    cluster.bus.setUp(false);
    return { text: 'nats-server dies', end: () => cluster.bus.setUp(true) };
  },
  'cut-socket'({ cluster, random }) {
    const [name, socket] = random.pick([...cluster.sockets]);
    socket.cut();
    return { text: `the socket of ${name} breaks`, end: null };
  },
  'cut-from-bus'({ cluster, random }) {
    const name = random.pick([...cluster.machines.keys()]);
    cluster.bus.setReachable(name, false);
    return { text: `${name} does not reach the bus`, end: () => cluster.bus.setReachable(name, true) };
  },

  'kill-glusterd'({ world, random, scenario }) {
    const { name } = random.pick(scenario.servers);
    world.troubles.stopGlusterd(name);
    return { text: `glusterd of ${name} dies`, end: () => world.troubles.startGlusterd(name) };
  },
  'kill-brick'({ world, random, scenario }) {
    const { name } = random.pick(scenario.servers);
    const volume = random.pick(scenario.volumes).name;
    if (!world.troubles.stopBrick(name, volume)) return null;
    return { text: `a brick of ${volume} on ${name} dies`, end: () => world.troubles.startBricks(name) };
  },
  'partition-storage'({ world, random, scenario }) {
    const { name } = random.pick(scenario.servers);
    world.troubles.cutOff(name);
    return { text: `${name} is cut off the storage network`, end: () => world.troubles.rejoin(name) };
  },
  'power-cut'(edges) {
    const { name } = edges.random.pick(edges.scenario.servers);
    return { text: `${name} loses its power`, end: cutPower(edges, name) };
  },
  'freeze-glusterd'({ world, random, scenario }) {
    const { name } = random.pick(scenario.servers);
    world.troubles.freezeGlusterd(name);
    return { text: `glusterd of ${name} is frozen`, end: () => world.troubles.thawGlusterd(name) };
  },
  'slow-glusterd'({ world, random, scenario }) {
    const { name } = random.pick(scenario.servers);
    const ms = random.pick([500, 5_000, 30_000]);
    world.troubles.slowDown(name, ms);
    return { text: `glusterd of ${name} is ${ms} ms late`, end: () => world.troubles.slowDown(name, 0) };
  },
  'fail-commits'({ world, random, scenario }) {
    const { name } = random.pick(scenario.servers);
    world.troubles.failCommits(name, 1);
    return { text: `the next commit on ${name} fails`, end: () => world.troubles.failCommits(name, 0) };
  },
  'freeze-process'({ cluster, random }) {
    const all = [...cluster.coordinators, ...cluster.agents.values(), ...cluster.privileged.values()];
    const process = random.pick(all).current();
    if (process === null) return null;
    const forMs = random.pick([500, 5_000, 20_000, longestFreezeMs]);
    process.freeze(forMs);
    return { text: `${process.name} is frozen for ${forMs} ms`, end: null };
  },
  'jump-clock'({ cluster, random }) {
    const machine = random.pick([...cluster.machines.values()]);
    machine.offsetMs = random.between(-mostOffMs, mostOffMs);
    return { text: `the clock of ${machine.name} is off by ${machine.offsetMs} ms`, end: null };
  },
  'lose-views'({ cluster, random, scenario }) {
    const subject = subjects.view(random.pick(scenario.servers).name as ServerName);
    cluster.bus.setLost(subject, true);
    return { text: `${subject} gets lost`, end: () => cluster.bus.setLost(subject, false) };
  },
  'slow-names'({ world, random, scenario }) {
    if (scenario.servers.length === 1) return null;
    const { name } = random.pick(scenario.servers);
    world.troubles.slowNames(name, 4_900);
    return {
      text: `the resolver of ${name} needs 5 s for each name`,
      end: () => world.troubles.slowNames(name, 0),
      lastsMs: random.between(20_000, 120_000),
    };
  },
  'set-clock'({ cluster, random }, aim) {
    const machine = cluster.machines.get(aim ?? '') ?? random.pick([...cluster.machines.values()]);
    const offsetMs = random.pick([-30 * dayMs, -5 * hourMs, 3 * hourMs, 30 * dayMs]);
    machine.offsetMs = offsetMs;
    return {
      text: `the clock of ${machine.name} is set to ${offsetMs / hourMs} h from now`,
      ...(aim !== null && { lastsMs: random.between(1_000, 90_000) }),
      end() {
        machine.offsetMs = 0;
      },
    };
  },

  ...diskFaults,
  ...peopleFaults,
  ...groupFaults,
  'lose-cache'({ cluster }) {
    if (cluster.coordinator.current() === null) return null;
    cluster.coordinator.stop('to lose its caches');
    cluster.database.loseCache();
    return { text: 'the coordinator loses its caches', end: () => cluster.coordinator.start() };
  },
  'lose-database'({ cluster, history, random, scheduler }) {
    if (cluster.coordinator.current() === null || cluster.database.backups() === 0) return null;
    cluster.coordinator.stop('to lose its database');
    const isCacheLost = random.chance(0.5);
    const backup = random.between(0, cluster.database.backups() - 1);
    return {
      text: `the coordinator loses its database${isCacheLost ? ' and its caches' : ''}`,
      end() {
        // It usually returns on another machine with a different clock.
        const machine = cluster.machines.get(coordinatorMachine);
        if (machine !== undefined && isCacheLost) machine.offsetMs = random.between(-mostOffMs, mostOffMs);
        const intents = cluster.database.restore(backup, scheduler.now(), isCacheLost);
        history.tell({ kind: 'restored', intents });
        cluster.coordinator.start();
      },
    };
  },
  'fail-coordinator-disk'({ cluster }) {
    cluster.isDiskFailing = true;
    return {
      text: 'the disk of the coordinator takes no writes',
      end() {
        cluster.isDiskFailing = false;
      },
    };
  },
};

/** Faults that only matter, or matter most, before the coordinator has received all data once. */
const firstKinds: readonly FaultKind[] = ['make-volume', 'slow-names', 'lose-views'];

export function createFaults(edges: FaultEdges): Faults {
  const { scenario, scheduler, history, random } = edges;
  const kinds = scenario.faults.filter((kind) => begin[kind] !== null);
  const open = new Set<() => void>();
  let isStorm = false;
  const messages = random.stream('messages');
  const rates = {
    lose: scenario.faults.includes('lose-messages') ? random.pick([0.02, 0.1, 0.3]) : 0,
    delay: scenario.faults.includes('delay-messages') ? random.pick([0.05, 0.3]) : 0,
    double: scenario.faults.includes('double-messages') ? 0.1 : 0,
    reorder: scenario.faults.includes('reorder-messages') ? 0.3 : 0,
  };
  const longestDelayMs = random.pick([200, 3_000, 15_000]);

  function strike(kind = random.pick(kinds), aim: string | null = null): void {
    if (!isStorm) return;
    const begun = begin[kind]?.(edges, aim) ?? null;
    if (begun === null) return;
    history.tell({ kind: 'fault', text: begun.text });
    if (begun.end === null) return;
    const { end, text, lastsMs = random.between(1, random.pick([2_000, 15_000, 90_000])) } = begun;
    const finish = () => {
      if (!open.delete(finish)) return;
      history.tell({ kind: 'note', text: `over: ${text}` });
      end();
    };
    open.add(finish);
    scheduler.after(lastsMs, finish);
  }

  const meddle = createMeddling({ ...edges, random: random.stream('meddling') }, kinds, strike);

  function next(): void {
    scheduler.after(random.between(0, 2 * scenario.faultEveryMs), () => {
      if (!isStorm) return;
      strike();
      next();
    });
  }

  function backUp(): void {
    scheduler.after(random.between(2_000, random.pick([10_000, 90_000])), () => {
      if (!isStorm) return;
      if (edges.cluster.api() !== null && !edges.cluster.isDiskFailing) edges.cluster.database.backUp();
      backUp();
    });
  }

  return {
    start() {
      isStorm = true;
      if (kinds.includes('lose-database')) backUp();
      for (const kind of firstKinds) if (kinds.includes(kind)) strike(kind);
      // A machine without a battery gets the right time some time after its start.
      if (kinds.includes('set-clock') && random.stream('battery').chance(0.5))
        strike('set-clock', coordinatorMachine);
      if (kinds.length > 0) next();
    },
    watch(happening) {
      if (!isStorm || (happening.kind !== 'saved' && happening.kind !== 'command')) return;
      if (kinds.length > 0 && random.chance(0.25)) {
        scheduler.after(random.between(0, random.pick([5, 100, 5_000])), () => strike());
      }
      // A backup does not contain later runs of the coordinator, in which a server obeyed an order.
      const isObeyed = happening.kind === 'saved' && happening.change.orders.length > 0;
      if (happening.kind === 'saved') happening.change.orders.forEach(meddle);
      if (isObeyed && kinds.includes('lose-database') && random.chance(0.3)) {
        const kind = random.chance(0.7) ? 'kill-coordinator' : 'lose-database';
        scheduler.after(random.between(100, 3_000), () => strike(kind));
      }
      // Only milliseconds pass between the last check of a disk and the format.
      const isFormatting = happening.kind === 'command' && happening.args.startsWith('mkfs');
      if (isFormatting && kinds.includes('use-blank-disk') && random.chance(0.5)) {
        scheduler.after(random.between(0, 2), () => strike('use-blank-disk', happening.server));
      }
    },
    stop() {
      isStorm = false;
      for (const finish of [...open]) finish();
      const { coordinators, agents, privileged } = edges.cluster;
      for (const coordinator of coordinators) coordinator.setRestartMs(100, 3_000);
      for (const program of [...coordinators, ...agents.values(), ...privileged.values()]) {
        program.current()?.killAt(null);
      }
    },
    fateOf({ subject }, from, to): Fate {
      if (!isStorm || from === to) return { delaysMs: [messages.between(0, 2)], isInOrder: true };
      // Orders and outcomes are rare, and their delays are the most interesting ones.
      const late = /order|outcome/.test(subject) && rates.delay > 0 ? 0.5 : rates.delay;
      if (messages.chance(rates.lose)) return { delaysMs: [], isInOrder: true };
      const delayMs = () =>
        messages.chance(late) ? messages.between(1, longestDelayMs) : messages.between(0, 2);
      const delaysMs = messages.chance(rates.double) ? [delayMs(), delayMs()] : [delayMs()];
      return { delaysMs, isInOrder: !messages.chance(rates.reorder) };
    },
  };
}

function killOf(program: Supervisor, random: Random): Begun | null {
  const process = program.current();
  if (process === null) return null;
  if (program.name.startsWith('coordinator')) program.setRestartMs(100, random.pick([1_000, 10_000, 60_000]));
  if (random.chance(0.3)) {
    const name = process.name;
    program.kill('by a fault');
    return { text: `${name} was killed`, end: null };
  }
  // The actions that can do harm later are those around orders and outcomes, such as an order that is in flight when its sender dies.
  const word = random.chance(0.5) ? random.pick(['publishing', 'a save', 'volume', 'journal']) : '';
  const point = {
    left: random.between(1, word === '' ? 4 : 2),
    when: random.pick(['before', 'after'] as const),
    word,
  };
  process.killAt(point);
  const what = word === '' ? 'deed' : `deed of "${word}"`;
  return { text: `${process.name} dies ${point.when} its ${what} number ${point.left} from now`, end: null };
}
