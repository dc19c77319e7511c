// Three coordinators from the packages manage one storage server, while a client writes. Each fault begins while the `add-brick` of an expansion
// is held back, so the leader that ordered it does not see its end.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { buildPrograms, buildRuntime } from '../../../packaging/packages/build-packages.ts';
import { version } from '../../../shared/lib/version.ts';
import type { Answer } from '../../support/runtime/coordinator-process.ts';
import { whileWriting } from '../machinery/clients/while-writing.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { createLab, type Lab } from '../machinery/lab.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import type { Server } from '../machinery/servers/server.ts';
import { waitFor } from '../machinery/wait.ts';

const limitMs = 150_000;
/** The first brick, and one for each expansion. */
const slots = [1, 2, 3, 4, 5, 6].map((number) => `/bricks/b${number}`);
const [calls, hold] = ['/var/log/glusterfs/add-brick.calls', '/var/log/glusterfs/add-brick.hold'];
const heldGluster = `#!/bin/sh
case "$*" in *add-brick*) echo "$*" >>${calls}; while [ -e ${hold} ]; do sleep 0.2; done ;; esac
exec /usr/lib/gluster "$@"
`;

/** Null unless the coordinator on `host` confirms the request. */
async function ask(host: Server, path: string, body?: object): Promise<Answer> {
  const curl = ['curl', '-sf', '--max-time', '30', '--unix-socket', '/run/mortar-coordinator/api.sock'];
  const sent = body === undefined ? [] : ['--json', JSON.stringify(body)];
  const { code, stdout } = await host.run([...curl, ...sent, `http://localhost/v1/${path}`]);
  return code === 0 ? JSON.parse(stdout) : null;
}

/** Returns the first answer to `path` that `isWanted`. */
function awaitAnswer(
  host: Server,
  path: string,
  isWanted: (answer: Answer) => boolean = () => true,
): Promise<Answer> {
  return waitFor(`${path} on ${host.name}: ${isWanted}`, limitMs, async () => {
    const answer = await ask(host, path);
    return answer !== null && isWanted(answer) ? answer : sleep(500, null);
  });
}

describeLab('three coordinators', () => {
  let packages: string;
  let lab: Lab;
  let storage: Server;
  let hosts: Server[];
  const acknowledged: string[] = [];
  let tokenLines: string;
  let attempts = 0;
  let expansions = 0;

  beforeAll(async () => {
    packages = mkdtempSync(join(tmpdir(), 'mortar-standby-'));
    const compression = 'none';
    await buildPrograms(join(packages, 'old'), { compression });
    await buildPrograms(join(packages, 'new'), { compression, suffix: '+next' });
    await buildRuntime(packages, { compression });
    const writer = join(import.meta.dirname, '../machinery/clients/writer.ts');
    lab = createLab({
      ...{ name: 'standby', servers: 4, disks: slots.length, diskSizeBytes: 400 * 1024 ** 2 },
      binds: [
        await provideOptional('bookworm', ['etcd-server']),
        { host: packages, server: '/packages', readOnly: true },
        { host: writer, server: '/usr/lib/mortar/test/writer.ts', readOnly: true },
      ],
    });
    await lab.start();
    [storage, hosts] = [lab.server(1), lab.servers.slice(1)];
    await Promise.all([installStorage(), ...hosts.map(installCoordinator)]);
  });
  beforeEach(({ onTestFailed }) =>
    onTestFailed(async () => {
      const running = lab.servers.filter((each) => each.isRunning());
      process.stdout.write(await running.at(-1)!.sh('mortar journal || true; mortar health || true'));
      for (const server of running)
        process.stdout.write(await server.sh("journalctl -u 'mortar-*' | grep -v '\"caller\"' | tail -n 60"));
    }),
  );
  afterAll(async () => {
    await lab?.stop();
    rmSync(packages, { recursive: true, force: true });
  });

  async function installStorage(): Promise<void> {
    for (const [index, slot] of slots.entries()) await storage.formatDisk(index + 1, slot);
    await storage.sh(`dpkg --install /packages/*.deb /packages/old/mortar-agent_*.deb /packages/old/mortar-cli_*.deb; systemctl start glusterd
      gluster volume create films ${storage.host}:${slots[0]}/films; gluster volume start films
      mkdir -p /mnt/films; mount -t glusterfs ${storage.host}:/films /mnt/films; mv /usr/sbin/gluster /usr/lib/`);
    await storage.writeFile('/usr/sbin/gluster', heldGluster, 0o755);
  }

  async function installCoordinator(host: Server): Promise<void> {
    await installOptional(host);
    await host.sh(
      'systemctl disable --quiet etcd; dpkg --install /packages/*.deb /packages/old/mortar-c*.deb',
    );
  }

  /** Returns the leader and then the followers, once all are online and the agent reports to the leader. */
  async function awaitGroup(): Promise<[Server, Server, Server]> {
    const { coordinators } = await awaitAnswer(
      hosts[0]!,
      'health',
      ({ coordinators: { leader, members } }) =>
        leader !== null &&
        members.every((each: Answer) => ['leader', 'follower'].includes(each.state) && each.lag === 0),
    );
    await awaitAnswer(hosts[0]!, 'servers', ({ items }) => items[0]?.isFresh);
    const leads = ({ name }: Server) => Number(name === coordinators.leader);
    return hosts.toSorted((a, b) => leads(b) - leads(a)) as [Server, Server, Server];
  }

  async function tryChange(host: Server): Promise<boolean> {
    attempts += 1;
    const token = await ask(host, 'tokens', {
      name: `change${attempts}`,
      role: 'viewer',
      lifeSeconds: 86_400,
    });
    if (token !== null) acknowledged.push(token.name);
    return token !== null;
  }

  const change = (host: Server) => waitFor(`${host.name} to accept a change`, limitMs, () => tryChange(host));
  const countCalls = async () => Number(await storage.sh(`cat ${calls} 2>/dev/null | wc -l`));

  async function expectAllChanges(host: Server): Promise<void> {
    const { items } = await awaitAnswer(host, 'tokens');
    expect(items.map(({ name }: Answer) => name)).toEqual(expect.arrayContaining(acknowledged));
  }

  type Step = (leader: Server, second: Server, third: Server) => Promise<unknown>;

  /** The `add-brick` runs between `fault` and `recovery`. */
  function expandDuring(fault: Step, recovery: Step): Promise<void> {
    return whileWriting(storage, '/mnt/films', async () => {
      const [first] = await awaitGroup();
      await storage.sh(`touch ${hold}`);
      const { id, hash } = await waitFor(
        'a proposal',
        limitMs,
        async () =>
          (await ask(first, 'volumes/films/plans', { goal: 'grow', propose: true }))?.proposed ??
          sleep(1_000, null),
      );
      await waitFor('the approval', limitMs, () => ask(first, `plans/${id}/approve`, { hash }));
      expansions += 1;
      await waitFor('add-brick', limitMs, async () => (await countCalls()) === expansions);
      const group = await awaitGroup();
      await change(group[0]);
      await fault(...group);
      await storage.sh(`rm ${hold}`);
      await recovery(...group);

      const [leader] = await awaitGroup();
      const { items } = await awaitAnswer(leader, 'plans', (plans) =>
        plans.items.every(({ status }: Answer) => status !== 'running'),
      );
      expect(items.filter(({ goal }: Answer) => goal === 'grow').map(({ status }: Answer) => status)).toEqual(
        Array(expansions).fill('done'),
      );
      expect(await countCalls()).toBe(expansions);
      expect(await storage.sh('gluster volume info films')).toContain(
        `Number of Bricks: ${expansions + 1}\n`,
      );
      await expectAllChanges(leader);
    });
  }

  test('are added with one command each and no edit of a file, beside the etcd of Debian', async () => {
    const first = hosts[0]!;
    const line = await first.sh('systemctl start etcd; mortar join-token create');
    await storage.sh(`${line.trim()} ${slots.map((slot) => `--slot ${slot}`).join(' ')}`);
    await awaitAnswer(first, 'volumes/films');
    await first.sh(`mortar policy films --set limits.maxGrowthsPerDay=${slots.length}`);
    for (const host of hosts.slice(1))
      await host.sh(await first.sh('mortar coordinator token'), { timeoutMs: limitMs });
    await awaitGroup();
    await first.sh('systemctl is-active etcd; systemctl stop etcd');
    for (const host of hosts)
      expect(await host.sh('dpkg --verify mortar-coordinator')).not.toContain('/etc/');
    const printed = await first.sh('mortar token create remote --role admin');
    tokenLines = printed
      .split('\n')
      .filter((each) => each.startsWith('export '))
      .join('\n');
  });

  /** Runs a command once on a host without a coordinator, which has learned no address. */
  const remote = (words: string) =>
    storage.sh(`${tokenLines}\nXDG_STATE_HOME=$(mktemp -d) mortar ${words}`, { timeoutMs: limitMs });

  test('expand once when the leader loses power, while the printed lines of a token keep working', () =>
    expandDuring(
      (leader) => leader.powerCut(),
      async (leader, second) => {
        const [volumes] = await Promise.all([remote('volume list'), remote('token create during-cut')]);
        acknowledged.push('during-cut');
        expect(volumes).toContain('films');
        await awaitAnswer(second, 'coordinators', ({ items }) =>
          items.some(({ state }: Answer) => state === 'offline'),
        );
        const listed = await remote('coordinator list');
        expect(listed).toMatch(new RegExp(`^${leader.name} .* offline `, 'm'));
        expect(listed).toContain(' leader ');
        await awaitAnswer(second, 'plans?open=true', ({ items }) => items.length === 0);
        await leader.boot();
      },
    ));

  test('expand once when the leader is cut off', () =>
    expandDuring(
      async (leader) => leader.cutNetwork(),
      async (leader, second) => {
        expect(await tryChange(leader)).toBe(false);
        await change(second);
        await awaitAnswer(second, 'plans?open=true', ({ items }) => items.length === 0);
        leader.healNetwork();
      },
    ));

  test('expand once when the leader is stopped for a minute', () =>
    expandDuring(
      // systemd's watchdog would end it before it continues.
      (leader) =>
        leader.sh('systemctl service-watchdogs no; systemctl kill --signal=STOP mortar-coordinator'),
      async (leader, second) => {
        await Promise.all([change(second), sleep(60_000)]);
        await Promise.all([
          tryChange(leader),
          leader.sh('sleep 1; systemctl kill --signal=CONT mortar-coordinator'),
        ]);
      },
    ));

  test('expand once when the majority is lost and returns', () =>
    expandDuring(
      (leader, second) => Promise.all([leader.powerCut(), second.powerCut()]),
      async (leader, second, third) => {
        await awaitAnswer(third, 'health', ({ coordinators }) => coordinators.leader === null);
        expect(await tryChange(third)).toBe(false);
        expect(await third.sh('mortar volumes')).toContain('films');
        await second.boot();
        await change(third);
        await leader.boot();
      },
    ));

  test('expand once while they are upgraded in turn', async () => {
    async function upgrade(host: Server): Promise<void> {
      const programs = () => host.sh('systemctl show --property=MainPID mortar-etcd mortar-nats');
      const before = await programs();
      await host.sh('dpkg --install /packages/new/mortar-c*.deb');
      await change(host);
      expect(await programs()).toBe(before);
    }
    await expandDuring(upgrade, async (_, ...others) => {
      for (const host of others) await upgrade(host);
    });
    await awaitAnswer(hosts[0]!, 'health', ({ coordinators }) =>
      coordinators.members.every((each: Answer) => each.version === `${version}+next`),
    );
  });

  test('become a single coordinator again, which keeps the agent and every change', async () => {
    const [leader, second, last] = await awaitGroup();
    await second.sh('dpkg --purge mortar-coordinator');
    for (const { name } of [second, leader]) {
      await change(last);
      await last.sh(`mortar coordinator remove ${name}`, { timeoutMs: limitMs });
    }
    for (const host of hosts)
      await waitFor(
        `the units of ${host.name} to end`,
        limitMs,
        async () =>
          (await host.run(['systemctl', 'is-active', 'mortar-etcd', 'mortar-nats'])).stdout ===
          'inactive\ninactive\n',
      );
    await storage.sh('gluster volume create later "$(hostname)":/bricks/b1/later');
    await awaitAnswer(last, 'volumes/later');
    await expectAllChanges(last);
  });
});
