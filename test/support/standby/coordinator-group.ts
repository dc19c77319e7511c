// A group of real coordinators on the loopback, each with its etcd and nats-server. It does the work of systemd: it restarts a coordinator that
// exits, and runs the scripts of mortar-etcd and mortar-nats while they exist. The logs of a host are in its directory.
import { type ChildProcess, spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createClient } from '../../../coordinator/cli/client.ts';
import {
  type GroupProgram,
  groupPrograms,
  programFiles,
} from '../../../coordinator/standby/group-programs.ts';
import { freePort } from '../bus/nats-server-process.ts';
import {
  type Answer,
  type CoordinatorOptions,
  createCoordinatorProcess,
} from '../runtime/coordinator-process.ts';
import { findEtcd } from './etcd-process.ts';

export interface GroupOptions extends Pick<CoordinatorOptions, 'directory' | 'program' | 'settings'> {
  /** Default: 127.0.0.1. */
  readonly address?: string;
  /** Default: the etcd of this machine. */
  readonly etcd?: string;
  /** Variables for etcd. */
  readonly etcdEnvironment?: NodeJS.ProcessEnv;
}

export type GroupHost = Awaited<ReturnType<typeof createHost>>;

const superviseEveryMs = 250;
let nextPort = randomInt(25_000, 32_000);

/** Returns a host that is off. It starts as a single coordinator. */
export async function createHost(name: string, { address = '127.0.0.1', ...options }: GroupOptions) {
  const directory = join(options.directory, name);
  const stateDirectory = join(directory, 'state');
  const ports = { nats: 0, join: 0, http: 0, peer: 0, route: 0, etcd: 0, etcdClient: 0 };
  // Below the ports of outgoing connections, which could take one while its program is down.
  for (const key of Object.keys(ports) as (keyof typeof ports)[]) ports[key] = await freePort(nextPort++);
  const etcd = options.etcd ?? (await findEtcd());
  const coordinator = createCoordinatorProcess({
    ...{ directory, program: options.program, joinPort: ports.join, httpPort: ports.http },
    nats: { host: address, port: ports.nats },
    // Written at each start, so a test can change them.
    get settings() {
      return [
        ...(options.settings ?? []),
        ...['[group]', `name = "${name}"`, `port = ${ports.peer}`, `route_port = ${ports.route}`],
        ...[`etcd_port = ${ports.etcd}`, `etcd_client_port = ${ports.etcdClient}`],
        `etcd_binary = "${etcd}"`,
      ];
    },
    // Without a majority it is not ready.
    upPath: '/livez',
  });
  const programs = new Map<GroupProgram, ChildProcess>();
  let supervision: NodeJS.Timeout | undefined;
  let isStarting = false;

  function run(program: GroupProgram): void {
    const { script, pid } = programFiles(stateDirectory, program);
    if (programs.has(program) || !existsSync(script)) return;
    const log = openSync(join(directory, `${program}.log`), 'a');
    const env = { ...process.env, ...options.etcdEnvironment };
    const child = spawn('setpriv', ['--pdeathsig', 'KILL', 'sh', script], {
      env,
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    programs.set(program, child);
    child.once('exit', () => {
      rmSync(pid, { force: true });
      programs.delete(program);
    });
  }

  async function start(): Promise<void> {
    isStarting = true;
    await coordinator.start().finally(() => (isStarting = false));
  }

  function supervise(): void {
    groupPrograms.forEach(run);
    if (isStarting) return;
    const { exitCode, signalCode } = coordinator.process();
    // A failed start is in the log, and is repeated.
    if (exitCode !== null || signalCode !== null) start().catch(() => null);
  }

  return {
    ...coordinator,
    ...{ name, ports, stateDirectory, programs },
    isOn: (): boolean => supervision !== undefined,
    async powerOn(): Promise<void> {
      supervision = setInterval(supervise, superviseEveryMs);
      await start();
    },
    /** A single coordinator needs SIGTERM, or its nats-server stays. */
    async powerOff(): Promise<void> {
      clearInterval(supervision);
      supervision = undefined;
      const signal = programs.has('nats') ? 'SIGKILL' : 'SIGTERM';
      const killed = [...programs.values()].map((child) => child.kill('SIGKILL') && once(child, 'exit'));
      await Promise.all([coordinator.stop(signal), ...killed]);
    },
  };
}

/** Resolves with the one of `hosts` that leads, once all that are on agree. */
export function leaderOf(hosts: readonly GroupHost[]): Promise<GroupHost> {
  return hosts[0]!.until('a leader', async () => {
    const on = hosts.filter((host) => host.isOn());
    const named = await Promise.all(
      on.map(async (host) => (await host.get('/v1/health')).coordinators.leader),
    );
    return on.find(({ name }) => named.every((leader) => leader === name)) ?? null;
  });
}

/** Starts `count` hosts, called a, b, c and so on, and makes them one group. */
export async function startGroup({ count, ...options }: GroupOptions & { count: number }) {
  const hosts = await Array.fromAsync([...'abcdefg'.slice(0, count)], (name) => createHost(name, options));
  const stop = (): Promise<unknown> => Promise.all(hosts.map((host) => host.powerOff()));
  try {
    await Promise.all(hosts.map((host) => host.powerOn()));
    for (const host of hosts.slice(1)) await addHost(host, hosts[0]!);
  } catch (error) {
    await stop();
    throw error;
  }
  return { hosts, stop, leader: () => leaderOf(hosts) };
}

async function addHost(host: GroupHost, member: GroupHost): Promise<void> {
  const token = await member.until(
    'a token',
    async () => (await member.send('POST', '/v1/coordinator-tokens')).body.token,
  );
  await createClient(host.url).within(120_000).send('POST', '/v1/coordinators/join', { token });
  await host.until(`${host.name} to be a member`, async () =>
    (await host.get('/v1/coordinators')).items.some(
      ({ name, status }: Answer) => name === host.name && status === 'member',
    ),
  );
}
