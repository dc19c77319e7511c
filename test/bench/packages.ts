// What an installed Mortar costs a server beside what it looks after and what else watches servers: size on disk, time to be ready,
// memory, and how exposed each service is.
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { buildPrograms, buildRuntime } from '../../packaging/packages/build-packages.ts';
import { createLab } from '../lab/machinery/lab.ts';
import type { Server } from '../lab/machinery/servers/server.ts';
import { waitFor } from '../lab/machinery/wait.ts';
import type { Bench, BenchRow, Samples } from './bench.ts';
import { costOf } from './footprint.ts';

const fullStarts = 5;
const shortStarts = 2;
/** Only ends a wait that hangs. */
const joinLimitMs = 60_000;
const mostJoinSeconds = 5;

/** The services, and which packages each of them needs beyond Debian's own. */
const services = {
  'mortar-agent': ['mortar-agent', 'mortar-runtime'],
  'mortar-privileged': ['mortar-agent', 'mortar-runtime'],
  'mortar-coordinator': ['mortar-coordinator', 'mortar-cli', 'mortar-runtime', 'nats-server'],
};
const neighbours = {
  glusterd: ['glusterfs-server', 'glusterfs-common', 'glusterfs-client'],
  'prometheus-node-exporter': ['prometheus-node-exporter'],
};

export const packages: Bench = {
  name: 'packages',
  question: 'What does an installed Mortar cost beside glusterd and prometheus-node-exporter?',
  async run(say, isShort) {
    const directory = await mkdtemp(join(tmpdir(), 'mortar-bench-packages-'));
    const binds = [{ host: directory, server: '/packages', readOnly: true }];
    const lab = createLab({ name: 'bench-packages', servers: 1, disks: 0, binds, say });
    try {
      say('  building the packages');
      const options = isShort ? ({ compression: 'none' } as const) : {};
      const built = [
        ...(await buildPrograms(directory, options)),
        ...(await buildRuntime(directory, options)),
      ];
      await lab.start();
      const joining = await installAndJoin(lab.server(1), isShort ? 'uncompressed packages' : 'packages');
      const installed = await measure(lab.server(1), isShort ? shortStarts : fullStarts, say);
      return [joining, ...(isShort ? [] : await sizes(built)), ...installed];
    } finally {
      await lab.stop();
      await rm(directory, { recursive: true, force: true });
    }
  },
};

/** How long a person waits who has pasted the line: until `mortar servers` has the first report. */
async function installAndJoin(server: Server, what: string): Promise<BenchRow> {
  const installing = await secondsOf(() => server.sh('dpkg --install /packages/*.deb'));
  await server.sh(`systemctl start ${Object.keys(neighbours).join(' ')}`);
  const line = (await server.sh('mortar join-token create')).trim();
  const joining = await secondsOf(async () => {
    await server.sh(line);
    await waitFor('the server to be online', joinLimitMs, async () =>
      (await server.run(['mortar', 'servers', '--json'])).stdout.includes('"isFresh": true'),
    );
  });
  return {
    what: 'from joining to the first report',
    samples: { unit: 's', values: [joining] },
    besides: { what: `installing the ${what}`, samples: { unit: 's', values: [installing] } },
    goal: { sentence: `at most ${mostJoinSeconds} s`, isMet: joining <= mostJoinSeconds },
  };
}

async function secondsOf(act: () => Promise<unknown>): Promise<number> {
  const beganAt = performance.now();
  await act();
  return (performance.now() - beganAt) / 1000;
}

/** What is downloaded for each package, beside the runtime that all of them share. */
async function sizes(paths: readonly string[]): Promise<BenchRow[]> {
  const mebibytes = async (path: string): Promise<Samples> => ({
    unit: 'MiB',
    values: [(await stat(path)).size / 1024 ** 2],
  });
  const runtime = paths.at(-1) ?? '';
  return Promise.all(
    paths.slice(0, -1).map(async (path) => ({
      group: 'download',
      what: basename(path).split('_')[0] ?? path,
      samples: await mebibytes(path),
      besides: { what: 'mortar-runtime', samples: await mebibytes(runtime) },
      goal: null,
    })),
  );
}

async function measure(server: Server, starts: number, say: (line: string) => void): Promise<BenchRow[]> {
  const figures = new Map<string, Record<string, Samples>>();
  for (const [unit, needed] of Object.entries({ ...services, ...neighbours })) {
    say(`  ${unit}`);
    figures.set(unit, {
      'installed size': { unit: 'MiB', values: [await installedMebibytes(server, needed)] },
      'start until ready': { unit: 's', values: await startSeconds(server, unit, starts) },
      'memory after the start': { unit: 'MiB PSS', values: [(await costOf(server, unit)).mebibytes] },
      'exposure, of 10': { unit: '', values: [await exposure(server, unit)] },
    });
  }
  const groups = Object.keys(figures.get('glusterd') ?? {});
  return groups.flatMap((group) =>
    Object.keys(services).flatMap((unit) =>
      Object.keys(neighbours).map((neighbour) => ({
        group,
        what: unit,
        samples: figures.get(unit)![group]!,
        besides: { what: neighbour, samples: figures.get(neighbour)![group]! },
        goal: null,
      })),
    ),
  );
}

async function installedMebibytes(server: Server, names: readonly string[]): Promise<number> {
  const text = await server.sh(`dpkg-query --show --showformat='\${Installed-Size}\\n' ${names.join(' ')}`);
  return (
    text
      .trim()
      .split('\n')
      .map(Number)
      .reduce((sum, one) => sum + one, 0) / 1024
  );
}

async function startSeconds(server: Server, unit: string, starts: number): Promise<number[]> {
  const seconds: number[] = [];
  for (let start = 0; start < starts; start += 1) {
    await server.sh(`systemctl stop ${unit}`);
    seconds.push(await secondsOf(() => server.sh(`systemctl start ${unit}`)));
  }
  return seconds;
}

async function exposure(server: Server, unit: string): Promise<number> {
  const { stdout } = await server.run(['systemd-analyze', 'security', '--no-pager', unit]);
  return Number(/exposure level for \S+: ([\d.]+)/.exec(stdout)?.[1]);
}
