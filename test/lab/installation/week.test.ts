// An operator's week on hosts with the packages: 17 everyday tasks with only `mortar` and ordinary clients. The shell is for installations
// and settings, to cause faults and to check results; `gluster` is never called. Each task builds on the earlier ones.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { writeAptIndex } from '../../../packaging/packages/apt-index.ts';
import { buildPrograms, buildRuntime } from '../../../packaging/packages/build-packages.ts';
import type { Answer } from '../../support/runtime/coordinator-process.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { createLab, type Lab } from '../machinery/lab.ts';
import { agentInstallation, installByHand } from '../machinery/operator/install-by-hand.ts';
import { plantSecrets } from '../machinery/operator/plant-secrets.ts';
import { printedMount } from '../machinery/operator/printed-mount.ts';
import { hostTables } from '../machinery/operator/terminal.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import { unmount } from '../machinery/servers/unmount.ts';
import { planLimitMs } from '../mortar.ts';

const distribution = 'trixie';
const [newServer, client] = [4, 5];

describeLab('a week without gluster commands', () => {
  let dist: string;
  let lab: Lab;
  beforeAll(async () => {
    dist = mkdtempSync(join(tmpdir(), 'mortar-week-'));
    await buildPrograms(dist, { compression: 'none' });
    await buildRuntime(dist, { compression: 'none' });
    await writeAptIndex(dist);
    const s3 = await provideOptional(distribution, ['python3-swift', 's3cmd']);
    lab = createLab({
      ...{ name: 'week', distribution, servers: 5, disks: 3, diskSizeBytes: 400 * 1024 ** 2 },
      layout: { hosts: 'addresses' },
      binds: [{ host: dist, server: '/opt/dist', readOnly: true }, s3],
    });
    await lab.start();
    for (const host of lab.servers) {
      if (host.index !== client) await host.formatDisk(1, '/bricks/b1');
      if ([1, client].includes(host.index)) await installOptional(host);
      await host.sh('rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*');
    }
  });
  afterAll(async () => {
    await lab?.stop();
    rmSync(dist, { recursive: true, force: true });
  });
  beforeEach(({ task, skip }) => {
    skip(
      task.suite!.tasks.some(({ result }) => result?.state === 'fail'),
      'an earlier task has failed',
    );
  });

  const on = (host: number, script: string): Promise<string> =>
    lab.server(host).sh(script, { timeoutMs: planLimitMs });
  const mortar = (line: string): Promise<string> => on(1, `mortar ${line}`);
  /** For commands that may fail: the output ends with the exit code. */
  const attempt = (line: string): Promise<string> => mortar(`${line} 2>&1 && echo exit 0 || echo exit $?`);
  const ask = async (line: string): Promise<Answer> => JSON.parse(await mortar(`${line} --json`));
  const soon = <T>(look: () => Promise<T>) => expect.poll(look, { timeout: planLimitMs, interval: 5_000 });
  const healthy = (): Promise<void> => soon(() => attempt('health')).toMatch(/^OK /);
  const declare = (tables: string): Promise<string> =>
    mortar(`export >cluster.toml; echo '${tables}' >>cluster.toml; mortar apply -f cluster.toml --wait`);
  const write = (directory: string, mebibytes: number): Promise<string> =>
    on(
      client,
      `mkdir -p ${directory}; cd ${directory}; head -c ${mebibytes}M /dev/urandom | split -b 4M; sync *; md5sum * >sums`,
    );
  const verify = (directory: string): Promise<unknown> =>
    expectIntact(() => on(client, `cd ${directory}; md5sum -c sums`));

  async function addHost(host: number, kind: 'servers' | 'clients', tables = ''): Promise<void> {
    await mortar('export >cluster.toml');
    await on(host, kind === 'servers' ? agentInstallation : agentInstallation.replace(/systemctl .*/, ''));
    const { token } = await ask('join-token create');
    await on(host, `mortar-agent join ${token} ${kind === 'servers' ? '--slot /bricks/b1' : ''}`);
    await on(1, `echo '${hostTables(kind, [lab.server(host)])}${tables}' >>cluster.toml`);
    await mortar('apply -f cluster.toml --wait');
  }

  test('install', async () => {
    expect(await installByHand(lab.servers.slice(0, 3))).toMatch(/\/mnt\/films\nOK /);
  });

  test('mount on a client', async () => {
    const mount = '[[mounts]]\nvolume = "films"\non = ["gluster5"]\nat = "/mnt/films"';
    await addHost(client, 'clients', mount);
    // The mount can be there before systemd has heard that the agent is ready.
    await on(client, 'timeout 60 sh -c "until systemctl is-active -q mortar-agent; do sleep 1; done"');
    await on(client, 'mountpoint /mnt/films; mortar-agent doctor');
  });

  test('fill a volume in mode auto', async () => {
    const settings = [
      'mode=auto',
      'level.freePercent=60',
      'target.freePercent=65',
      'holdSeconds=0',
      'limits.maxBricks=6',
    ];
    await mortar(`policy films --set ${settings.join(' --set ')}`);
    await write('/mnt/films/raw', 120);
    await soon(() => attempt('health')).toMatch(/no-room-to-grow films.*mortar disk add/s);
  });

  test('add disks', async () => {
    expect(await mortar('disks gluster2')).toMatch(/\/dev\/vdc .*blank/);
    await mortar('disk add gluster1:/dev/vdc gluster2:/dev/vdc gluster3:/dev/vdc --yes --wait');
    await soon(async () => (await ask('plans')).items).toContainEqual(
      expect.objectContaining({ goal: 'grow', status: 'done' }),
    );
    await mortar('policy films --set level.freePercent=15');
    await verify('/mnt/films/raw');
  });

  test('add a server', async () => {
    await addHost(newServer, 'servers');
    await soon(async () => (await ask('servers gluster4')).peers).toEqual({ total: 3, connected: 3 });
  });

  let curlHealth: () => Promise<string>;
  test('read the health with curl', async () => {
    const { address } = lab.server(1);
    await on(
      1,
      `printf '[http]\\nhost = "${address}"\\n' >>/etc/mortar/coordinator.toml; systemctl restart mortar-coordinator`,
    );
    const certificate = await lab.server(1).readFile('/var/lib/mortar-coordinator/tls/certificate.pem');
    await lab.server(client).writeFile('/opt/mortar.pem', certificate);
    const curl = `curl -sS -o /dev/null -w '%{http_code}' --oauth2-bearer ${(await ask('token create monitor')).text}`;
    curlHealth = () =>
      on(client, `${curl} --cacert /opt/mortar.pem https://${address}:7480/v1/health?failOn=critical`);
    await healthy();
    expect([await curlHealth(), await on(1, `${curl} http://127.0.0.1:7480/metrics`)]).toEqual([
      '200',
      '200',
    ]);
  });

  test('check it as Nagios does', async () => {
    await soon(() => attempt('health --nagios')).toMatch(/^MORTAR OK - .* \| .*bricks_up=6;.*\nexit 0/);
  });

  test('replace a dead disk', async () => {
    await on(2, 'xfs_io -x -c shutdown /bricks/b1');
    await soon(() => attempt('health --nagios')).toMatch(/^MORTAR CRITICAL .*disk-failed.*exit 2/s);
    expect(await curlHealth()).toBe('503');
    const repair = 'repair disk-failed gluster2:/bricks/b1 --device /dev/vdd';
    await soon(() => attempt(`${repair} --dry-run`)).toContain('exit 0');
    await mortar(`plan approve ${(await ask(repair)).proposed.id} --wait`);
    await healthy();
    await expectIntact(() => on(2, 'cd /bricks/b1/films*/raw; md5sum -c sums'));
  });

  test('restart a server in maintenance', async () => {
    await on(1, 'systemd-run -q -p StandardOutput=file:/opt/maintenance mortar maintenance gluster3');
    await soon(() => on(1, 'cat /opt/maintenance')).toContain('gluster3 can go offline now');
    await lab.server(3).reboot();
    // Needed only if the restart took less than ten seconds.
    await attempt('maintenance --done');
    await soon(() => on(1, 'cat /opt/maintenance')).toContain('is complete');
    await verify('/mnt/films/raw');
  });

  test('share a directory', async () => {
    await declare('[[volumes]]\nname = "office"\ntype = "distribute"\nsubvolumes = 1\nallow = []');
    const answer = await mortar(
      `share create photos --volume office --size 32MiB --allow ${lab.server(client).address}`,
    );
    await on(client, `${printedMount(answer, 'glusterfs').command}; mountpoint /mnt/photos`);
    await write('/mnt/photos', 4);
    await verify('/mnt/photos');
  });

  test('store an object with s3cmd', async () => {
    await declare('[s3]\ngateway = "gluster1"');
    await mortar(
      `share create backups --volume office --size 64MiB --allow ${lab.server(client).address} --s3`,
    );
    const printed = await mortar('share key create backups --name laptop');
    const [, certificate, setup] = printed.split(/^(?:On a client,|To use it with) .*\n\n/m);
    const s3cmd = 's3cmd -c ~/backups-laptop.s3cfg';
    const file = '/mnt/films/raw/xaa';
    await on(
      client,
      `${certificate}${setup}${s3cmd} mb s3://daily; ${s3cmd} put ${file} s3://daily; ${s3cmd} get s3://daily/xaa ~/copy`,
    );
    await expectIntact(() => on(client, `cmp ${file} ~/copy`));
  });

  test('set an option', async () => {
    expect(await attempt('volume set films performance.cache-sise=64MB')).toMatch(
      /performance\.cache-size.*exit [12]/s,
    );
    await mortar('volume set films performance.cache-size=64MB');
    expect(await mortar('export')).toMatch(/performance\.cache-size.*64MB/);
    await on(3, 'grep -x performance.cache-size=64MB /var/lib/glusterd/vols/films/info');
  });

  test('see why it is slow', async () => {
    const load = 'while sleep 1; do dd if=/dev/zero of=/mnt/films/load bs=256k count=1 conv=fsync; done';
    await on(client, `systemd-run -q --unit=load sh -c '${load}'`);
    await soon(() => ask('iostat films')).toSatisfy(
      ({ disks, processes }: Answer) =>
        disks.some((disk: Answer) => disk.writeBytesPerSecond > 50_000 && disk.latencyMs !== null) &&
        ['brick', 'mount'].every((kind) =>
          processes.some((each: Answer) => each.kind === kind && each.memoryBytes > 0),
        ),
    );
    await on(client, 'systemctl stop load');
  });

  // Containers have no device mapper. disks/snapshots.test.ts reads a deleted file from a snapshot, on a virtual machine.
  test('learn that only snapshots on thin volumes bring a deleted file back', async () => {
    expect(await attempt('snapshots films')).toMatch(/thin/);
    expect(await attempt('snapshot create films')).toMatch(/thin.*exit 2/s);
  });

  test('delete a volume', async () => {
    await mortar(`volume create old --type "replica 3" --allow ${lab.server(client).address}`);
    const { mountCommand } = await ask('volumes old');
    const mount = () => on(client, `${mountCommand}; mountpoint /mnt/old`);
    const remove = 'volume delete old --confirm old';
    async function leave(): Promise<void> {
      await on(client, unmount('/mnt/old'));
      await soon(() => attempt(`${remove} --dry-run`)).toContain('exit 0');
    }
    await mount();
    await write('/mnt/old', 4);
    expect(await attempt(remove)).toMatch(/in use.*exit 2/s);
    await leave();
    expect(await mortar('volume stop old --yes; mortar export')).toContain('stopped = true');
    await mortar('volume start old');
    await mount();
    await verify('/mnt/old');
    await leave();

    const { items } = await ask('bricks --volume old');
    expect(items).toHaveLength(3);
    const onBricks = (script: string): Promise<unknown> =>
      Promise.all(
        items.map(({ server, path }: Answer) => on(Number(server.at(-1)), script.replace('BRICK', path))),
      );
    await mortar(remove);
    expect(await mortar('export')).not.toContain('"old"');
    await expectIntact(() => onBricks('cd BRICK; md5sum -c sums'));
    await mortar('volume purge old --confirm old');
    await onBricks('test ! -e BRICK');
    await verify('/mnt/films/raw');
  });

  test('see what takes the space', async () => {
    // By default, the next scan may be an hour away.
    const hurry = "printf '[brick_walk]\\nrest_seconds = 30\\n' >>/etc/mortar/agent.toml";
    for (const host of [1, 2, 3])
      await on(host, `${hurry}; systemctl restart mortar-privileged mortar-agent`);
    await soon(() => mortar('usage films')).toMatch(/^\/?raw +(at least )?120(\.0)? MiB/m);
  });

  test('report a bug without giving away a secret', async () => {
    const { secrets, moveBus } = await plantSecrets(lab.server(1), 'backups');
    async function expectBundle(name: string, contents: Record<string, string>): Promise<string> {
      const answer = await mortar(`support-bundle /opt/${name}.tgz --context own`);
      await on(1, `mkdir /opt/${name}; tar -xf /opt/${name}.tgz -C /opt/${name} --strip-components=1`);
      for (const [file, text] of Object.entries(contents))
        await on(1, `grep -qF '${text}' /opt/${name}/${file}`);
      for (const [kind, secret] of secrets)
        expect(await on(1, `grep -rF -e '${secret.slice(-20)}' /opt/${name} || [ $? = 1 ]`), kind).toBe('');
      return answer;
    }
    const ofHost = {
      'host/mortar-coordinator.log': '"level"',
      'host/gluster-volumes.txt': 'Volume Name: films',
      'host/glusterfs/*.log': 'option password (secret)',
    };
    expect(await expectBundle('up', { ...ofHost, 'cluster/plans.json': 'grow' })).not.toContain('Missing');
    await moveBus();
    const down = { 'bundle.json': 'cannot connect', 'host/coordinator-config.json': 'nats://(secret)@' };
    await expectBundle('down', { ...ofHost, ...down, 'host/agent-config.json': 'nats://(secret)@' });
    expect(await attempt('health --nagios --context own')).toMatch(
      /^MORTAR CRITICAL - cannot connect.*\nexit 2/,
    );
  });
});
