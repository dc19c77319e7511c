// The repairs of bricks, daemons and heals: each fault is caused on real servers, ended by `mortar` commands alone, and checked through a mount.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { untilFindings } from '../machinery/operator/terminal.ts';
import { withRetries } from '../machinery/wait.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { runRepair } from './run-repair.ts';
import { killBrick, mebibyte, onEach } from './trouble.ts';

describeLab('mortar repair starts what has stopped', () => {
  let mortar: MortarLab;
  const server = (number: number) => mortar.lab.server(number);
  const brickOn = (number: number) => `gluster${number}:/bricks/b1/films-1`;
  const write = (name: string) =>
    server(1).sh(`cd /mnt/films; ${withRetries(`seq 9000 >${name}`)}; md5sum ${name} >>~/sums`);
  const expectFiles = (directory: string, number = 1) =>
    expectIntact(async () =>
      server(number).sh(`cd ${directory}; md5sum -c`, { input: await server(1).sh('cat ~/sums') }),
    );
  const kill = (pidFiles: string) => `until kill -9 $(cat ${pidFiles}) 2>/dev/null; do sleep 0.1; done`;

  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'processes', servers: 3, slots: ['/bricks/b1'] });
    await makeVolume(mortar.lab.servers, { name: 'films', shape: 'replica 3', slot: '/bricks/b1' });
    await write('first');
  });
  afterAll(() => mortar?.stop());

  test('brick-down, and then heals-waiting while self-heal is off', async () => {
    await server(1).sh('gluster volume heal films disable');
    await killBrick(server(3), 'films');
    await write('missed');
    await runRepair(mortar, ['brick-down', brickOn(3)]);
    expect(await runRepair(mortar, ['heals-waiting', 'films'])).toContain('self-heal-daemon of films to on');
    await expectFiles('/bricks/b1/films-1', 3);
    await expectFiles('/mnt/films');
  });

  test('heal-daemon-down', async () => {
    await onEach(mortar.lab.servers, kill('/run/gluster/shd/*/*.pid'));
    await untilFindings(mortar, 'heal-daemon-down', ['films']);
    await killBrick(server(3), 'films');
    await write('unhealed');
    await untilFindings(mortar, 'brick-down', [brickOn(3)]);
    expect(await runRepair(mortar, ['heal-daemon-down', 'films'])).toContain(`start ${brickOn(3)} and`);
    await server(3).sh(withRetries('seq 9000 | cmp - /bricks/b1/films-1/unhealed'));
    await expectFiles('/mnt/films');
  });

  test('quota-daemon-down', async () => {
    await server(1).sh('gluster volume quota films enable; gluster volume quota films limit-usage / 50MB');
    await server(2).sh(kill('/run/gluster/quotad/quotad.pid'));
    await runRepair(mortar, ['quota-daemon-down', 'gluster2']);
    expect((await spaceOf(server(1), '/mnt/films')).sizeBytes).toBe(50 * mebibyte);
  });

  test('brick-down while another server is dead', async () => {
    await server(1).sh('gluster volume set films network.ping-timeout 5');
    await server(3).powerCut();
    await killBrick(server(2), 'films');
    await runRepair(mortar, ['brick-down', brickOn(2)]);
    await write('with-quorum');
    await expectFiles('/mnt/films');
  });
});
