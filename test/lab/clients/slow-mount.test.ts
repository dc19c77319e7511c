// A declared mount behind a throttled network. It takes minutes, because a hanging client is only ended after 150 seconds.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { startMortarLab } from '../mortar.ts';

const clientOf = (at: string): string => `pgrep -f -- "--process-name fuse .*${at}$"`;

describeLab('a slow mount', () => {
  test('is reported and keeps its client, while a hanging one beside it is replaced', async () => {
    const mortar = await startMortarLab({
      name: 'slow-mount',
      servers: 2,
      clients: 1,
      slots: ['/bricks/b1'],
    });
    onTestFinished(() => mortar.stop());
    const [server, web] = [mortar.lab.server(1), mortar.lab.server(2)];
    await server.sh(
      `gluster volume create films ${server.name}:/bricks/b1/films; gluster volume start films`,
    );
    const path = join(mortar.directory, 'cluster.toml');
    await writeFile(
      path,
      `servers = [{ name = "${server.name}", address = "${server.address}" }]
       clients = [{ name = "${web.name}", address = "${web.address}" }]
       mounts = [{ volume = "films", on = ["${web.name}"], at = "/mnt/slow" }, { volume = "films", on = ["${web.name}"], at = "/mnt/hanging" }]`,
    );
    expect(await runMortar(['apply', '-f', path], { url: mortar.url })).toMatchObject({ code: 0 });
    await mortar.until('both mounts', async () => {
      const { items } = await mortar.get('/v1/mounts');
      return items.filter(({ answer }: { answer: string }) => answer === 'answers').length === 2;
    });
    const found = (code: string, at: string): Promise<unknown> =>
      mortar.until(
        code,
        async () => {
          const { items } = await mortar.get(`/v1/findings?code=${code}`);
          return items.some(({ subject }: { subject: string }) => subject === `${web.name}:${at}`);
        },
        240_000,
      );

    const before = await web.sh(clientOf('/mnt/slow'));
    await web.sh(`head -c 14M /dev/urandom >/srv/film
      tc qdisc add dev host0 root tbf rate 650kbit burst 32k latency 100ms
      kill -STOP $(${clientOf('/mnt/hanging')})`);
    await Promise.all([
      web.sh('dd if=/srv/film of=/mnt/slow/film bs=1M conv=fsync', { timeoutMs: 400_000 }),
      found('mount-slow', '/mnt/slow'),
      found('mount-mended', '/mnt/hanging'),
    ]);
    expect(await web.sh(clientOf('/mnt/slow'))).toBe(before);
    await expectIntact(async () =>
      expect(await server.sh('cksum </bricks/b1/films/film')).toBe(await web.sh('cksum </srv/film')),
    );
  }, 600_000);
});
