// Builds a cluster from machines with only the packages and a blank disk each, with a single declaration: names, firewall, disks, pool, an
// arbiter volume, a distribute volume with an option, and mounts on a server and on a pure client. Everything must return after a power
// failure of all machines.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { syncDisks } from '../machinery/faults/power-cut.ts';
import type { Server } from '../machinery/servers/server.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';

const diskSizeBytes = 400 * 1024 ** 2;

/** Enough to format, probe, create and mount, one change at a time, on a busy machine. */
const limitMs = 240_000;

describeLab('bare servers', () => {
  let mortar: MortarLab;
  let servers: readonly Server[];
  let web: Server;
  beforeAll(async () => {
    mortar = await startMortarLab({
      ...{ name: 'bare-servers', servers: 4, clients: 1, isBare: true },
      ...{ disks: 1, diskSizeBytes, slots: [] },
    });
    servers = mortar.lab.servers.slice(0, 3);
    web = mortar.lab.server(4);
  });
  afterAll(() => mortar?.stop());

  function declaration(): string {
    const machine = (kind: string, { name, address }: Server) =>
      `[[${kind}]]\nname = "${name}"\naddress = "${address}"\n`;
    const disk = `[[servers.disks]]\nsize = ${diskSizeBytes}\npartition = true\nmount = "/bricks/b1"\n`;
    const on = `on = ["${servers[0]?.name}", "${web.name}"]`;
    return [
      '[firewall]\nmanage = true\n',
      ...servers.map((server) => `${machine('servers', server)}${disk}`),
      machine('clients', web),
      '[[volumes]]\nname = "shared"\ntype = "replica 2 arbiter 1"\nsubvolumes = 1\n',
      `allow = ["${web.name}"]\n[volumes.options]\n"performance.cache-size" = "512MB"\n`,
      '[[volumes]]\nname = "space"\ntype = "distribute"\nsubvolumes = 2\n',
      `[[mounts]]\nvolume = "shared"\n${on}\nat = "/mnt/shared"\n`,
      `[[mounts]]\nvolume = "space"\non = ["${servers[1]?.name}", "${servers[0]?.name}"]\nat = "/mnt/space"\n`,
    ].join('');
  }
  const mounted = () =>
    mortar.until(
      'all four mounts to answer',
      async () => {
        const { items } = await mortar.get('/v1/mounts');
        const answers = items.filter(({ answer }: { answer: string }) => answer === 'answers');
        if (answers.length === 4) return true;
        const { stdout } = await runMortar(['diff'], { url: mortar.url });
        throw new Error(`${stdout}\n${JSON.stringify(items)}`);
      },
      limitMs,
    );
  const quiet = () =>
    mortar.until('nothing to differ', async () => {
      const { code, stdout } = await runMortar(['diff'], { url: mortar.url });
      if (code !== 0) throw new Error(stdout);
      return true;
    });

  test('become mounted volumes by one declaration', async () => {
    const path = join(mortar.directory, 'cluster.toml');
    await writeFile(path, declaration());
    await mortar.until('the disks to be seen', async () => {
      const { code, stdout, stderr } = await runMortar(['apply', '-f', path, '--dry-run'], {
        url: mortar.url,
      });
      if (code !== 2) throw new Error(stdout + stderr);
      return true;
    });
    expect(await runMortar(['apply', '-f', path], { url: mortar.url })).toMatchObject({
      code: 0,
      stderr: '',
    });
    await mounted();
    await quiet();

    for (const server of servers) expect(await server.sh('nft list table inet mortar')).toContain('24007');
    const [first, second] = servers as [Server, Server];
    expect(await first.sh('gluster volume info shared')).toMatch(
      /Number of Bricks: 1 x \(2 \+ 1\) = 3[\s\S]*performance\.cache-size: 512MB/,
    );
    expect(await first.sh('gluster volume info space')).toMatch(
      /Type: Distribute\n[\s\S]*Number of Bricks: 2\n/,
    );
    await web.sh('echo "Hello! This is client1" >>/mnt/shared/hello.log');
    await first.sh(
      'echo "Hello! This is client2" >>/mnt/shared/hello.log; for n in 1 2 3 4 5 6 7 8; do echo $n >/mnt/space/$n; done',
    );
    await expectIntact(async () =>
      expect(await web.sh('cat /mnt/shared/hello.log')).toBe(
        'Hello! This is client1\nHello! This is client2\n',
      ),
    );
    await expectIntact(async () => expect((await second.sh('ls /mnt/space')).split('\n')).toHaveLength(9));
  });

  test('are as declared again after all of them have lost their power', async () => {
    await Promise.all([...servers, web].map((server) => server.sh(syncDisks)));
    await Promise.all([...servers, web].map((server) => server.powerCut()));
    await Promise.all([...servers, web].map((server) => server.boot()));
    const log = await mortar.until(
      'the files to be there',
      async () => {
        const text = await web.sh('timeout 5 cat /mnt/shared/hello.log');
        const names = await servers[1]?.sh('timeout 5 ls /mnt/space');
        return names?.split('\n').length === 9 && text;
      },
      limitMs,
    );
    await expectIntact(() => expect(log).toBe('Hello! This is client1\nHello! This is client2\n'));
    await mounted();
    await quiet();
  });
});
