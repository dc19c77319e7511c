// The repairs of options, quotas and tasks that were left by `gluster` commands: each is ended by `mortar` commands alone, and checked through
// a mount.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { runRepair } from './run-repair.ts';
import { mebibyte } from './trouble.ts';

describeLab('mortar repair corrects what was set by hand', () => {
  let mortar: MortarLab;
  const sh = (script: string) => mortar.lab.server(1).sh(script);
  const gluster = (...lines: string[]) =>
    sh(lines.map((line) => `gluster --mode=script volume ${line}`).join('\n'));
  const untilEnded = (task: string) =>
    sh(`while gluster volume ${task} status | grep -q 'in progress'; do sleep 0.5; done`);
  /** A new mount has nothing in its cache. */
  const expectFiles = (name: string) =>
    expectIntact(() =>
      sh(
        `m=$(mktemp -d); mount -t glusterfs gluster1:/${name} $m; (cd $m; md5sum -c ~/${name}); umount -l $m`,
      ),
    );

  /** With their new names, many files belong on the other subvolume. */
  async function create(name: string, bricks: string): Promise<void> {
    await gluster(`create ${name} ${bricks} force`, `start ${name}`);
    await sh(`mkdir /mnt/${name}; mount -t glusterfs gluster1:/${name} /mnt/${name}; cd /mnt/${name}
      for n in $(seq 20); do seq $n 99 >old$n; mv old$n new$n; done; md5sum new* >~/${name}`);
  }

  beforeAll(async () => {
    const diskSizesBytes = [[400 * mebibyte, 1600 * mebibyte]];
    mortar = await startMortarLab({
      name: 'settings',
      servers: 1,
      diskSizeBytes: 400 * mebibyte,
      diskSizesBytes,
    });
    await create('vault', 'gluster1:/bricks/b1/vault gluster1:/bricks/b2/vault');
  });
  afterAll(() => mortar?.stop());

  test('mode-forced and layout-unweighted, both at once', async () => {
    await gluster('set vault storage.force-create-mode 0666', 'set vault cluster.weighted-rebalance off');
    await Promise.all(['mode-forced', 'layout-unweighted'].map((code) => runRepair(mortar, [code])));
    expect(await sh('umask 077; mkdir /mnt/vault/d; cd /mnt/vault/d; touch $(seq 200); stat -c %a 1')).toBe(
      '600\n',
    );
    expect(Number(await sh('ls /bricks/b2/vault/d | wc -l'))).toBeGreaterThan(130);
  });

  test('files-hidden', async () => {
    await gluster('rebalance vault start force');
    await untilEnded('rebalance vault');
    await runRepair(mortar, ['files-hidden', 'vault']);
    await expectFiles('vault');
  });

  test('removal-open', async () => {
    const removal = 'remove-brick vault gluster1:/bricks/b1/vault';
    await gluster('reset vault cluster.lookup-optimize', `${removal} start`);
    await untilEnded(removal);
    await runRepair(mortar, ['removal-open', 'vault']);
    await expectFiles('vault');
    expect(await sh('mkdir /mnt/vault/e; cd /mnt/vault/e; touch $(seq 200); ls /bricks/b1/vault/e')).not.toBe(
      '',
    );
  });

  test('root-quota-missing, quota-full and quota-low', async () => {
    await gluster(
      'quota vault enable',
      'quota vault limit-usage / 25MB',
      'add-brick vault gluster1:/bricks/b2/vault-3',
    );
    await sh('ls /mnt/vault');
    await runRepair(mortar, ['root-quota-missing', 'vault']);
    await sh('dd if=/dev/zero of=/mnt/vault/large bs=1M count=24 conv=fsync');
    await runRepair(mortar, ['quota-full', 'vault', '--size', '28MiB']);
    await runRepair(mortar, ['quota-low', 'vault', '--size', '90MiB']);
    await sh('dd if=/dev/zero of=/mnt/vault/more bs=1M count=20 conv=fsync');
    expect((await spaceOf(mortar.lab.server(1), '/mnt/vault')).sizeBytes).toBe(90 * mebibyte);
  });

  test('get-state-fails', async () => {
    const bricks = [1, 2, 3, 4].map((at) => `gluster1:/bricks/b2/pairs-${at}`);
    await create('pairs', `replica 2 ${bricks.join(' ')}`);
    await gluster('rebalance pairs start force');
    await untilEnded('rebalance pairs');
    await gluster(`replace-brick pairs ${bricks[3]} gluster1:/bricks/b2/pairs-5 commit force`);
    await runRepair(mortar, ['get-state-fails', 'pairs']);
    await sh('gluster get-state');
    await expectFiles('pairs');
  });
});
