// What `mortar server install --print` says, and the token that it leaves.
import { expect, onTestFinished, test } from 'vitest';
import { createClient } from '../../../../coordinator/cli/client.ts';
import { describeOffer } from '../../../../coordinator/cli/install/offer-packages.ts';
import { parseJoinToken } from '../../../../shared/protocol/joining.ts';
import { buildState } from '../../../support/clusters/cluster-builder.ts';
import { serveOnPort } from '../../api/served-state.ts';

async function offer(joining: number) {
  const { served, url } = await serveOnPort(buildState({ servers: {}, volumes: {} }));
  onTestFinished(() => served.api.close());
  const client = createClient(url);
  const text = await describeOffer(client, Buffer.from('packages'), ['a', 'b', 'c'], joining);
  const [, line, , token = ''] = text.split('\n\n');
  expect(line).toMatch(/curl .*\/agent.tar.*sha256sum/);
  return { token: parseJoinToken(token), valid: (await client.get('/v1/join-tokens')).items };
}

test('the token admits only as many hosts as have not joined', async () => {
  expect(await offer(2)).toMatchObject({ token: { secret: expect.any(String) }, valid: [{ usesLeft: 2 }] });
});

test('an upgrade leaves no token', async () => {
  expect(await offer(0)).toEqual({ token: null, valid: [] });
});
