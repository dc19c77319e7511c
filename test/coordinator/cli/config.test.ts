// `mortar config` and `mortar diff`: what is wanted, what is there, and what differs.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { configured } from '../core/health/configuration-cases.ts';
import { runMortar } from './run-mortar.ts';

const drifted = configured({ state: 'drifted', difference: ['- 10.0.0.2 gluster2'] });

let served: ServedState;
let url: string;
beforeAll(async () => {
  ({ served, url } = await serveOnPort(drifted));
});
afterAll(() => served.api.close());

const block = '  10.0.0.1  gluster1 alpha\n  10.0.0.2  gluster2\n  10.0.0.3  gluster3\n';
const sentence =
  'Mortar’s block in /etc/hosts on gluster2 was changed by hand (removed: 10.0.0.2 gluster2)\n';

test('a server that is as declared shows what is there, and exits with 0', async () => {
  const { code, stdout } = await runMortar(['config', 'gluster1'], { url });
  expect([code, stdout]).toEqual([
    0,
    `gluster1: generation 1, applied; manual changes are reverted\n/etc/hosts: applied\n${block}`,
  ]);
});

test('one that was changed by hand shows the difference, and exits with 2', async () => {
  const { code, stdout } = await runMortar(['config', 'gluster2'], { url });
  expect([code, stdout]).toEqual([
    2,
    `gluster2: generation 1, drifted; manual changes are reverted\n/etc/hosts: drifted\n${block}${sentence}`,
  ]);
});

test('the whole difference, for people and for programs', async () => {
  expect(await runMortar(['diff'], { url })).toMatchObject({ code: 2, stdout: sentence });
  const { stdout } = await runMortar(['diff', '--json'], { url });
  expect(JSON.parse(stdout).differences).toEqual([{ subject: 'gluster2', sentence: sentence.trimEnd() }]);
});

test('an unknown server is an error', async () => {
  const { code, stderr } = await runMortar(['config', 'gluster9'], { url });
  expect([code, stderr]).toEqual([
    1,
    'mortar: unknown server gluster9: it is not declared and has not reported; did you mean gluster1?\n',
  ]);
});

test('declared machines of which nothing is heard are a difference, clients without an agent are none', async () => {
  const { cluster } = drifted.declaration!;
  const more = {
    ...cluster,
    servers: [
      ...cluster.servers,
      { ...cluster.servers[0]!, name: 'gluster4', address: '10.0.0.4', aliases: [] },
    ],
    clients: [
      { name: 'web', address: '10.0.0.9', aliases: [] },
      { name: 'desk', address: '10.0.0.8', aliases: [] },
    ],
    mounts: [{ volume: 'films', on: ['gluster1', 'desk'], at: '/mnt/films', options: ['ro'] }],
  };
  await served.api.inject({
    method: 'PUT',
    url: '/v1/cluster/declared',
    payload: { cluster: more, remove: [] },
  });
  await served.settle();
  const { code, stdout } = await runMortar(['diff'], { url });
  expect(code).toBe(2);
  expect(stdout).toMatch(/^gluster1 has not applied generation 2 of its configuration yet$/m);
  expect(stdout).toMatch(/^gluster4 is declared, and no agent has ever reported from it$/m);
  expect(stdout).not.toContain('web');
  expect(stdout).toMatch(/^desk is to mount films on \/mnt\/films, and no agent has ever reported from it$/m);
  const config = await runMortar(['config', 'gluster1'], { url });
  expect(config).toMatchObject({
    code: 2,
    stdout: expect.stringMatching(
      /^gluster1: generation 2, pending for \S+;[\s\S]*^mounts: unknown\n {2}\/mnt\/films {2}films, ro \(waits: there is no volume films yet\)$/m,
    ),
  });
  expect((await runMortar(['config', 'gluster4'], { url })).stdout).toMatch(
    /generation 1, status unknown;.*\n\/etc\/hosts: unknown\n/,
  );
});

test('a firewall is shown with who may reach what, and export keeps it', async () => {
  const cluster = {
    ...drifted.declaration!.cluster,
    firewall: { manage: true, allow: ['10.9.0.0/16'], nats_on: ['gluster1'], nats_port: 4222 },
  };
  const answer = await served.api.inject({
    method: 'PUT',
    url: '/v1/cluster/declared',
    payload: { cluster, remove: ['gluster4', 'web', 'desk', 'gluster1:/mnt/films'] },
  });
  expect(answer.payload).toContain('the firewall: ');
  await served.settle();
  const { stdout } = await runMortar(['config', 'gluster1'], { url });
  expect(stdout).toMatch(
    /^the table inet mortar of nftables: unknown\n {2}closed to other hosts: glusterd, bricks, NATS on port 4222\n {2}open to: 10\.0\.0\.1, 10\.0\.0\.2, .*10\.9\.0\.0\/16\n/m,
  );
  expect((await runMortar(['export'], { url })).stdout).toContain(
    '[firewall]\nallow = [ "10.9.0.0/16" ]\nnats_on = [ "gluster1" ]\nnats_port = 4222\n',
  );
});
