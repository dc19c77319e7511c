// The pulse of a leader: the addresses of all coordinators, every second. Agents that miss it try another nats-server.
import { describeError } from '../../shared/lib/errors.ts';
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

interface PulseEdges {
  bus: Pick<Bus, 'publish' | 'isConnected'>;
  clock: Clock;
  log: Log;
  authority: Pick<Authority, 'place' | 'coordinators'>;
  isLeading: () => boolean;
}

export interface PulseSender {
  noteReport(report: Pick<Report, 'knowsGroup'>): void;
  start(stack: ReleaseStack): void;
}

export function createPulseSender({ bus, clock, log, authority, isLeading }: PulseEdges): PulseSender {
  function send(coordinators: CoordinatorAddress[]): void {
    bus.publish(subjects.pulse(), encodeMessage('pulse', { coordinators }));
  }

  function pulse(coordinators: CoordinatorAddress[]): void {
    if (isLeading() && bus.isConnected()) send(coordinators);
  }

  return {
    noteReport({ knowsGroup }) {
      // The group has ended, perhaps long ago while this server was offline.
      if (knowsGroup && authority.coordinators === undefined) send([addressOf(authority.place)]);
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
