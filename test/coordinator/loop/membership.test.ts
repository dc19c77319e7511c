// Who gets in, who stays and who is put out, over the real store; and credentials over a simulated month.
import { describe, expect, test } from 'vitest';
import type { Identity } from '../../../agent/link/identity.ts';
import { createRenewal } from '../../../agent/link/renew.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { dayMs, hourMs } from '../../../shared/lib/time.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { AskCoordinator } from '../../../shared/runtime/ask-coordinator.ts';
import { wait } from '../../../shared/runtime/clock.ts';
import { createNkey } from '../../../shared/runtime/nkey.ts';
import { joinRequest, type MadeMembership, makeMembership } from '../../support/bus/make-membership.ts';
import { openAuthority } from '../../support/bus/open-authority.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';

const gluster1 = 'gluster1' as ServerName;

describe('a token', () => {
  const unknown = /unknown, used up or expired/;
  test.each<[string, (made: MadeMembership) => Promise<[string, string]>, RegExp]>([
    ['that was guessed', async () => ['gluster1', 'AAAAAAAAAAAAAAAAAAAAAA'], unknown],
    [
      'that was used up',
      async ({ membership, secret }) => {
        const used = secret();
        await membership.join(joinRequest('gluster2', used));
        return ['gluster1', used];
      },
      unknown,
    ],
    [
      'that has expired',
      async ({ clock, secret }) => {
        const old = secret({ ttlMs: 1_000 });
        await clock.advance(1_000);
        return ['gluster1', old];
      },
      unknown,
    ],
    [
      'that was revoked',
      async ({ membership, secret }) => {
        const revoked = secret();
        membership.revokeToken(membership.tokens()[0]?.hash.slice(0, 12) ?? '', 'a test');
        return ['gluster1', revoked];
      },
      unknown,
    ],
    [
      'for another server',
      async ({ secret }) => ['gluster1', secret({ server: 'gluster2' })],
      /is for gluster2, and this is gluster1/,
    ],
    [
      'for any new server, under the name of a member',
      async ({ membership, secret }) => {
        await membership.join(joinRequest('gluster1', secret()));
        return ['gluster1', secret()];
      },
      /gluster1 has already joined/,
    ],
  ])('%s lets no server in', async (_, prepare, reason) => {
    const made = makeMembership();
    const [server, secret] = await prepare(made);
    const before = made.store.loadMembership();
    await expect(made.membership.join(joinRequest(server, secret))).rejects.toMatchObject({
      code: 'order-refused',
      message: expect.stringMatching(reason),
    });
    expect(made.store.loadMembership()).toEqual(before);
  });

  test('admits as many servers as it has uses, even if all ask at once', async () => {
    const { membership, secret } = makeMembership();
    const shared = secret({ uses: 2 });
    const asked = ['g1', 'g2', 'g3', 'g4'].map((name) => membership.join(joinRequest(name, shared)));
    const answers = await Promise.allSettled(asked);
    expect(answers.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'rejected', 'rejected']);
  });

  test('is kept as a hash alone, and survives a restart', async () => {
    const { store, secret } = makeMembership();
    const text = secret();
    expect(
      JSON.stringify([
        store.loadMembership(),
        store.journal({ order: 'newest-first', limit: 9, from: null }),
      ]),
    ).not.toContain(text);
    const next = makeMembership({ store });
    await next.membership.join(joinRequest('gluster1', text));
    expect(store.loadMembership()).toMatchObject({ tokens: [], members: [{ server: 'gluster1' }] });
  });
});

describe('a server', () => {
  test('that joins again shuts out the copy that has its old key', async () => {
    const { membership, alone, forgotten, secret } = makeMembership();
    await membership.join(joinRequest('gluster1', secret()));
    await membership.join(joinRequest('gluster1', secret({ server: 'gluster1' })));
    expect([alone, forgotten]).toEqual([['gluster1'], []]);
  });

  test('that is retired is put out, forgotten, and gets no new credential', async () => {
    const revoked: string[][] = [];
    const authority = {
      ...openAuthority,
      revoke: async (members: readonly { publicKey: string }[]) =>
        void revoked.push(members.map(({ publicKey }) => publicKey)),
    };
    const { membership, forgotten, secret, store } = makeMembership({ authority });
    const request = joinRequest('gluster1', secret());
    const { jwt } = await membership.join(request);
    await membership.retire(gluster1, 'a test');
    expect([revoked, forgotten]).toEqual([[[request.publicKey]], ['gluster1']]);
    await expect(membership.renew({ jwt, signature: '' })).rejects.toMatchObject({
      message: expect.stringMatching(/was retired/),
    });
    // A coordinator that starts tells a bus that may have lost it.
    await makeMembership({ authority, store }).membership.tellBus();
    expect(revoked).toHaveLength(2);
  });

  test('that is retired while the bus is away is put out when that is back', async () => {
    let isAway = true;
    let told = 0;
    const authority = {
      ...openAuthority,
      async revoke() {
        if (isAway) throw new MortarError('bus-unavailable', 'away');
        told += 1;
      },
    };
    const { membership, clock, forgotten, secret } = makeMembership({ authority });
    await membership.join(joinRequest('gluster1', secret()));
    await expect(membership.retire(gluster1, 'a test')).rejects.toMatchObject({
      code: 'bus-unavailable',
      message: expect.stringMatching(
        /^gluster1 may still be connected: the bus has not confirmed the end of its access /,
      ),
    });
    expect([told, forgotten]).toEqual([0, []]);
    isAway = false;
    await clock.advance(2_000);
    expect([told, forgotten]).toEqual([1, ['gluster1']]);
  });

  test('that is retired while the bus is being told of another stays out', async () => {
    let revoked: readonly { readonly server: string }[] = [];
    let delayMs = 100;
    const authority = {
      ...openAuthority,
      async revoke(members: typeof revoked) {
        delayMs -= 50;
        await wait(made.clock, delayMs);
        revoked = members;
      },
    };
    const made = makeMembership({ authority });
    const { membership, clock, secret } = made;
    for (const name of ['gluster1', 'gluster2']) await membership.join(joinRequest(name, secret()));
    const retired = Promise.all([
      membership.retire(gluster1, 'a test'),
      membership.retire('gluster2' as ServerName, 'a test'),
    ]);
    await clock.advance(1_000);
    await retired;
    expect(revoked.map(({ server }) => server)).toEqual(['gluster1', 'gluster2']);
  });

  test('that joins again with a token of its own leaves its old key behind', async () => {
    const { membership, secret, store } = makeMembership();
    const old = await membership.join(joinRequest('gluster1', secret()));
    await membership.join(joinRequest('gluster1', secret({ server: 'gluster1' })));
    const { members } = store.loadMembership();
    expect(members.filter(({ retiredAt }) => retiredAt === null)).toHaveLength(1);
    expect(members).toHaveLength(2);
    await expect(membership.renew({ jwt: old.jwt, signature: '' })).rejects.toMatchObject({
      code: 'forbidden',
    });
  });

  test('that a restored database does not know renews anyway', async () => {
    const { jwt } = await (async () => {
      const made = makeMembership();
      return made.membership.join(joinRequest('gluster1', made.secret()));
    })();
    const restored = makeMembership({ store: openStore({ directory: ':memory:', log: recordLog().log }) });
    await restored.membership.renew({ jwt, signature: '' });
    expect(restored.store.loadMembership().members).toMatchObject([{ server: 'gluster1', retiredAt: null }]);
  });

  test('that is unknown cannot be retired', async () => {
    await expect(makeMembership().membership.retire(gluster1, 'a test')).rejects.toMatchObject({
      code: 'not-found',
    });
  });
});

test('a month with a coordinator that was away for two weeks ends with a good credential, and one week costs nothing', async () => {
  const { membership, clock, secret } = makeMembership();
  const { seed, publicKey } = createNkey('User');
  const first = await membership.join({ server: gluster1, publicKey, secret: secret() });
  const untilOf = (jwt: string): number => JSON.parse(jwt).until;
  let identity = {
    server: gluster1,
    seed,
    jwt: first.jwt,
    renewedAt: clock.now(),
    renewAt: clock.now(),
    natsCertificate: null,
  } as Identity;
  let isAway = false;
  let asked = 0;
  const ask = (async (_door, _path, request) => {
    asked += 1;
    if (isAway) throw new MortarError('command-failed', 'the coordinator does not answer');
    return membership.renew(request as { jwt: string; signature: string });
  }) as AskCoordinator;
  const renewal = createRenewal({
    ...{ clock, log: recordLog().log, ask, read: async () => identity },
    write: async (next) => {
      identity = next;
    },
    // The bus lets in who has a good credential, while the coordinator runs.
    isConnected: () => !isAway && clock.now() < untilOf(identity.jwt),
  });
  renewal.start();
  const days: boolean[] = [];
  for (let day = 0; day < 26; day += 1) {
    isAway = day >= 8 && day < 24;
    await clock.advance(hourMs);
    days.push(clock.now() < untilOf(identity.jwt));
    await clock.advance(dayMs - hourMs);
  }
  await renewal.stop();
  // Renewed on the seventh day and good until the twenty-first; the first hour with the coordinator brings the next.
  expect(days.flatMap((isGood, day) => (isGood ? [] : [day]))).toEqual([21, 22, 23]);
  expect(asked).toBeLessThan(16 * 24 * 6 + 10);
});
