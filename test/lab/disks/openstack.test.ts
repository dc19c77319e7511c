// `npm run test:openstack`: the disk provider on real Keystone, Cinder and Nova. With MORTAR_RECORD=1, their answers are written to
// test/fixtures/openstack.
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { systemClock } from '../../../shared/runtime/clock.ts';
import { startCloudServer } from '../../support/cloud/cloud-server.ts';
import { emptyType, labAccount, openCloudWorld, scenarios } from '../../support/cloud/openstack-contract.ts';
import { forwardTo, record } from '../../support/cloud/recorded-cloud.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { createLab, type Lab } from '../machinery/lab.ts';
import { cloudPackages, startCloud } from '../machinery/openstack/start-cloud.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';

describeLab('disks of a real OpenStack', () => {
  let lab: Lab;
  beforeAll(async () => {
    const bind = await provideOptional('bookworm', cloudPackages);
    lab = createLab({ name: 'openstack', servers: 1, disks: 0, binds: [bind] });
    await lab.start();
    await installOptional(lab.server(1));
    await startCloud(lab.server(1), { ...labAccount, servers: ['gluster1', 'gluster10'], emptyType });
  }, 3_600_000);
  afterAll(() => lab?.stop());

  test.each(Object.entries(scenarios))('%s', async (name, run) => {
    const cloud = await startCloudServer(forwardTo(lab.server(1).address));
    onTestFinished(() => cloud.close());
    await run(openCloudWorld(cloud, systemClock));
    expect(cloud.problems).toEqual([]);
    if (process.env.MORTAR_RECORD === '1') await record(name, cloud.exchanges);
  });
});
