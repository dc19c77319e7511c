// A server as a large one is in use: 24 bricks in a cluster of 30 servers, with mesh, brick walks, configuration and mounts. Three
// servers are real. The others only exist on the bus and as further addresses of the first one, so that each can be probed.

import type { ServerName } from '../../../shared/model/names.ts';
import { encodeMessage } from '../../../shared/protocol/messages.ts';
import { subjects } from '../../../shared/protocol/subjects.ts';
import { connectNatsBus } from '../../../shared/runtime/nats-bus.ts';
import { joinFleet } from '../../fleet/join-fleet.ts';
import { makeVolume } from '../../lab/machinery/cluster/volume.ts';
import { diskPath } from '../../lab/machinery/servers/disks.ts';
import type { Server } from '../../lab/machinery/servers/server.ts';
import { type MortarLab, startMortarLab } from '../../lab/mortar.ts';
import { whenConnected } from '../../support/bus/when-connected.ts';
import { sampleReport } from '../../support/reports/sample-report.ts';
import { quiet } from '../scale/quiet.ts';

const bricks = 24;
const servers = 30;
const realServers = 3;
/** Files for the walks: a few hundred on each brick. */
const directories = 30;
const filesInEach = 100;
/** The addresses of the other servers end with this number and the next ones. */
const firstOther = 101;

/** Starts the lab. The second server is the one to measure. */
export async function startFullServer(
  say: (line: string) => void,
): Promise<{ mortar: MortarLab; server: Server }> {
  const mortar = await startMortarLab({
    ...{ name: 'bench-footprint', say, servers: realServers, slots: ['/bricks/b1'] },
    ...{ disks: bricks, diskSizeBytes: 320 * 1024 ** 2 },
  });
  const server = mortar.lab.server(2);
  try {
    await makeVolume(mortar.lab.servers, { name: 'vol1', shape: 'replica 3', slot: '/bricks/b1' });
    await fillWithBricks(server);
    const others = await addOthers(mortar);
    await declare(mortar, others);
    await mortar.until('the mount', async () => {
      const { code } = await server.run(['mountpoint', '-q', '/mnt/films']);
      return code === 0;
    });
    await server.sh(`for d in $(seq ${directories}); do
      mkdir /mnt/films/$d; seq -f "/mnt/films/$d/%g" ${filesInEach} | xargs touch; done`);
  } catch (error) {
    await mortar.stop();
    throw error;
  }
  return { mortar, server };
}

/** Formats the other disks of `server`, offers them as slots and creates a volume on all of them. */
async function fillWithBricks(server: Server): Promise<void> {
  const paths = Array.from({ length: bricks - 1 }, (_, index) => `/bricks/b${index + 2}`);
  const disks = paths.map((path, index) => `${diskPath(index + 2)} ${path}`).join('\n');
  await server.sh(
    `echo '${disks}' | while read -r disk path; do mkfs.xfs -q -i size=512 "$disk"; mkdir -p "$path"; mount "$disk" "$path"; done`,
  );
  // The next walk of a brick starts at once, as if its files never ended.
  const more = [
    ...paths.map((path) => `[[slots]]\npath = "${path}"\n`),
    '[brick_walk]\nrest_seconds = 1\n',
  ].join('');
  await server.writeFile(
    '/etc/mortar/agent.toml',
    `${await server.readFile('/etc/mortar/agent.toml')}\n${more}`,
  );
  const places = paths.map((path) => `${server.name}:${path}/films`).join(' ');
  await server.sh(
    `gluster --mode=script volume create films ${places}; gluster --mode=script volume start films`,
  );
}

/** Fills the heal index of each brick of the large volume, which has no self-heal daemon to empty it. */
export async function markForHeal(server: Server, marks: number): Promise<void> {
  const script = `import os, sys, uuid
for index in sys.argv[1:]:
    os.chdir(index)
    open("xattrop-0", "w").close()
    for _ in range(${marks}): os.link("xattrop-0", str(uuid.uuid4()))`;
  await server.sh(`python3 -c '${script}' /bricks/*/films/.glusterfs/indices/xattrop`, {
    timeoutMs: 300_000,
  });
}

interface Other {
  readonly name: string;
  readonly address: string;
}

/** Lets the other servers join and report once, so that they are in the roster of the mesh. */
async function addOthers(mortar: MortarLab): Promise<Other[]> {
  const first = mortar.lab.server(1);
  const network = first.address.replace(/\d+$/, '');
  const others = Array.from({ length: servers - realServers }, (_, index) => ({
    name: `gluster${realServers + 1 + index}`,
    address: `${network}${firstOther + index}`,
  }));
  await first.sh(
    `device=$(ip -o addr show to ${first.address} | cut -d' ' -f2)
     for address in ${others.map(({ address }) => address).join(' ')}; do ip addr add $address/24 dev $device; done`,
  );
  const { accesses } = await joinFleet(
    mortar,
    others.map(({ name }) => name),
  );
  for (const [name, access] of accesses) {
    const bus = await connectNatsBus({ access, name: `mortar-agent ${name}`, log: quiet });
    await whenConnected(bus);
    const report = sampleReport(name, { sentAt: Date.now() });
    bus.publish(subjects.report(name as ServerName), encodeMessage('report', report));
    await bus.flush();
    await bus.close();
  }
  return others;
}

/** Declares names, firewall and a mount for the whole cluster. */
async function declare(mortar: MortarLab, others: readonly Other[]): Promise<void> {
  const machines = [...mortar.lab.servers.map(({ name, address }) => ({ name, address })), ...others];
  const cluster = {
    servers: machines,
    firewall: { allow: [mortar.lab.hostAddress] },
    mounts: [{ volume: 'films', on: [mortar.lab.server(2).name], at: '/mnt/films' }],
  };
  const { status, body } = await mortar.send('PUT', '/v1/cluster/declared', { cluster, remove: [] });
  if (status !== 200) throw new Error(`the cluster was not declared: ${JSON.stringify(body)}`);
}
