// Two rented servers with one small disk each, one of them nearly full, pool their space with only the packages and a declaration. A third
// one joins, the volume expands onto it, and clients that fill the volume leave each system its space.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildPrograms, buildRuntime } from '../../../packaging/packages/build-packages.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { createLab, type Lab } from '../machinery/lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { waitFor } from '../machinery/wait.ts';
import { planLimitMs } from '../mortar.ts';

const rootSlot = 'root_slot = { path = "/srv/gluster-vol" }';
const pool = '/mnt/pool';

async function freePercent(server: Server): Promise<number> {
  const [free = 0, blocks = 1] = (await server.sh('stat -f -c "%f %b" /')).split(' ').map(Number);
  return (100 * free) / blocks;
}

/** A command that allocates `file` so large that `percent` of the root stay free. */
function fillTo(percent: number, file: string): string {
  return `fallocate -l $(( $(stat -f -c '(%f - %b * ${percent} / 100) * %S' /) )) ${file}`;
}

describeLab('servers with only a root disk', () => {
  let packages: string;
  let lab: Lab;
  let alpha: Server;
  let beta: Server;
  let gamma: Server;
  beforeAll(async () => {
    packages = mkdtempSync(join(tmpdir(), 'mortar-root-disks-'));
    await buildPrograms(packages, { compression: 'none' });
    await buildRuntime(packages, { compression: 'none' });
    lab = createLab({
      ...{ name: 'root-disks', servers: 3, disks: 0, rootSizeBytes: 2 * 1024 ** 3 },
      layout: { bricks: 'root', hosts: 'addresses' },
      binds: [{ host: packages, server: '/packages', readOnly: true }],
    });
    await lab.start();
    [alpha, beta, gamma] = [lab.server(1), lab.server(2), lab.server(3)];
  });
  afterAll(async () => {
    await lab?.stop();
    rmSync(packages, { recursive: true, force: true });
  });

  /** Waits until `mortar COMMAND` prints `wanted`, or without that, succeeds. */
  async function until(command: string, wanted?: RegExp): Promise<void> {
    const ask = (words: string) => beta.run(['sh', '-c', `mortar ${words} 2>&1`]);
    await waitFor(`mortar ${command}`, planLimitMs, async () => {
      // Each call starts Node.
      await sleep(3_000);
      const { code, stdout } = await ask(command);
      return wanted?.test(stdout) ?? code === 0;
    }).catch(async (cause: unknown) => {
      throw new Error((await ask(command)).stdout + (await ask('status')).stdout, { cause });
    });
  }

  async function enrol(server: Server, options = ''): Promise<void> {
    await server.sh('dpkg --install /packages/mortar-runtime_*.deb /packages/mortar-agent_*.deb');
    await server.sh(`${(await beta.sh('mortar join-token create')).trim()} ${options}`);
    await until(`servers ${server.name}`);
  }

  async function declare(...lines: string[]): Promise<void> {
    await beta.sh(`echo '${lines.join('\n')}' >>/opt/cluster.toml; mortar apply -f /opt/cluster.toml`);
    await until('diff');
  }
  const serverLines = ({ name, address }: Server) => `[[servers]]\nname = "${name}"\naddress = "${address}"`;
  const expectUploads = () => expectIntact(() => alpha.sh(`cd ${pool}/uploads && md5sum -c /opt/sums`));

  test('get one distributed volume and a mount', async () => {
    await beta.sh(
      'dpkg --install /packages/mortar-runtime_*.deb /packages/mortar-cli_*.deb /packages/mortar-coordinator_*.deb',
    );
    await alpha.sh(`mkdir /srv/uploads && cd /srv/uploads
      for n in $(seq 20); do head -c 2M /dev/urandom >$n; done; md5sum * >/opt/sums
      ${fillTo(14, '/srv/archive')}`);
    for (const server of [alpha, beta]) await enrol(server);
    await declare(
      ...[alpha, beta].flatMap((server) => [serverLines(server), rootSlot]),
      '[[volumes]]\nname = "pool"\ntype = "distribute"\nsubvolumes = 2',
      `[[mounts]]\nvolume = "pool"\non = ["${alpha.name}"]\nat = "${pool}"`,
    );
    expect(await alpha.sh('gluster volume info pool')).toMatch(
      /Distribute\n.*Bricks: 2\n.*storage\.reserve: 10\n/s,
    );
    await until('mounts --json', /"answers"/);
    await until(
      'findings --json',
      /root filesystem of gluster1 is 8\d.* full: logs take .*, and other files 1\.\d+ GiB/,
    );
  });

  test('are healthy once the full one has moved its files there', async () => {
    await alpha.sh(`mv /srv/uploads ${pool}/ && truncate -s -600M /srv/archive`);
    await expectUploads();
    await until('health');
  });

  test('expand the volume onto a third one automatically', async () => {
    await enrol(gamma, '--root-slot /srv/gluster-vol');
    await declare(serverLines(gamma));
    await beta.sh('mortar export >/opt/exported.toml && mortar apply -f /opt/exported.toml --dry-run');
    await beta.sh('mortar policy pool --set mode=auto --set limits.maxBricks=3 --set holdSeconds=0');
    // Clients learn of a full subvolume with the next file after a second.
    await alpha.sh(`cd ${pool}; n=0
      while [ $(df --output=pcent . | tr -dc 0-9) -lt 83 ] && [ $n -lt 50 ]; do n=$((n + 1)); fallocate -l 40M film$n; sleep 0.5; done`);
    await until('plans', /grow-pool.*done/);
    expect(await alpha.sh('gluster volume info pool')).toContain(`${gamma.name}:/srv/gluster-vol/pool-3`);
    await expectUploads();
  });

  test('keep space for the system when clients fill the volume', async () => {
    await alpha.sh(`for n in $(seq 40); do echo >${pool}/log$n; done`);
    const files = await Promise.all(
      lab.servers.map((server) =>
        server.sh(
          'find /srv/gluster-vol -name .glusterfs -prune -o -type f -size +0 ! -path "*/uploads/*" -printf %f -quit',
        ),
      ),
    );
    await Promise.all(
      lab.servers.map(async (server, at) => {
        const file = `${pool}/${files[at]}`;
        const mebibytes = Math.max(1, Math.floor(((await freePercent(server)) - 12) * 19));
        await alpha.sh(`fallocate -o $(stat -c %s ${file}) -l ${mebibytes}M ${file}`);
        // GlusterFS checks its reserve every 5 s. At 4 MiB/s that is 1% of this disk, as 100 MB/s are of 50 GB.
        const append = `dd if=/dev/zero of=${file} bs=1M count=4 oflag=append conv=notrunc,fsync status=none`;
        expect(await alpha.sh(`while ${append} 2>&1; do sleep 1; done`)).toContain('No space left');
        expect(await freePercent(server)).toBeGreaterThan(8);
      }),
    );
    await until('findings --json', /root filesystem of gluster3 is 9\d[^"]* bricks 1\.\d+ GiB/);
    const findings = await beta.sh('mortar findings');
    expect(findings).toContain('volume-full');
    expect(findings).not.toMatch(/store-full|glusterd-down|brick-on-root/);
    await expectUploads();
  });
});
