// A cluster.toml as a text: written for the existing cluster, and read with a preview, or with the place of each mistake.
import { beforeEach, expect, test } from 'vitest';
import { mostEntries } from '../../../shared/model/report/gluster.ts';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveState } from './served-state.ts';

let served: ServedState;
beforeEach(async () => {
  served = await serveState(buildState({ servers: alikeServers(2, { b1: {} }), volumes: {} }));
});

const machine = (name: string, address: string) => `[[servers]]\nname = "${name}"\naddress = "${address}"\n`;
const one = machine('gluster1', '10.0.0.1');
const two = machine('gluster2', '10.0.0.2');

async function read(text: string, remove: string[] = []) {
  const payload = { text, remove };
  const response = await served.api.inject({ method: 'POST', url: '/v1/cluster/file', payload });
  return { status: response.statusCode, ...response.json() };
}

test('the preview of a file can be applied by its hash, and then the written file changes nothing', async () => {
  const { cluster, preview } = await read(one + two);
  expect(preview.changes).toMatchObject([{ subject: 'gluster1' }, { subject: 'gluster2' }]);
  expect(preview.refusals).toEqual([]);
  const payload = { cluster, shown: preview.hash };
  const applied = await served.api.inject({ method: 'PUT', url: '/v1/cluster/declared', payload });
  expect(applied.statusCode).toBe(200);
  const { text } = (await served.api.inject('/v1/cluster/file')).json();
  expect((await read(text)).preview).toMatchObject({ changes: [], refusals: [] });
});

test('a size without a unit has a warning', async () => {
  const volume = (size: string) => `[[volumes]]\nname = "v"\ntype = "distribute"\nsize = "${size}"\n`;
  expect((await read(one + volume('2147483648'))).warning).toMatch(/^line 7, .* read as bytes \(2 GiB\)/);
  expect(await read(one + volume('2GiB'))).not.toHaveProperty('warning');
});

test('each mistake has its line, column and setting', async () => {
  expect(await read(`${one}adress = "x"\n`)).toMatchObject({
    ...{ status: 400, code: 'bad-input' },
    reasons: [
      expect.stringMatching(/^line 4, column 1: unknown key servers\[0\]\.adress; did you mean address\?$/),
    ],
  });
  expect((await read(`${one}name`)).reasons).toEqual([expect.stringMatching(/^line 4, column \d+: /)]);
  // This can only be compared with the cluster.
  const volume =
    '[[volumes]]\nname = "films"\ntype = "replica 2"\nsubvolumes = 1\n[volumes.policy]\ntarget.freePercent = 5\n';
  const wrong = await read(one + two + volume);
  expect(wrong.preview.refusals).toMatchObject([
    { sentence: expect.stringMatching(/^line 11, column 1: volumes\[0\]\.policy: .*target\.freePercent/) },
  ]);
});

test('a removal must be confirmed by its name', async () => {
  const client = machine('web1', '10.0.0.9').replace('servers', 'clients');
  const { cluster } = await read(one + two + client);
  await served.api.inject({ method: 'PUT', url: '/v1/cluster/declared', payload: { cluster } });
  expect((await read(one + two)).preview.refusals).toMatchObject([{ pointer: null, removal: 'web1' }]);
  expect((await read(one + two, ['web1'])).preview.refusals).toEqual([]);
});

test('a misspelt tag is refused where it is', async () => {
  const servers = alikeServers(2, { b1: { tags: ['ssd'] } });
  served = await serveState(buildState({ servers, volumes: {} }));
  const volume = (tag: string, policy: string) =>
    `[[volumes]]\nname = "films"\ntype = "replica 2"\nsubvolumes = 1\ntags = ["${tag}"]\n[volumes.policy]\nplacement.allowTags = "${policy}"\n`;
  const sentences = async (text: string) =>
    (await read(one + two + text)).preview.refusals.map(({ sentence }: { sentence: string }) => sentence);
  const [first, second] = await sentences(volume('sdd', 'sssd'));
  expect(first).toMatch(/^line 11, .*no slot has the tag sdd; did you mean ssd\?$/);
  expect(second).toMatch(/no slot has the tag sssd; did you mean ssd\?$/);
  expect(await sentences(volume('ssd', 'nvme'))).not.toContainEqual(expect.stringContaining('has the tag'));
});

test('the file of as many volumes as an agent reports can be applied', async () => {
  const volumes = Object.fromEntries(
    Array.from({ length: mostEntries }, (_, index) => [
      `vol${index}`,
      { kind: 'distribute' as const, bricks: [`gluster1:b1/vol${index}`] },
    ]),
  );
  served = await serveState(buildState({ servers: alikeServers(1, { b1: {} }), volumes }));
  const { text } = (await served.api.inject('/v1/cluster/file')).json();
  const { status, cluster } = await read(text);
  expect(status).toBe(200);
  await served.api.inject({ method: 'PUT', url: '/v1/cluster/declared', payload: { cluster } });
  expect(served.store.load().declaration?.cluster.volumes).toHaveLength(mostEntries);
});
