// Declarations as people write them, and large ones.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readClusterToml } from '../../../coordinator/cli/cluster-toml.ts';

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'mortar-cluster-toml-'));
});
afterAll(() => rm(folder, { recursive: true }));

async function read(text: string | Buffer) {
  const path = join(folder, 'cluster.toml');
  await writeFile(path, text);
  return (await readClusterToml(path)).cluster;
}

const machine = (name: string, address: string) => `[[servers]]\nname = "${name}"\naddress = "${address}"\n`;
const one = machine('GLUSTER1', '10.0.0.1');
const volume = '[[volumes]]\nname = "films"\ntype = "Replica 2"\nsize = "1.5TB"\n';

test('options without quotes, paths with a slash and lists as text are read', async () => {
  const mount = '[[mounts]]\nvolume = "films"\non = "gluster1"\nat = "/mnt/films/"\noptions = "ro,noatime"\n';
  const text = `${one}${volume}[volumes.options]\nperformance.cache-size = "1GB"\nperformance.readdir-ahead = true\n${mount}`;
  const expected = {
    servers: [{ name: 'gluster1' }],
    volumes: [{ options: { 'performance.cache-size': '1GB', 'performance.readdir-ahead': 'on' } }],
    mounts: [{ on: ['gluster1'], at: '/mnt/films', options: ['ro', 'noatime'] }],
  };
  expect(await read(text)).toMatchObject(expected);
  expect(await read(Buffer.from(`\ufeff${text}`, 'utf16le'))).toMatchObject(expected);
});

test('the option of a volume that is wrong is named with its line', async () => {
  const text = `${one}${volume}[volumes.options]\nperformance.cache-sise = "1GB"\n`;
  await expect(read(text)).rejects.toThrow(/line 9, column 1: .*did you mean performance.cache-size\?/);
});

test.each(['200', '"200"', '214748364800', '1.5'])(
  'the size %s of a share is refused with an example',
  async (size) => {
    const text = `${one}[[shares]]\nname = "photos"\nvolume = "films"\nsize = ${size}\n`;
    await expect(read(text)).rejects.toThrow(
      /line 7, .*invalid size ".*": add a unit, for example (\S+GiB|214748364800B for 200 GiB)$/,
    );
  },
);

test.each(['// exported today\n{}', '\n# exported today\n{"servers": []}'])(
  'the comment in the JSON %j is named, and not taken for TOML',
  async (text) => {
    await expect(read(text)).rejects.toThrow(/invalid JSON: line \d, column 1: remove the comment/);
  },
);

test('the output of mortar export is read, and keys beside a cluster are named', async () => {
  const cluster = { servers: [{ name: 'gluster1', address: '10.0.0.1' }] };
  for (const frame of [{ cluster }, { cluster, omissions: ['gluster2: no address'] }])
    expect(await read(JSON.stringify(frame))).toMatchObject(cluster);
  const table = '[cluster]\nname = "ours"\n';
  await expect(read(`${table}${one}${volume}`)).rejects.toThrow(/line 1, column 1: unknown key cluster/);
  const wrong = read(JSON.stringify({ cluster, volumes: [] }, null, 2));
  await expect(wrong).rejects.toThrow(/line 2, column 3: unknown key cluster/);
});

test('1,000 servers and 10,000 disks are read, and one server more is refused by number', async () => {
  const servers = Array.from({ length: 1_000 }, (_, index) => {
    const disks = Array.from(
      { length: 10 },
      (_, disk) => `[[servers.disks]]\nserial = "S${index}-${disk}"\nmount = "/bricks/d${disk}"\n`,
    );
    return machine(`s${index}`, `10.1.${index >> 8}.${index & 255}`) + disks.join('');
  }).join('');
  expect((await read(servers)).servers.flatMap(({ disks }) => disks)).toHaveLength(10_000);
  const more = read(servers + machine('more', '10.2.0.1'));
  await expect(more).rejects.toThrow(/servers has 1001 entries; the limit is 1000$/);
});
