// What ends the refusal of a retired server: its own word through the join port, or the command.
import { expect, onTestFinished, test } from 'vitest';
import { leaveIfRetired } from '../../../agent/link/leave.ts';
import { createRetiredRequests } from '../../../coordinator/loop/retired-requests.ts';
import type { PeerUuid, ServerName } from '../../../shared/model/names.ts';
import { defaultClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import { joinRequest, makeMembership } from '../../support/bus/make-membership.ts';
import { alikeServers, buildState, morning } from '../../support/clusters/cluster-builder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from '../cli/run-mortar.ts';

const server = 'gluster9' as ServerName;
const peer = '99999999-9999-4999-8999-999999999999' as PeerUuid;
const retired = [{ server, peer, at: morning, addresses: ['10.9.9.9'] }];
const state = buildState(
  { servers: alikeServers(2, { b1: {} }), volumes: {} },
  { rest: { intent: { ...defaultClusterIntent, retired } } },
);

test.each([
  { what: 'a retired server stops', stops: 1, left: 0 },
  { what: 'one that cannot stop stays blocked', stops: 1, left: 1, fails: true },
  { what: 'a key that is still valid has no effect', stops: 0, left: 1, isValid: true },
  { what: 'nor has one from after the retirement', stops: 0, left: 1, joinedAt: morning + 1 },
])('$what', async ({ stops, left, fails = false, isValid = false, joinedAt = morning - 1 }) => {
  let { intent } = state;
  const requests = createRetiredRequests({
    live: { view: () => ({ ...state, intent }) },
    clock: createManualClock(morning),
    commit(change) {
      intent = change.intent ?? intent;
    },
  });
  const { membership, secret } = makeMembership({
    now: joinedAt,
    dismiss: (member, hasStopped) => requests.dismiss(member, hasStopped) && { payload: '', signature: '' },
  });
  const { jwt } = await membership.join(joinRequest(server, secret()));
  if (!isValid) await membership.retire(server, 'a test');
  let attempts = 0;
  async function configure(): Promise<void> {
    attempts += 1;
    if (fails) throw new Error('it still runs');
  }
  const [{ status }] = await Promise.allSettled([
    leaveIfRetired({ jwt, signature: '' }, membership.leave, { configure }),
  ]);
  expect([attempts, intent.retired?.length, status]).toEqual([stops, left, fails ? 'rejected' : 'fulfilled']);
});

test('the list outlasts a freeze, and the command ends an entry', async () => {
  const { served, url } = await serveOnPort(state);
  onTestFinished(() => served.api.close());
  const mortar = (...args: string[]) => runMortar(args, { url });
  expect(await mortar('freeze')).toMatchObject({ code: 0 });
  expect(served.store.load().intent.retired).toEqual(retired);
  expect(await mortar('server', 'unblock', server)).toMatchObject({
    stdout: 'gluster9 is no longer blocked.\n',
  });
  expect(served.store.load().intent.retired).toEqual([]);
  expect(await mortar('server', 'unblock', server)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('no retired server called gluster9 is blocked'),
  });
});
