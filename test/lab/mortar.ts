// Runs Mortar on a lab: the coordinator as a process of this machine, and both agent processes as systemd units on each server, from the
// same bundles and units as the packages. Tests, benchmarks and the demo use it.

import type { ChildProcess } from 'node:child_process';
import { readdir, readFile, realpath } from 'node:fs/promises';
import { isIPv6 } from 'node:net';
import { join } from 'node:path';
import { MortarError } from '../../shared/lib/errors.ts';
import { type Answer, type Api, createCoordinatorProcess } from '../support/runtime/coordinator-process.ts';
import { bundleAgent, bundledCoordinator } from './machinery/cluster/bundles.ts';
import { formPool, startGluster } from './machinery/cluster/gluster-pool.ts';
import { labDirectory } from './machinery/host/lab-record.ts';
import { createLab, type Lab, type LabOptions } from './machinery/lab.ts';
import { diskPath } from './machinery/servers/disks.ts';
import type { Server } from './machinery/servers/server.ts';
import { savesCpu } from './machinery/shortcuts.ts';

const root = new URL('../..', import.meta.url).pathname;
const natsPort = 4222;

/** The longest plan includes a heal whose first order had no effect, and which is repeated within a minute. */
export const planLimitMs = 300_000;

/** The command that runs writer.ts on a server. */
export const writerProgram = '/usr/lib/mortar/bin/node /usr/lib/mortar/test/writer.ts';

export interface MortarLab extends Api {
  readonly lab: Lab;
  /** The coordinator's unix socket for the command, which needs no token there. */
  readonly url: string;
  readonly natsUrl: string;
  /** Directory of the coordinator's state and log on this machine. */
  readonly directory: string;
  /** The slots offered by each server. */
  readonly slots: readonly string[];
  readonly coordinator: () => ChildProcess;
  startCoordinator(): Promise<void>;
  stopCoordinator(signal?: NodeJS.Signals): Promise<void>;
  stop(): Promise<void>;
}

export interface MortarLabOptions extends LabOptions {
  httpPort?: number;
  /** The coordinator's unix socket; by default in its own directory. */
  httpSocket?: string;
  /** Mount points of the disks on every server, in the order of the disks. Each disk is formatted, mounted and offered as a slot. */
  slots?: readonly string[];
  /** Mount points of the following disks, which stay blank and are declared as disks that may be formatted. */
  blankSlots?: readonly string[];
  /** The size of each disk of each server, if they differ; at least `diskSizeBytes`. */
  diskSizesBytes?: readonly (readonly number[])[];
  /** Additional lines for coordinator.toml. */
  coordinatorLines?: readonly string[];
  /** Additional lines for each server's agent.toml. */
  agentLines?: readonly string[];
  /** The zone of each server. */
  zones?: readonly string[];
  /** Number of servers, counted from the end, that only mount volumes. They have no glusterd, disks or slots. */
  clients?: number;
  /**
   * Leaves the other servers in the state after package installation: glusterd is not running, there is no pool, and the disks are blank.
   */
  isBare?: boolean;
}

/** Boots servers with glusterd in one pool, formats their disks and starts Mortar. Resolves when every server has reported recently. */
export async function startMortarLab(options: MortarLabOptions): Promise<MortarLab> {
  const slots = options.slots ?? ['/bricks/b1', '/bricks/b2'];
  const node = await realpath(join(root, 'node_modules/.bin/node'));
  const libraries = await Promise.all(
    ['node_modules/koffi', 'node_modules/@koromix'].map(async (path) => ({
      host: await realpath(join(root, path)),
      server: `/usr/lib/mortar/${path}`,
      readOnly: true,
    })),
  );
  const lab = createLab({
    disks: slots.length + (options.blankSlots?.length ?? 0),
    ...options,
    binds: [
      { host: node, server: '/usr/lib/mortar/bin/node', readOnly: true },
      {
        host: join(root, 'test/lab/machinery/clients/writer.ts'),
        server: '/usr/lib/mortar/test/writer.ts',
        readOnly: true,
      },
      ...libraries,
      ...(options.binds ?? []),
    ],
  });
  await lab.start();
  const mortar = mortarOn(lab, slots, options);
  try {
    const [bundles] = await Promise.all([
      bundleAgent(join(mortar.directory, 'bundle')),
      mortar.startCoordinator(),
      prepareServers(lab.servers.slice(0, lab.servers.length - (options.clients ?? 0)), options, slots),
      ...lab.servers.slice(lab.servers.length - (options.clients ?? 0)).map(removeGlusterd),
    ]);
    const { body } = await mortar.send('POST', '/v1/join-tokens', { uses: lab.servers.length });
    await Promise.all(
      lab.servers.map((server) => installAgent(server, mortar, { token: body.token, bundles }, options)),
    );
    await mortar.until('every server to be fresh', async () => {
      const { items } = await mortar.get('/v1/servers');
      return (
        items.length === lab.servers.length && items.every((server: { isFresh: boolean }) => server.isFresh)
      );
    });
    return mortar;
  } catch (error) {
    await mortar.stop();
    throw error;
  }
}

/** Resolves when the coordinator knows the space of a volume that was created by hand, and that all its bricks are up. */
export async function untilReported(mortar: MortarLab, volume: string, bricks: number): Promise<void> {
  await mortar.until(`${volume} to be reported`, async () => {
    const { items } = await mortar.get('/v1/volumes');
    const found = items.find(({ name }: { name: string }) => name === volume);
    return found?.space != null && found.bricksUp.up === bricks;
  });
}

/** Creates a plan and approves it. Resolves with the plan once it is done; the error of another end has its steps. */
export async function carryOut(
  mortar: MortarLab,
  path: string,
  wanted: object,
  limitMs = planLimitMs,
): Promise<Answer> {
  const id = await startPlan(mortar, path, wanted);
  let seen: Answer = null;
  const hasEnded = async () => {
    seen = await mortar.get(`/v1/plans/${id}`);
    return ['done', 'failed', 'cancelled'].includes(seen.status);
  };
  const cause = await mortar.until(`${id} to end`, hasEnded, limitMs).catch((error: unknown) => error);
  if (seen?.status === 'done') return seen;
  const steps = JSON.stringify(seen?.steps);
  throw new MortarError('conflict', `${id} is ${seen?.status}: ${seen?.message}: ${steps}`, { cause });
}

/** Proposes and approves a plan, and returns its id. */
export function startPlan(mortar: MortarLab, path: string, wanted: object): Promise<string> {
  // A recent change on a server may close a gate for a moment.
  return mortar.until(`${JSON.stringify(wanted)} to be approved`, async () => {
    const { body } = await mortar.send('POST', path, { ...wanted, propose: true });
    const proposed = body.proposed ?? null;
    if (proposed === null) throw new MortarError('conflict', JSON.stringify(body));
    const approval = await mortar.send('POST', `/v1/plans/${proposed.id}/approve`, { hash: proposed.hash });
    if (approval.status !== 200) throw new MortarError('conflict', JSON.stringify(approval.body));
    return proposed.id as string;
  });
}

async function prepareServers(
  servers: readonly Server[],
  { diskSizesBytes = [], isBare = false }: MortarLabOptions,
  slots: readonly string[],
): Promise<void> {
  if (isBare) return;
  await Promise.all(
    servers.map(async (server) => {
      for (const [index, mountPoint] of slots.entries()) {
        const sizeBytes = diskSizesBytes[server.index - 1]?.[index];
        if (sizeBytes !== undefined) server.growDisk(index + 1, sizeBytes);
        await server.formatDisk(index + 1, mountPoint);
      }
    }),
  );
  await startGluster(servers);
  await formPool(servers);
}

/** Leaves the state of a machine on which only Debian's glusterfs-client is installed. */
async function removeGlusterd(server: Server): Promise<void> {
  await server.sh('rm -rf /usr/sbin/glusterd /usr/lib/systemd/system/glusterd.service /var/lib/glusterd');
}

async function installAgent(
  server: Server,
  mortar: MortarLab,
  { token, bundles }: { token: string; bundles: string },
  { zones, blankSlots = [], diskSizeBytes = 1024 ** 3, agentLines = [], clients = 0 }: MortarLabOptions,
): Promise<void> {
  const zone = zones?.[server.index - 1];
  const isClient = server.index > mortar.lab.servers.length - clients;
  const config = [
    `name = "${server.name}"`,
    ...(zone === undefined ? [] : [`zone = "${zone}"`]),
    ...(isClient ? [] : mortar.slots).flatMap((path) => ['[[slots]]', `path = "${path}"`]),
    ...(isClient ? [] : blankSlots).flatMap((path, index) => [
      '[[slots]]',
      `path = "${path}"`,
      `disk = { device = "${diskPath(mortar.slots.length + index + 1)}", size_bytes = ${diskSizeBytes} }`,
    ]),
    ...agentLines,
  ];
  await server.writeFile('/etc/mortar/agent.toml', `${config.join('\n')}\n`);
  for (const file of ['agent.mjs', 'privileged.mjs', 'reader.mjs']) {
    await server.writeFile(`/usr/lib/mortar/${file}`, await readFile(join(bundles, file)));
  }
  for (const file of await readdir(join(root, 'agent/s3')))
    await server.writeFile(`/usr/lib/mortar/${file}`, await readFile(join(root, 'agent/s3', file)));
  for (const unit of [
    'mortar-privileged.service',
    'mortar-agent.service',
    'mortar-s3.service',
    'mortar-retired.service',
    'glusterd.service.d/mortar.conf',
  ]) {
    const text = await readFile(join(root, 'packaging/systemd', unit), 'utf8');
    await server.writeFile(`/etc/systemd/system/${unit}`, savesCpu() ? withFastNode(text) : text);
  }
  const directories = await readFile(join(root, 'packaging/debian/mortar/mortar-agent.tmpfiles'));
  await server.writeFile('/usr/lib/tmpfiles.d/mortar-agent.conf', directories);
  await server.sh(
    `systemd-tmpfiles --create mortar-agent.conf &&
     /usr/lib/mortar/bin/node /usr/lib/mortar/agent.mjs join ${token} &&
     systemctl enable --quiet --no-reload --now mortar-privileged mortar-agent`,
  );
}

/** The packaged options of Node save memory. These need a third less CPU time in a short, busy lab, and their low limit reveals waste. */
function withFastNode(unit: string): string {
  const options = '--max-old-space-size=64 --no-turbofan --no-maglev --single-threaded';
  return unit
    .replace(/(?<=\/bin\/node)( --\S+)+/, ` ${options}`)
    .replace(/^Environment=MALLOC_MMAP.*\n/m, '');
}

function mortarOn(
  lab: Lab,
  slots: readonly string[],
  { httpPort = 0, httpSocket, coordinatorLines = [] }: MortarLabOptions,
): MortarLab {
  const directory = join(labDirectory(lab.name), 'coordinator');
  const coordinator = createCoordinatorProcess({
    program: bundledCoordinator(),
    directory,
    nats: { host: lab.hostAddress, port: natsPort },
    // Each lab has its own subnet, whose number gives a unique port.
    httpPort: httpPort === 0 ? 17_000 + lab.subnet : httpPort,
    ...(httpSocket === undefined ? {} : { socket: httpSocket }),
    environment: lab.environment,
    settings: coordinatorLines,
  });
  return {
    ...coordinator,
    lab,
    natsUrl: `nats://${isIPv6(lab.hostAddress) ? `[${lab.hostAddress}]` : lab.hostAddress}:${natsPort}`,
    directory,
    slots,
    coordinator: coordinator.process,
    startCoordinator: coordinator.start,
    stopCoordinator: coordinator.stop,
    async stop() {
      await coordinator.stop();
      await lab.stop();
    },
  };
}
