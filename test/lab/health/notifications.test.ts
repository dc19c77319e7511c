// Counts the messages that a chat receives from three servers, each with an agent and a coordinator from the packages. Planned work sends no
// warning. A power cut of the leader sends one alert and one all-clear, although a rolling reboot with further takeovers comes in between.
// The fourth host is a client without an agent.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { buildPrograms, buildRuntime } from '../../../packaging/packages/build-packages.ts';
import type { Answer } from '../../support/runtime/coordinator-process.ts';
import { makeFreshClient, provideClientMirror } from '../machinery/clients/fresh-client.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { formPool, startGluster } from '../machinery/cluster/gluster-pool.ts';
import { makeVolume, mountCommand } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { createLab, type Lab } from '../machinery/lab.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import type { Server } from '../machinery/servers/server.ts';
import { waitFor } from '../machinery/wait.ts';

const mebibyte = 1024 ** 2;
const limitMs = 240_000;
const slot = '/bricks/b1';

describeLab('the messages of a cluster with standby coordinators', () => {
  let packages: string;
  let lab: Lab;
  let servers: readonly Server[] = [];
  const received: string[] = [];
  const chat = createServer(async (request, response) => {
    received.push(((await json(request)) as { text: string }).text);
    response.end();
  });
  /** The heal of the copies after a power cut has its own finding. */
  const messages = () =>
    received.filter((text) => !/^[^\n]*\n(Remedy: [^\n]*\n)*brick-crashed of [^\n]*$/.test(text));
  const warnings = () =>
    messages().filter((text) => /^(warning|critical): |pending approval|has failed/m.test(text));

  /** Null unless a running coordinator confirms the request. */
  async function ask(path: string, method = 'GET', body?: object): Promise<Answer> {
    const curl = ['curl', '-sf', '--max-time', '20', '--unix-socket', '/run/mortar-coordinator/api.sock'];
    const sent = body === undefined ? [] : ['--json', JSON.stringify(body)];
    const host = servers.find((each) => each.isRunning()) as Server;
    const { code, stdout } = await host.run([...curl, '-X', method, ...sent, `http://localhost/v1/${path}`]);
    return code === 0 ? JSON.parse(stdout) : null;
  }
  const until = (path: string, isWanted: (answer: Answer) => boolean): Promise<Answer> =>
    waitFor(`${path}: ${isWanted}`, limitMs, async () => {
      const answer = await ask(path);
      return answer !== null && isWanted(answer) ? answer : sleep(1_000, null);
    });
  const send = (method: string, path: string, body: object) =>
    waitFor(`${method} ${path}`, limitMs, async () => (await ask(path, method, body)) ?? sleep(1_000, null));
  /** The last finding of an outage to pass its grace period. */
  const untilMissed = ({ name }: Server) =>
    until('findings?code=standby-missing', ({ items }) =>
      items.some((each: Answer) => each.subject === name && each.severity === 'warning'),
    );
  /** GlusterFS 10 sometimes crashes a self-heal daemon in an `add-brick`. Mortar restarts it, and until then that is a notice. */
  const untilHealthy = () =>
    until(
      'health',
      ({ status, coordinators, counts, findings }) =>
        status === 'ok' &&
        findings.every(({ code }: Answer) => code !== 'heal-daemon-down') &&
        counts.servers.fresh === 3 &&
        counts.bricks.up === counts.bricks.total &&
        coordinators?.members.filter((each: Answer) => ['leader', 'follower'].includes(each.state)).length ===
          3,
    );

  beforeAll(async () => {
    packages = mkdtempSync(join(tmpdir(), 'mortar-notifications-'));
    await buildPrograms(packages, { compression: 'none' });
    await buildRuntime(packages, { compression: 'none' });
    lab = createLab({
      ...{ name: 'notifications', servers: 4, disks: 2, diskSizeBytes: 400 * mebibyte },
      binds: [
        await provideOptional('bookworm', ['etcd-server']),
        await provideClientMirror('bookworm', join(packages, 'mirror')),
        { host: packages, server: '/packages', readOnly: true },
      ],
    });
    await lab.start();
    servers = lab.servers.slice(0, 3);
    await Promise.all(
      servers.map(async (server) => {
        await server.formatDisk(1, slot);
        await installOptional(server);
        await server.sh('systemctl disable --quiet etcd; dpkg --install /packages/*.deb', {
          timeoutMs: limitMs,
        });
        await server.sh(`printf '[http]\\nhost = "${server.address}"\\n' >>/etc/mortar/coordinator.toml
          systemctl restart mortar-coordinator`);
      }),
    );
    await startGluster(servers);
    await formPool(servers);
    await makeVolume(servers, { name: 'films', shape: 'replica 3', slot });
    const first = lab.server(1);
    await until('health', () => true);
    const line = (await first.sh('mortar join-token create --uses 3')).trim();
    await Promise.all(servers.map((server) => server.sh(`${line} --slot ${slot}`)));
    for (const server of servers.slice(1))
      await server.sh(await first.sh('mortar coordinator token'), { timeoutMs: limitMs });
    await untilHealthy();
    await once(chat.listen(0, lab.hostAddress), 'listening');
    const url = `http://${lab.hostAddress}:${(chat.address() as AddressInfo).port}/`;
    await send('PUT', 'notifications/chat', { webhook: { url, format: 'text' } });
  });
  beforeEach(({ onTestFailed }) =>
    onTestFailed(async () => {
      const host = servers.find((each) => each.isRunning());
      const state = await host?.sh('mortar journal || true; mortar findings || true');
      process.stdout.write(state ?? '');
    }),
  );
  afterAll(async () => {
    process.stdout.write(`${received.join('\n-----\n')}\n`);
    chat.close();
    await lab?.stop();
    rmSync(packages, { recursive: true, force: true });
  });

  test('disk add and an automatic expansion send their results, and no warning', async ({ annotate }) => {
    const disks = servers.map(({ name }) => `${name}:/dev/vdc`).join(' ');
    const output = await lab
      .server(1)
      .sh(`mortar disk add ${disks} --yes --wait 2>&1`, { timeoutMs: limitMs });
    await annotate(output);
    expect(output).toMatch(/The slot gluster3:\S+ is ready\.\n$/);
    expect(output).not.toMatch(/systemctl|Reason:|differences? left/);
    await send('PUT', 'volumes/films/policy', { ...eagerPolicy(6), holdSeconds: 15 });
    for (const server of servers) await server.fillFilesystem(slot, 160 * mebibyte);
    await waitFor('the news of the expansion', limitMs, () =>
      received.some((text) => /films .*from .*MiB to/.test(text)),
    );
    await untilHealthy();
    expect(warnings()).toEqual([]);
  });

  test('a fresh client mounts the volume with the printed instructions', async ({ annotate }) => {
    const client = lab.server(4);
    await makeFreshClient(client);
    const output = await lab.server(1).sh('mortar volume show films');
    const printed =
      /^A new client needs: (.+)\n.* add to its \/etc\/hosts:\n((?: .+\n)+)To mount it:\n(.+)\n/m.exec(
        output,
      );
    const [all = '', install = '', hosts = '', mount = ''] = printed ?? [];
    expect(all, output).not.toBe('');
    await annotate(all);
    const isMounted = async () => (await client.run(['sh', '-c', mount])).code === 0;
    expect(await isMounted()).toBe(false);
    await client.sh(install);
    expect(await isMounted()).toBe(false);
    await client.writeFile('/etc/hosts', `${await client.readFile('/etc/hosts')}${hosts}`);
    await client.sh(mount);
    await client.sh('echo hello >/mnt/films/greeting; umount /mnt/films');
    expect(await lab.server(1).readFile('/mnt/films/greeting')).toBe('hello\n');
  });

  test('a power cut of the leader sends one alert, which names the server', async () => {
    const { coordinators } = await untilHealthy();
    const leader = servers.find(({ name }) => name === coordinators.leader) as Server;
    await leader.powerCut();
    await waitFor('the alert', limitMs, () => warnings().length > 0);
    await untilMissed(leader);
    await leader.boot();
    await untilHealthy();
    expect(warnings()).toEqual([expect.stringMatching(`^critical: ${leader.name} is down or disconnected`)]);
  });

  test('a rolling reboot with its takeovers sends nothing, and prints each phase', {
    timeout: 900_000,
  }, async ({ annotate }) => {
    const before = messages();
    const { text, fingerprint } = await send('POST', 'tokens', {
      name: 'adm',
      role: 'operator',
      lifeSeconds: 3600,
    });
    const url = JSON.stringify(servers.map(({ address }) => address));
    const context = `context = "lab"\n[contexts.lab]\nurl = ${url}\nfingerprint = "${fingerprint}"\ntoken = "${text}"\n`;
    mkdirSync(join(packages, 'mortar'));
    writeFileSync(join(packages, 'mortar/config.toml'), context, { mode: 0o600 });
    // Like `systemctl reboot`, the command returns before the server goes down.
    const words = ['server', 'maintenance', '--all', '--run', `touch ${packages}/restart-$SERVER`];
    const env = { ...process.env, ...lab.environment, XDG_CONFIG_HOME: packages };
    const command = spawn(process.execPath, ['coordinator/cli/main.ts', ...words], { env });
    const ended = once(command, 'close');
    /** The printed lines, and between them what the servers really do. */
    const events: string[] = [];
    for (const input of [command.stdout, command.stderr])
      createInterface({ input }).on('line', (line) => events.push(line));
    const untilTrue = (what: string, isTrue: () => boolean) =>
      waitFor(what, limitMs, () => {
        expect(command.exitCode).toBeNull();
        return isTrue();
      }).catch((error) => expect.unreachable(`${error}\n${events.join('\n')}`));
    for (const server of servers) {
      const { name } = server;
      await untilTrue(`the turn of ${name}`, () => existsSync(`${packages}/restart-${name}`));
      await sleep(5_000);
      events.push(`LAB  ${name} shuts down`);
      await server.reboot(async () => {
        await untilMissed(server);
        await untilTrue(`the line of ${name}`, () =>
          events.some((each) => each.includes(`${name} is offline`)),
        );
        events.push(`LAB  ${name} boots`);
      });
    }
    const [code] = await ended;
    await annotate(events.join('\n'));
    expect(code).toBe(0);
    expect(events.filter((line) => !line.startsWith('LAB')).length).toBeLessThanOrEqual(25);
    const phases = servers.flatMap(({ name }) =>
      [
        'can go offline now',
        'shuts down',
        'is offline',
        'boots',
        'is online again',
        'is online and healed',
      ].map((phase) => expect.stringMatching(`^\\w+  ${name} ${phase}`)),
    );
    // Indented lines are effects. Whether the other two lines appear depends on the heals, and on when the server is asked.
    expect(
      events.filter((line) => !/^ {2}- |must not go offline yet|the work on \S+ is done/.test(line)),
    ).toEqual([...phases.slice(0, -1), 'The maintenance is complete.']);
    expect(messages().filter((text) => !text.includes('resolved: '))).toEqual(before);
  });

  test('shared storage raises nothing', async () => {
    await lab.server(1).sh('gluster --mode=script volume set all cluster.enable-shared-storage enable');
    const { decision } = await until(
      'volumes/gluster_shared_storage',
      ({ bricksUp, space }) => bricksUp.up === 3 && space !== null,
    );
    expect(decision.kind).toBe('off');
    await untilHealthy();
  });

  test('the power cut gets one all-clear', { timeout: 720_000 }, async () => {
    await waitFor('the all-clear', 660_000, () => warnings().some((text) => text.includes('resolved: ')));
    expect(warnings()).toEqual([
      expect.stringMatching(/^critical: \S+ is down or disconnected/),
      expect.stringMatching(/^critical: resolved: \S+ is down or disconnected/),
    ]);
  });

  test('a container that keeps a dead mount is reported until it ends', async () => {
    const server = lab.server(1);
    const mount = mountCommand(server, 'films', '/mnt/films');
    await server.sh(`mountpoint -q /mnt/films || ${mount}
      systemd-run --quiet --unit container unshare --mount --propagation private sleep infinity
      until [ "$(systemctl show -P MainPID container | xargs ps -o comm= -p)" = sleep ]; do sleep 0.1; done`);
    const { stdout } = await server.run(['pgrep', '-f', '^/usr/sbin/glusterfs .* /mnt/films$']);
    await server.sh(`kill -KILL ${stdout.trim()}; umount -l /mnt/films; ${mount}`);
    const { items } = await until('findings?code=mount-not-answering', ({ items }) =>
      /container of sleep/.test(items[0]?.sentence),
    );
    expect(await server.sh(items[0].command.text)).toContain('container.service');
    await server.sh('systemctl stop container');
    await untilHealthy();
  });
});
