// Sets a site up as its owner would: a pool and volumes by hand, then Mortar from the packages, in mode `auto` and with one spare slot.
import { setTimeout as sleep } from 'node:timers/promises';
import { formPool, startGluster } from '../cluster/gluster-pool.ts';
import { makeVolume } from '../cluster/volume.ts';
import { createLab, type Lab } from '../lab.ts';
import { hasBricksOnRoot } from '../layout.ts';
import { installOptional, provideOptional } from '../servers/optional-packages.ts';
import type { Server } from '../servers/server.ts';
import { unmount } from '../servers/unmount.ts';
import { waitFor } from '../wait.ts';
import { clientBind } from './clients.ts';
import { installClock } from './clock.ts';
import type { Cluster } from './cluster.ts';
import type { Site } from './site.ts';
import { closeVolumes } from './stranger.ts';

const mebibyte = 1024 ** 2;
const limitMs = 240_000;

/** Only times and thresholds differ from the defaults, because these disks fill within minutes. */
const policy = {
  ...{ mode: 'auto', 'limits.maxBricks': 60, 'limits.maxGrowthsPerDay': 100 },
  ...{ 'level.freePercent': 40, 'target.freePercent': 50, holdSeconds: 10, cooldownSeconds: 30 },
  ...{ 'balance.intervalSeconds': 60, 'scrub.bytesPerSecond': 'none' },
};

/** Three servers, two clients and a stranger. All have a small root, which can fill up and lose unsynced data. */
export async function createSiteLab(
  name: string,
  site: Site,
  packages: string,
  say: (line: string) => void,
): Promise<Lab> {
  const { distribution, layout, coordinators } = site;
  const etcd = coordinators > 1 ? [await provideOptional(distribution, ['etcd-server'])] : [];
  return createLab({
    ...{ name, distribution, say, layout: { ...layout, bricks: 'root' }, servers: 6 },
    ...{ disks: 16, diskSizeBytes: 320 * mebibyte, rootSizeBytes: 2048 * mebibyte },
    binds: [...etcd, clientBind, { host: packages, server: '/packages', readOnly: true }],
  });
}

export async function installSite(lab: Lab, site: Site, webhook: string): Promise<Cluster> {
  const [servers, clients] = [lab.servers.slice(0, 3), lab.servers.slice(3, 5)];
  const [first, desk] = [lab.server(1), lab.server(4)];
  await Promise.all([
    makeVolumes(servers, site),
    ...clients.map((client) =>
      client.sh(
        'systemctl stop lab-watch-disks; dpkg --install /packages/mortar-runtime_* /packages/mortar-cli_*',
        { timeoutMs: limitMs },
      ),
    ),
  ]);
  await Promise.all(servers.map((server) => installPackages(server, site)));
  await first.sh(`printf '[http]\\nhost = "${first.address}"\\n[notify.webhooks.judge]\\nurl = "${webhook}"\\n' >>/etc/mortar/coordinator.toml
    systemctl restart mortar-coordinator`);
  const join = (await first.sh('mortar join-token create --uses 3')).trim();
  const spare = site.volumes.length + 1;
  await Promise.all(servers.map((server) => server.formatDisk(spare, `/bricks/b${spare}`)));
  const slots = Array.from({ length: spare }, (_, at) => `--slot /bricks/b${at + 1}`).join(' ');
  const soon = `printf '[brick_walk]\\nlook_again_seconds = 20\\n' >>/etc/mortar/agent.toml; systemctl restart mortar-privileged`;
  await Promise.all(servers.map((server) => server.sh(`${join} ${slots}; ${soon}`)));
  for (const standby of servers.slice(1, site.coordinators))
    await standby.sh(await first.sh('mortar coordinator token'), { timeoutMs: limitMs });
  const settings = Object.entries(policy).map(([key, value]) => `--set ${key}=${value}`);
  await patiently(first, `mortar policy ${settings.join(' ')}`);
  const token = await patiently(first, 'mortar token create operator --role admin');
  await desk.writeFile('/etc/mortar-token', token.replace(/^(?!export ).*$/gm, ''));
  const mortar: Cluster['mortar'] = (words, timeoutMs = 60_000) =>
    desk
      .run(['sh', '-c', '. /etc/mortar-token; exec mortar "$@"', 'sh', ...words], { timeoutMs })
      .catch((error) => ({ code: -1, stdout: '', stderr: `${error}` }));
  const cluster = { site, servers, clients, stranger: lab.server(6), mortar };
  await closeVolumes(cluster);
  await Promise.all(servers.map((server) => server.sh('sync --file-system /')));
  return cluster;
}

async function makeVolumes(servers: readonly Server[], { volumes, layout }: Site): Promise<void> {
  await startGluster(servers);
  await formPool(servers);
  for (const [at, { name, shape, isSharded }] of volumes.entries()) {
    const slot = `/bricks/b${at + 1}`;
    await Promise.all(servers.map((server) => server.formatDisk(at + 1, slot)));
    const placed = servers.map((server) => ({
      ...server,
      hasBricksOnRoot: at === 0 && hasBricksOnRoot(layout, server.index),
    }));
    const { mountPoint } = await makeVolume(placed, { name, shape, slot });
    const sharding = isSharded ? 'features.shard on features.shard-block-size 4MB' : '';
    // With the default of 42 seconds, clients would only wait through most faults.
    await placed[0]?.sh(
      `${unmount(mountPoint)}; gluster --mode=script volume set ${name} network.ping-timeout 20 ${sharding}`,
    );
  }
}

async function installPackages(server: Server, { coordinators }: Site): Promise<void> {
  await installClock(server);
  if (coordinators > 1) {
    await installOptional(server);
    await server.sh('systemctl disable --quiet etcd');
  }
  const names = ['runtime', 'agent', ...(server.index <= coordinators ? ['cli', 'coordinator'] : [])];
  await server.sh(`dpkg --install ${names.map((name) => `/packages/mortar-${name}_*`).join(' ')}`, {
    timeoutMs: limitMs,
  });
}

/** A group that has just formed may still elect its leader. */
async function patiently(server: Server, script: string): Promise<string> {
  await waitFor(
    'a leader',
    limitMs,
    async () => (await server.run(['mortar', 'policy'])).code === 0 || sleep(1_000, false),
  );
  return await server.sh(script);
}
