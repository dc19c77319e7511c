// A declared cluster on real servers: every hosts file contains all names, and manual edits and conflicting lines are found. Servers that
// were offline, without power or without a coordinator get the right configuration too.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { renderBlock } from '../../../agent/privileged/configuration/hosts-block.ts';
import { present } from '../../../shared/lib/assert.ts';
import { type Ended, runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';

const hosts = '/etc/hosts';
const aliases = ['alpha', 'beta', 'gamma'];

describeLab('a declared cluster', () => {
  let mortar: MortarLab;
  let servers: readonly Server[];
  let second: Server;
  let third: Server;
  /** The content of the second server's hosts file before Mortar. */
  let outside: string;
  beforeAll(async () => {
    mortar = await startMortarLab({
      ...{ name: 'configuration', servers: 3, diskSizeBytes: 320 * 1024 ** 2, slots: ['/bricks/b1'] },
    });
    ({ servers } = mortar.lab);
    second = mortar.lab.server(2);
    third = mortar.lab.server(3);
    outside = await second.readFile(hosts);
  });
  afterAll(() => mortar?.stop());

  /** Runs `mortar apply` with all servers and their aliases; `more` adds aliases to the first one. */
  async function apply(more: readonly string[], options: readonly string[] = [], rest = ''): Promise<Ended> {
    const tables = servers.map(
      ({ name, address, index }) =>
        `[[servers]]\nname = "${name}"\naddress = "${address}"\naliases = ${JSON.stringify(names(index, more))}\n`,
    );
    const path = join(mortar.directory, 'cluster.toml');
    await writeFile(path, [...tables, rest].join(''));
    return runMortar(['apply', '-f', path, ...options], { url: mortar.url });
  }

  const names = (index: number, more: readonly string[]) => [
    aliases[index - 1] ?? '',
    ...(index === 1 ? more : []),
  ];
  const blockWith = (more: readonly string[]) =>
    renderBlock(
      servers.map(({ name, address, index }) => ({
        address,
        names: [name, ...names(index, more)] as never[],
      })),
    );
  const configOf = (server: Server) => mortar.get(`/v1/servers/${server.name}/config`);
  const applied = (server: Server, generation: number) =>
    mortar.until(`generation ${generation} on ${server.name}`, async () => {
      const { wanted, taken, isTaken } = await configOf(server);
      return isTaken && wanted.generation === generation && taken.parts.hosts.state === 'applied';
    });
  const finding = (code: string) =>
    mortar.until(`the finding ${code}`, async () => {
      const { items } = await mortar.get('/v1/findings');
      return items.find((each: { code: string }) => each.code === code) ?? null;
    });
  const noFinding = (code: string) =>
    mortar.until(`the end of the finding ${code}`, async () => {
      const { items } = await mortar.get('/v1/findings');
      return items.every((each: { code: string }) => each.code !== code);
    });
  const asDeclared = (server: Server, more: readonly string[]) =>
    mortar.until(
      `the block on ${server.name}`,
      async () => (await server.readFile(hosts)) === blockWith(more) + outside,
    );

  test('is what export writes of the servers that are there', async () => {
    const { stdout } = await runMortar(['export'], { url: mortar.url });
    for (const { name, address } of servers)
      expect(stdout).toContain(`[[servers]]\nname = "${name}"\naddress = "${address}"\n`);
  });

  test('is not needed to find the name of another server on the loopback', async () => {
    await second.sh(`sed -i '1i 127.0.1.1 gluster1' ${hosts}`);
    expect(await finding('name-on-loopback')).toMatchObject({
      subject: 'servers',
      sentence: `on ${second.name}, the name gluster1 resolves to a loopback address`,
    });
    await second.sh(`sed -i 1d ${hosts}`);
    await noFinding('name-on-loopback');
    expect(await second.readFile(hosts)).toBe(outside);
  });

  test('is shown first, and then every table of hosts has the names of all', async () => {
    const { address } = present(servers[0], 'a first server');
    const preview = await apply([], ['--dry-run']);
    expect(preview).toMatchObject({ code: 2, stderr: '' });
    expect(preview.stdout).toContain(`+ the server gluster1 (${address}, alpha) is declared\n`);
    expect(await second.readFile(hosts)).toBe(outside);
    expect(await apply([])).toMatchObject({ code: 0 });
    for (const server of servers) {
      await applied(server, 1);
      expect(await server.readFile(hosts)).toBe(blockWith([]) + outside);
      await expectIntact(async () =>
        expect(await server.sh('stat -c %a:%U:%G /etc/hosts')).toBe('644:root:root\n'),
      );
      expect(await server.sh('getent ahostsv4 alpha | head -n 1')).toMatch(
        new RegExp(`^${address} .*gluster1`),
      );
    }
    await mortar.until('nothing to differ', async () => {
      const { code, stdout } = await runMortar(['diff'], { url: mortar.url });
      return code === 0 && stdout === 'No differences.\n';
    });
    expect(await apply([], ['--dry-run'])).toMatchObject({ code: 0, stdout: 'No changes.\n' });
  });

  test('is put back where an operator edits the block, and the edit is told', async () => {
    await second.sh(`sed -i 's/ beta$/ betta/' ${hosts}`);
    expect((await finding('configuration-drift')).sentence).toMatch(
      /^Mortar’s block in \/etc\/hosts on gluster2 was changed by hand \(removed: .* gluster2 beta and added: .* gluster2 betta\)/,
    );
    await asDeclared(second, []);
    await mortar.until('the repair to be told', async () => {
      const { items } = await mortar.get('/v1/findings');
      return items.some(({ sentence }: { sentence: string }) => / and restored at /.test(sentence));
    });
  });

  test('has no say over the lines outside, but finds the one that gives an alias the address of another', async () => {
    const { address } = present(servers[0], 'a first server');
    await second.sh(`echo "${address} beta" >>${hosts}`);
    const line = `${blockWith([])}${outside}`.split('\n').length;
    expect((await finding('hosts-conflict')).sentence).toMatch(
      new RegExp(
        `^on gluster2, the name beta, an alias of gluster2, is declared as ${second.address}, but line ${line} of /etc/hosts gives it ${address}, the address of gluster1; it resolves to `,
      ),
    );
    expect((await runMortar(['config', 'gluster2'], { url: mortar.url })).code).toBe(2);
    await second.sh(`sed -i '$d' ${hosts}`);
    await noFinding('hosts-conflict');
    expect(await second.readFile(hosts)).toBe(blockWith([]) + outside);
  });

  test('is written again once what is left of a damaged block is taken out', async () => {
    await second.sh(`sed -i '/^# END mortar/d' ${hosts}`);
    expect((await finding('configuration-refused')).sentence).toMatch(
      /has lost its end: nothing is written until the lines .* are removed$/,
    );
    await second.sh(`sed -i '/^# BEGIN mortar/,/ gamma$/d' ${hosts}`);
    await asDeclared(second, []);
    await noFinding('configuration-refused');
  });

  test('is not what a server’s resolver says when another source is asked before the file', async () => {
    await second.sh(
      'cp /etc/nsswitch.conf /run/nsswitch.conf; sed -i "s/^hosts:.*/hosts: dns/" /etc/nsswitch.conf',
    );
    expect((await finding('name-not-as-declared')).sentence).toMatch(
      /^on gluster2, the name \S+ is declared as \S+, but resolves to .*, although \/etc\/hosts is right$/,
    );
    await second.sh('cat /run/nsswitch.conf >/etc/nsswitch.conf');
    await noFinding('name-not-as-declared');
  });

  test('names a server that got another address, until it has the declared one again', async () => {
    const { address } = third;
    const other = address.replace(/\d+$/, '99');
    const change = (from: string, to: string) =>
      third.sh(`ip address del ${from}/24 dev host0; ip address add ${to}/24 dev host0`);
    await change(address, other);
    expect(await finding('address-not-own')).toMatchObject({
      subject: third.name,
      sentence: `${third.name} does not have the address ${address}; it has ${other}`,
    });
    await change(other, address);
    await noFinding('address-not-own');
  });

  test('reaches an agent that was away when it changed', async () => {
    await third.sh('systemctl stop mortar-agent');
    expect(await apply(['delta'])).toMatchObject({ code: 0, stderr: '' });
    await applied(second, 2);
    expect(await third.readFile(hosts)).toBe(blockWith([]) + outside);
    await mortar.stopCoordinator('SIGKILL');
    await mortar.startCoordinator();
    await third.sh('systemctl start mortar-agent');
    await applied(third, 2);
    expect(await third.readFile(hosts)).toBe(blockWith(['delta']) + outside);
    expect(await third.sh('getent hosts delta')).toContain('gluster1');
  });

  test('is kept without a coordinator, and over the loss of power', async () => {
    await mortar.stopCoordinator();
    await second.sh(`sed -i '/mortar/d' ${hosts}`);
    // Without the markers, the lines between them cannot be recognised as Mortar's, so they stay below the new block.
    const left = blockWith(['delta']).split('\n').slice(1, -2).join('\n');
    const whole = `${blockWith(['delta'])}${left}\n${outside}`;
    await mortar.until('the block to be back', async () => (await second.readFile(hosts)) === whole);
    await second.powerCut();
    await second.boot();
    expect(await second.readFile(hosts)).toBe(whole);
    await mortar.startCoordinator();
    await applied(second, 2);
  });

  test('waits for the process that runs as root, and is brought about when that runs', async () => {
    await third.sh('systemctl stop mortar-privileged');
    const films = '[[volumes]]\nname = "films"\ntype = "replica 3"\nsubvolumes = 1\n';
    expect(await apply(['delta', 'epsilon'], [], films)).toMatchObject({ code: 0, stderr: '' });
    expect(await finding('not-as-declared')).toMatchObject({ subject: 'films' });
    expect(await finding('configuration-behind')).toMatchObject({ subject: third.name });
    await third.sh('systemctl start mortar-privileged');
    await noFinding('configuration-behind');
    await noFinding('not-as-declared');
    // The finding ends as soon as the plan is in progress.
    const info = async () => (await second.run(['gluster', 'volume', 'info', 'films'])).stdout;
    await mortar.until('films to be started', async () => (await info()).includes('Status: Started'));
  });
});
