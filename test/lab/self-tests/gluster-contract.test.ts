// Runs the contract of test/simulation/gluster against the real Gluster. If a case fails only here, the simulation is wrong.
import { afterAll, beforeAll, test } from 'vitest';
import type { ContractPool } from '../../simulation/gluster/contract/contract-pool.ts';
import { contract } from '../../simulation/gluster/contract.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { mustHaveSucceeded } from '../machinery/host/run-command.ts';
import { createLab } from '../machinery/lab.ts';
import { withRetries } from '../machinery/wait.ts';

describeLab('the contract with GlusterFS', () => {
  const lab = createLab({ name: 'contract', servers: 3, disks: 2, diskSizeBytes: 400 * 1024 ** 2 });
  const disks = ['/b/b', '/b/c'];

  beforeAll(async () => {
    await lab.start();
    await lab.startGluster();
    for (const server of lab.servers) {
      for (const [index, mountPoint] of disks.entries()) await server.formatDisk(index + 1, mountPoint);
    }
  });
  afterAll(() => lab.stop());

  const pool: ContractPool = {
    hosts: ['gluster1', 'gluster2', 'gluster3'],
    run: (server, file, args) => lab.server(server).run([file, ...args]),
    readFile: (server, path) => lab.server(server).readFile(path),
    async list(server, path) {
      const { stdout, ...rest } = await lab.server(server).run(['ls', '-A1', '--', path]);
      mustHaveSucceeded(['list', path], { stdout, ...rest });
      return stdout.split('\n').filter(Boolean).sort();
    },
    pause: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
    stopGlusterd: (server) => sh(server, 'systemctl stop glusterd'),
    startGlusterd: (server) => sh(server, 'systemctl start glusterd'),
    killGlusterd: (server) => sh(server, 'systemctl kill --signal KILL --kill-whom main glusterd'),
    killBrick: (server, volume, path) =>
      sh(server, `kill -9 "$(cat /run/gluster/vols/${volume}/*${path.replaceAll('/', '-')}.pid)"`),
    unmount: (server, mountPoint) => sh(server, `umount ${mountPoint}`),
    mount: (server, mountPoint) =>
      sh(
        server,
        `mount ${mountPoint} || systemctl start "$(systemd-escape --path --suffix=mount ${mountPoint})"`,
      ),
    // A mount needs some seconds to connect to a restarted brick, and may have no quorum until then.
    writeFiles: (volume, count) =>
      sh(
        1,
        `${withRetries(`mkdir -p /mnt/${volume}`)}
        mountpoint -q /mnt/${volume} || mount -t glusterfs gluster1:/${volume} /mnt/${volume}
        for file in $(seq ${count}); do head -c 100000 /dev/zero > /mnt/${volume}/$(date +%N)-$file; done`,
      ),
  };

  async function sh(server: number, script: string): Promise<void> {
    await lab.server(server).sh(script);
  }

  for (const { name, run } of contract) test(name, () => run(pool));
});
