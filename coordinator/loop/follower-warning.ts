// What a follower tells the leader about its own condition. Otherwise it would only show after a takeover, since the leader answers all requests.
import type { Finding, FindingCode } from '../../shared/model/findings/finding.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import type { Bus } from '../../shared/runtime/bus.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import { reconnectMs } from '../core/cluster/own-condition.ts';

const aboutHost: readonly FindingCode[] = [
  'coordinator-disk-low',
  'coordinator-without-cache',
  'api-certificate',
];

/** Returns a function for the first problem, or null, which is meaningful while another coordinator leads. */
export function watchFollower(
  { bus, clock }: { bus: Pick<Bus, 'subscribe'>; clock: Clock },
  findings: () => readonly Finding[],
  stack: ReleaseStack,
): () => string | null {
  let heardAt = clock.elapsed();
  const end = bus.subscribe(subjects.pulse(), () => {
    heardAt = clock.elapsed();
  });
  stack.defer('the leader’s pulse', end);
  return () =>
    clock.elapsed() - heardAt > reconnectMs
      ? 'it does not hear the leader through NATS, so it misses reports and usage history'
      : (findings().find(({ code }) => aboutHost.includes(code))?.sentence ?? null);
}
