// An agent whose coordinator moves: what it keeps, and what it says of that.
import { expect, test } from 'vitest';
import { createFollowing } from '../../../agent/link/follow-coordinator.ts';
import type { Identity } from '../../../agent/link/identity.ts';
import { createRenewal } from '../../../agent/link/renew.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { JoinEndpoint } from '../../../shared/protocol/joining.ts';
import { createNkey } from '../../../shared/runtime/nkey.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const old = 'tls://10.0.0.10:7482';
const next = 'tls://10.0.0.20:7482';
const place = { host: '10.0.0.20', joinPort: 7481, natsPort: 7482 };

function joined(natsServers: readonly string[] | null = null) {
  let identity: Identity = {
    ...{
      server: 'gluster1' as ServerName,
      seed: createNkey('User').seed,
      jwt: 'a',
      renewedAt: 0,
      renewAt: 0,
    },
    ...{ natsServers: [old], natsCertificate: 'its certificate' },
    door: { host: '10.0.0.10', port: 7481, fingerprint: 'f' },
  };
  const file = {
    read: async () => identity,
    write: async (changed: Identity) => {
      identity = changed;
    },
  };
  const { log, records } = recordLog();
  const following = createFollowing({ ...file, log, natsServers });
  return { following, file, log, records };
}

test('the new address comes first, and the old one stays', async () => {
  const { following, file } = joined();
  expect(following.place()).toBeNull();
  await following.follow(place);
  expect(following.place()).toBe('10.0.0.20:7481');
  expect(await file.read()).toMatchObject({ natsServers: [next, old], door: { host: '10.0.0.20' } });
});

test('a server whose configuration names other addresses does not say that it follows', async () => {
  const { following, records } = joined([old]);
  await following.follow(place);
  expect(following.place()).toBeNull();
  expect(records).toMatchObject([{ level: 'warn', message: expect.stringContaining(`add ${next}`) }]);

  const prepared = joined([old, next]);
  await prepared.following.follow(place);
  expect(prepared.following.place()).toBe('10.0.0.20:7481');
});

/** Renews the credential once, with `ask` instead of the coordinator. */
async function renewOnce(
  { file, log }: ReturnType<typeof joined>,
  ask: (door: JoinEndpoint) => Promise<void>,
) {
  const clock = createManualClock(1);
  const admission = {
    ...{ jwt: 'b', validMs: 1e9, orderKey: 'k' },
    ...{ natsServers: [old], natsCertificate: 'its certificate' },
  };
  const renewal = createRenewal({
    ...{ ...file, clock, log, isConnected: () => true },
    ask: (door: JoinEndpoint) => ask(door).then(() => admission),
  });
  renewal.start();
  await clock.advance(minuteMs);
  await renewal.stop();
}

test('a credential that is renewed meanwhile does not bring the old address back', async () => {
  const agent = joined();
  await renewOnce(agent, () => agent.following.follow(place));
  expect(await agent.file.read()).toMatchObject({ natsServers: [next, old], door: { host: '10.0.0.20' } });
});

test('a coordinator that has not moved yet renews credentials where it is', async () => {
  const agent = joined();
  await agent.following.follow(place);
  await renewOnce(agent, async ({ host }) => {
    if (host !== '10.0.0.10') throw new MortarError('command-failed', 'no response');
  });
  expect(await agent.file.read()).toMatchObject({
    ...{ jwt: 'b', natsServers: [next, old], door: { host: '10.0.0.20' } },
  });
});
