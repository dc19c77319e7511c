// Several real coordinators on one log. A change counts as saved when it enters the log, whatever its writer learns. So the laws read a
// database of their own, which gets each entry at that moment.
import { isDeepStrictEqual } from 'node:util';
import type { Leadership } from '../../coordinator/loop/leadership.ts';
import type { LogEntry } from '../../coordinator/standby/change-log.ts';
import { decodeEntry } from '../../coordinator/standby/log-entries.ts';
import type { Store } from '../../coordinator/store/open-store.ts';
import { present } from '../../shared/lib/assert.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import { createMemoryLog } from '../support/standby/memory-log.ts';
import {
  type Coordinators,
  type CoordinatorsEdges,
  type RunningCoordinator,
  recordWrites,
  runCoordinator,
} from './coordinator-program.ts';
import { gateStore } from './gated-store.ts';
import { type Member, runReplica, suffers } from './group-member.ts';
import { createKeptDatabase } from './kept-database.ts';
import { mostOffMs, type SimulatedProcess } from './process.ts';
import { createSluggishClock } from './sluggish-clock.ts';
import { createSupervisor } from './supervisor.ts';

export interface SimulatedGroup extends Coordinators {
  readonly members: readonly Member[];
  /** The member that was elected last. */
  leader(): Member;
  /** Ends the lease without the knowledge of its holder. */
  revokeLease(): void;
  /** The `nth` entry from now enters the log, but its writer gets a time-out. 0 cancels that. */
  loseAnswer(nth: number): void;
  /** One sentence for each database that lacks entries. */
  lags(): string[];
  /** One sentence for each part of a database that is not as the log says. */
  differences(): string[];
}

const identity = 'the log';

export function createSimulatedGroup(count: number, edges: CoordinatorsEdges): SimulatedGroup {
  const { scheduler, history, database } = edges;
  const shared = createMemoryLog({ elapsed: scheduler.now });
  const watcher = recordWrites(database, history);
  const members = Array.from({ length: count }, (_, index) => createMember(`c${index + 1}`));
  for (const store of [database.store(), ...members.map((each) => each.store)])
    store.sharedLog.begin(identity);
  let leader = present(members[0], 'a member');
  let elected: SimulatedProcess | null = null;
  /** The processes that have taken over, oldest first. So requests go to a deposed leader for as long as it takes them. */
  const serving: RunningCoordinator[] = [];
  let untilLostAnswer = 0;
  const lagOf = ({ store }: Member): number => appliedIn(database.store()) - appliedIn(store);

  function createMember(name: string): Member {
    const random = edges.random.stream(name);
    const machine = { name, offsetMs: random.between(-mostOffMs, mostOffMs) };
    const supervisor = createSupervisor(`coordinator ${name}`, {
      ...{ time: scheduler, history, machine, random },
      run: (process) => run(process, member),
    });
    const store = createKeptDatabase(edges.log(`store ${name}`)).store();
    const member: Member = { machine, supervisor, store, troubles: [] };
    return member;
  }

  function run(process: SimulatedProcess, member: Member): void {
    const { name } = member.machine;
    const log = edges.log(process.name);
    const isDiskFailing = (): boolean =>
      suffers(member, 'full') || (member === leader && edges.isDiskFailing());
    const noteAct = (what: string): void => {
      const [isElected, lag] = [process === elected, lagOf(member)];
      if (!isElected || lag > 0)
        history.tell({ kind: 'overreach', process: process.name, what, isElected, lag });
    };
    const random = edges.random.stream(process.name);
    const clock = createSluggishClock(process.clock, random.pick([500, 5_000, 10_000, 10_000]));
    const replica = runReplica(process, member, {
      ...{ members, shared, history, log, onAppended, random },
      onWrite: () => noteAct('writes'),
      onElected() {
        [leader, elected] = [member, process];
        history.tell({ kind: 'elected', process: process.name });
      },
    });
    const leadership: Leadership = {
      ...replica,
      start: (stack, events) =>
        replica.start(stack, {
          ...events,
          onLead() {
            serving.push({ process, coordination });
            clock.wake();
            events.onLead();
          },
        }),
    };
    const client = edges.bus.connect(name, process.deliver);
    const coordination = runCoordinator(
      { ...process, clock },
      {
        ...edges,
        ...{ log, leadership, isDiskFailing, store: gateStore(member.store, process, isDiskFailing) },
        client: {
          ...client,
          publish(subject, data) {
            // Followers need reports too.
            if (subject !== subjects.ask()) noteAct(`publishes ${subject}`);
            client.publish(subject, data);
          },
        },
      },
    );
  }

  function onAppended({ number, bytes }: LogEntry): boolean {
    const write = decodeEntry(bytes);
    database.store().sharedLog.replay(number, write);
    if (write.kind === 'save') watcher.saved(write.change);
    if (write.kind === 'settle-order') watcher.settled(write.outcome);
    if (write.kind === 'set' && write.name === 'epoch') watcher.epochTaken(Number(write.value));
    untilLostAnswer -= 1;
    return untilLostAnswer !== 0;
  }

  return {
    members,
    leader: () => leader,
    stores: () => members.map(({ store }) => store),
    api: () => serving.find(({ process }) => process.isAlive() && !process.isFrozen()) ?? null,
    revokeLease() {
      shared.revoke();
      if (elected !== null) history.tell({ kind: 'revoked', process: elected.name });
    },
    loseAnswer(nth) {
      untilLostAnswer = nth;
    },
    lags: () =>
      members.flatMap((each) =>
        lagOf(each) > 0 ? [`${each.machine.name} lacks ${lagOf(each)} entries`] : [],
      ),
    differences() {
      const wanted = contentOf(database.store());
      return members.flatMap(({ machine, store }) =>
        Object.entries(contentOf(store))
          .filter(([part, value]) => !isDeepStrictEqual(value, wanted[part]))
          .map(([part]) => `the database of ${machine.name} differs from the log in its ${part}`),
      );
    },
  };
}

function appliedIn({ sharedLog }: Store): number {
  return present(sharedLog.position(), 'the position in the log').applied;
}

function contentOf(store: Store): Record<string, unknown> {
  return {
    ...store.load(),
    position: appliedIn(store),
    epoch: store.lastEpoch(),
    membership: store.loadMembership(),
    notifications: store.loadNotifications(),
    journal: store.journal({ limit: 1_000, from: null }),
  };
}
