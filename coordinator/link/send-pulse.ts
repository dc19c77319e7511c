// The pulse of a leader: the addresses of all coordinators, every second. Agents that miss it try another nats-server. Released agents know
// no pulse, but remember the last four places of a coordinator that moves, so they are told a move to each member.
import { describeError } from '../../shared/lib/errors.ts';
import { isSameJson } from '../../shared/lib/same-json.ts';
import type { ServerName } from '../../shared/model/names.ts';
import type { Report } from '../../shared/model/report/report.ts';
import { addressOf, type CoordinatorAddress } from '../../shared/protocol/joining.ts';
import { encodeMessage } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import type { Bus } from '../../shared/runtime/bus.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { createPeriodic } from '../../shared/runtime/periodic.ts';
import type { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import type { Authority } from '../loop/membership.ts';

const pulseEveryMs = 1_000;
/** A released agent loses a place if the next one arrives before it is on the disk. */
const pulsesPerMove = 3;

interface PulseEdges {
  bus: Pick<Bus, 'publish' | 'isConnected'>;
  clock: Clock;
  log: Log;
  authority: Pick<Authority, 'place' | 'coordinators'>;
  isLeading: () => boolean;
  epoch: () => number;
}

export interface PulseSender {
  noteReport(report: Pick<Report, 'server' | 'knowsGroup'>): void;
  start(stack: ReleaseStack): void;
}

export function createPulseSender({ bus, clock, log, authority, isLeading, epoch }: PulseEdges): PulseSender {
  let announced: CoordinatorAddress[] = [];
  /** The released agents for which the moves to `announced` were sent, or are due. */
  const told = new Set<ServerName>();
  let areMovesDue = false;
  let moves: CoordinatorAddress[] = [];
  let pulses = 0;

  function send(coordinators: CoordinatorAddress[]): void {
    bus.publish(subjects.pulse(), encodeMessage('pulse', { coordinators }));
  }

  function pulse(coordinators: CoordinatorAddress[]): void {
    if (!isLeading() || !bus.isConnected()) return;
    if (!isSameJson(coordinators, announced)) {
      [announced, moves, areMovesDue] = [coordinators, [], told.size > 0];
      told.clear();
    }
    send(coordinators);
    if (++pulses % pulsesPerMove === 0) sendMove();
  }

  function sendMove(): void {
    if (moves.length === 0 && areMovesDue) [moves, areMovesDue] = [[...announced], false];
    const place = moves.pop();
    if (place !== undefined)
      bus.publish(subjects.ask(), encodeMessage('ask', { epoch: epoch(), place, isOfGroup: true }));
  }

  return {
    noteReport({ server, knowsGroup }) {
      // The group has ended, perhaps long ago while this server was offline.
      if (knowsGroup && authority.coordinators === undefined) send([addressOf(authority.place)]);
      if (knowsGroup || announced.length === 0 || told.has(server)) return;
      told.add(server);
      areMovesDue = true;
    },
    start(stack) {
      const { coordinators } = authority;
      if (coordinators === undefined) return;
      const pulsing = createPeriodic({
        clock,
        periodMs: pulseEveryMs,
        task: () => pulse(coordinators()),
        onError: (error) => log.warn({ error: describeError(error) }, 'no pulse was sent'),
      });
      pulsing.start();
      stack.defer('the pulse', () => pulsing.stop());
    },
  };
}
