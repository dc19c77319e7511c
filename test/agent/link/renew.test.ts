// What a server says of a credential that it cannot renew; the renewal itself is tested with the coordinator's membership.
import { expect, test } from 'vitest';
import type { Identity } from '../../../agent/link/identity.ts';
import { createRenewal } from '../../../agent/link/renew.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { dayMs, hourMs } from '../../../shared/lib/time.ts';
import type { AskCoordinator } from '../../../shared/runtime/ask-coordinator.ts';
import { createNkey } from '../../../shared/runtime/nkey.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

test('a server that reaches the bus and not the join port says so a week before it goes offline', async () => {
  const clock = createManualClock();
  const { log, records } = recordLog();
  const door = { host: '10.0.0.10', port: 7481, fingerprint: '' };
  const times = { renewedAt: clock.now(), renewAt: clock.now() + 7 * dayMs };
  let identity = {
    ...times,
    door,
    seed: createNkey('User').seed,
    jwt: 'a',
    natsCertificate: null,
  } as Identity;
  let isBlocked = true;
  const renewal = createRenewal({
    ...{ clock, log, isConnected: () => true, read: async () => identity },
    ask: (async () => {
      if (isBlocked) throw new MortarError('command-failed', 'no response from 10.0.0.10:7481');
      return { jwt: 'b', validMs: 14 * dayMs, natsServers: [], natsCertificate: null, orderKey: '' };
    }) as AskCoordinator,
    write: async (next) => {
      identity = next;
    },
  });
  renewal.start();
  await clock.advance(7 * dayMs + hourMs / 2);
  expect(renewal.overdue()).toBeUndefined();
  await clock.advance(hourMs / 2);
  expect(renewal.overdue()).toEqual({
    validMs: 7 * dayMs - hourMs,
    problem: 'no response from 10.0.0.10:7481',
  });
  expect(records.filter(({ level }) => level === 'warn')).toHaveLength(1);
  isBlocked = false;
  await clock.advance(hourMs);
  expect([identity.jwt, renewal.overdue()]).toEqual(['b', undefined]);
  await renewal.stop();
});
