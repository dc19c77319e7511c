// An interrupted expansion on real servers must be finished by the same plan, without manual work.
import { expect } from 'vitest';
import { defaultPolicy } from '../../../shared/model/policy/policy.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { test } from '../machinery/cluster/shared-pool.ts';
import { makeVolume, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { planLimitMs } from '../mortar.ts';

const mebibyte = 1024 ** 2;

/** The cooldown prevents a second expansion, so the first one must be sufficient. */
const policy = { ...eagerPolicy(6), cooldownSeconds: defaultPolicy.cooldownSeconds };

describeLab('a growth', () => {
  test('is finished by its plan when a glusterd and the coordinator are killed in the middle of it', async ({
    pool: mortar,
  }) => {
    const [first, , third] = mortar.lab.servers;
    if (first === undefined || third === undefined) throw new Error('the lab has three servers');
    const { mountPoint } = await makeVolume(mortar.lab.servers, {
      name: 'interrupted',
      shape: 'replica 3',
      slot: '/bricks/b1',
    });
    await mortar.until('the volume to be known', () => mortar.has('/v1/volumes/interrupted'));
    await mortar.send('PUT', '/v1/volumes/interrupted/policy', policy);
    const before = await spaceOf(first, mountPoint);

    // The third directory is the last one. It is followed by add-brick, which fails on some servers or is held by a gate.
    const killed = third.sh(
      'until [ -e /bricks/b2/interrupted-2 ]; do :; done; sleep 0.06; kill -9 "$(pidof glusterd)"',
    );
    await first.fillFilesystem('/bricks/b1', 200 * mebibyte);
    await killed;
    await mortar.stopCoordinator('SIGKILL');
    await mortar.startCoordinator();
    await third.sh('systemctl start glusterd');

    const plan = await mortar.until(
      'the plan to end',
      async () => {
        const { items } = await mortar.get('/v1/plans?volume=interrupted');
        return (
          items.find(({ status }: { status: string }) => status === 'done' || status === 'failed') ?? null
        );
      },
      planLimitMs,
    );
    expect(plan).toMatchObject({ status: 'done', message: null });
    expect((await mortar.get('/v1/plans?volume=interrupted')).items).toHaveLength(1);
    expect((await spaceOf(first, mountPoint)).sizeBytes).toBeGreaterThan(1.5 * before.sizeBytes);
    expect(await mortar.get('/v1/volumes/interrupted')).toMatchObject({ isConsistent: true });
  });
});
