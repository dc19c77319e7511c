// Clusters without a free slot get their disks from a provider: for expansions while a client keeps writing, and for a declared volume on bare
// servers. The lab's own spare disks play the part of new ones.
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact, expectVerified } from '../machinery/clients/expect-intact.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { makeVolume, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { withRetries } from '../machinery/wait.ts';
import {
  type MortarLab,
  type MortarLabOptions,
  planLimitMs,
  startMortarLab,
  writerProgram,
} from '../mortar.ts';

const mebibyte = 1024 ** 2;
const diskSizeBytes = 640 * mebibyte;

/** Assigns the disks of each server in their order. A new disk is ready at the second look. The test enlarges the devices themselves. */
const program = (state: string, devices: readonly string[]) => `#!/usr/bin/python3
import json, os, sys
STATE = "${state}"
request = json.load(sys.stdin)
disks = json.load(open(STATE)) if os.path.exists(STATE) else []
name = request.get("name")
if request["action"] == "create" and not any(disk["name"] == name for disk in disks):
    used = [disk["device"] for disk in disks if disk["server"] == request["server"]]
    free = [device for device in ${JSON.stringify(devices)} if device not in used]
    if not free:
        sys.exit("no disk is left")
    disks.append({"name": name, "server": request["server"], "sizeBytes": ${diskSizeBytes}, "device": free[0], "ready": False})
elif request["action"] == "enlarge":
    next(disk for disk in disks if disk["name"] == name)["sizeBytes"] = request["sizeBytes"]
else:
    print(json.dumps({"disks": disks, "price": {"perGib": 0.1, "currency": "EUR"}}))
    for disk in disks:
        disk["ready"] = True
json.dump(disks, open(STATE, "w"))
`;

/** Starts a lab whose provider assigns `devices`. `settings` are more lines of its table. */
async function startWithProvider(
  options: MortarLabOptions,
  devices: readonly string[],
  settings: readonly string[],
): Promise<MortarLab> {
  const command = join(directory, options.name);
  await writeFile(command, program(`${command}.json`, devices), { mode: 0o755 });
  const coordinatorLines = [
    '[disks]',
    `command = "${command}"`,
    'size = "640MiB"',
    'monthly_cost = 10',
    ...settings,
  ];
  return startMortarLab({ ...options, diskSizeBytes, coordinatorLines });
}

let directory: string;
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-provider-'));
});
afterAll(() => rm(directory, { recursive: true }));

/** How the first `count` plans of `volume` ended; one that failed with its reason. */
function endsOfPlans(mortar: MortarLab, volume: string, count: number): Promise<string[]> {
  return mortar.until(
    `${count} plans to end`,
    async () => {
      const { items } = await mortar.get(`/v1/plans?volume=${volume}`);
      const ends = items.flatMap(({ status, message }: { status: string; message: string | null }) =>
        status === 'done' ? [status] : status === 'failed' ? [`failed: ${message}`] : [],
      );
      return ends.length >= count ? ends : null;
    },
    planLimitMs,
  );
}

/** Takes more than half of a slot on both servers, which is much faster than writing files. */
async function fillSlot({ lab }: MortarLab, slot: string): Promise<void> {
  for (const server of lab.servers.slice(0, 2)) await server.fillFilesystem(slot, 240 * mebibyte);
}

describeLab('growth onto disks of a provider', () => {
  let mortar: MortarLab;
  beforeAll(async () => {
    const options = { name: 'disk-provider', servers: 2, disks: 3, slots: ['/bricks/b1'] };
    mortar = await startWithProvider(options, ['/dev/vdc', '/dev/vdd'], []);
  });
  afterAll(() => mortar?.stop());

  test('the volume grows twice while it is written to, and nothing is lost', async () => {
    const writer = mortar.lab.server(1);
    const { mountPoint } = await makeVolume(mortar.lab.servers, {
      ...{ name: 'vol1', shape: 'replica 2', slot: '/bricks/b1' },
    });
    await mortar.until('the volume to be known', () => mortar.has('/v1/volumes/vol1'));
    const before = await spaceOf(writer, mountPoint);
    const write = async (bytes: number, bytesPerSecond: number) =>
      JSON.parse(
        await writer.sh(`${writerProgram} write ${mountPoint} /opt/writer.jsonl ${bytes} ${bytesPerSecond}`),
      );
    await fillSlot(mortar, '/bricks/b1');
    expect(await mortar.send('PUT', '/v1/volumes/vol1/policy', eagerPolicy(6))).toMatchObject({
      status: 200,
    });
    const [firstWrite, first] = await Promise.all([
      write(40 * mebibyte, 2 * mebibyte),
      endsOfPlans(mortar, 'vol1', 2),
    ]);
    expect(first).toEqual(['done', 'done']);
    expect((await spaceOf(writer, mountPoint)).sizeBytes).toBeGreaterThan(1.8 * before.sizeBytes);
    await fillSlot(mortar, '/bricks/mortar-1');
    const [secondWrite, second] = await Promise.all([
      write(40 * mebibyte, 2 * mebibyte),
      endsOfPlans(mortar, 'vol1', 4),
    ]);
    expect([firstWrite.error, secondWrite.error]).toEqual([null, null]);
    expect(second).toEqual(['done', 'done', 'done', 'done']);
    expect((await spaceOf(writer, mountPoint)).sizeBytes).toBeGreaterThan(2.7 * before.sizeBytes);
    await expectVerified(writer.sh(`${writerProgram} verify ${mountPoint} /opt/writer.jsonl`));
  });

  test('each disk was created once, is mounted, and holds a brick', async () => {
    for (const server of ['gluster1', 'gluster2']) {
      const { items } = await mortar.get(`/v1/slots?server=${server}`);
      const disks = items.map(
        ({ path, disk }: { path: string; disk: { device: string; state: string } | null }) =>
          disk === null ? path : `${path} ${disk.device} ${disk.state}`,
      );
      expect(disks).toEqual([
        '/bricks/b1',
        '/bricks/mortar-1 /dev/vdc mounted',
        '/bricks/mortar-2 /dev/vdd mounted',
      ]);
    }
    const refused = await mortar.send('POST', '/v1/servers/gluster1/plans', {
      ...{ goal: 'remove-disk', mount: '/bricks/mortar-1', propose: true },
    });
    expect(JSON.stringify(refused.body)).toContain(
      'the brick /bricks/mortar-1/vol1-2 of vol1 is on the disk',
    );
  });

  test('a disk without a brick is not removed while it is mounted in another place', async () => {
    const server = mortar.lab.server(1);
    const removalSays = (words: string) =>
      mortar.until(`the preview to say "${words}"`, async () => {
        const request = { goal: 'remove-disk', mount: '/bricks/mortar-2' };
        const { body } = await mortar.send('POST', '/v1/servers/gluster1/plans', request);
        expect(body.decision.sentence).toContain(words);
        return true;
      });
    await server.sh('gluster --mode=script volume stop vol1; gluster --mode=script volume delete vol1');
    await server.sh(`mkdir /srv/other; mount /dev/vdd /srv/other; ${withRetries('umount /bricks/mortar-2')}`);
    await removalSays('the disk may be in use');
    await server.sh('umount /srv/other');
    await removalSays('can be removed');
  });
});

describeLab('bare servers without a slot', () => {
  let mortar: MortarLab;
  let client: Server;
  beforeAll(async () => {
    const options = { name: 'first-disks', servers: 3, clients: 1, isBare: true, disks: 1, slots: [] };
    mortar = await startWithProvider(options, ['/dev/vdb'], ['max_size = "2GiB"']);
    client = mortar.lab.server(3);
  });
  afterAll(() => mortar?.stop());

  const purposes = async (): Promise<string[]> =>
    (await mortar.get('/v1/plans?status=done')).items
      .map(({ purpose }: { purpose: string }) => purpose)
      .reverse();

  test('get disks and a mounted volume by one declaration', async () => {
    const machines = mortar.lab.servers.map(
      ({ name, address }) =>
        `[[${name === client.name ? 'clients' : 'servers'}]]\nname = "${name}"\naddress = "${address}"`,
    );
    const lines = [
      ...['[firewall]', ...machines],
      ...['[[volumes]]', 'name = "shared"', 'type = "replica 2"', 'subvolumes = 1'],
      ...['[volumes.options]', '"performance.cache-size" = "512MB"'],
      ...['[[mounts]]', 'volume = "shared"', `on = ["${client.name}"]`, 'at = "/dataShare"'],
    ];
    const path = join(directory, 'cluster.toml');
    await writeFile(path, lines.join('\n'));
    const apply = (flag: string) => runMortar(['apply', '-f', path, flag], { url: mortar.url });
    expect((await apply('--dry-run')).stdout).toContain(
      'with 2 new disks of 640 MiB on gluster1 and gluster2, it can be created; this costs 0.13 EUR a month',
    );
    const { code, stdout, stderr } = await apply('--wait');
    expect(code, stdout + stderr).toBe(0);
    expect(await purposes()).toEqual([
      'form a pool of 2 servers',
      'create disks for shared',
      'create shared (replica 2)',
    ]);
    await mortar.until('the mount', () => client.sh('mountpoint /dataShare'));
    await client.sh('echo "Hello! This is client1" >>/dataShare/hello.log');
    for (const server of mortar.lab.servers.slice(0, 2)) {
      expect(await server.sh('findmnt -no SOURCE,FSTYPE /bricks/mortar-1')).toMatch(/^\/dev\/vdb +xfs/);
      await expectIntact(async () =>
        expect(await server.sh('cat /bricks/mortar-1/shared-1/hello.log')).toBe('Hello! This is client1\n'),
      );
    }
  });

  test('have these disks enlarged when the volume fills, which is cheaper than new ones', async () => {
    const before = await spaceOf(client, '/dataShare');
    await client.sh(`${writerProgram} write /dataShare /opt/writer.jsonl ${20 * mebibyte} 1e9`);
    await fillSlot(mortar, '/bricks/mortar-1');
    expect(await mortar.send('PUT', '/v1/volumes/shared/policy', eagerPolicy(4))).toMatchObject({
      status: 200,
    });
    const disks = await mortar.until(
      'the provider to enlarge both disks',
      async () => {
        const all: { sizeBytes: number }[] = JSON.parse(
          await readFile(join(directory, 'first-disks.json'), 'utf8'),
        );
        return all.every(({ sizeBytes }) => sizeBytes > diskSizeBytes) && all;
      },
      planLimitMs,
    );
    expect(disks).toMatchObject([{ sizeBytes: 1024 * mebibyte }, { sizeBytes: 1024 * mebibyte }]);
    for (const server of mortar.lab.servers.slice(0, 2)) server.growDisk(1, 1024 * mebibyte);
    expect(await endsOfPlans(mortar, 'shared', 2)).toEqual(['done', 'done']);
    expect((await purposes()).slice(3)).toEqual(['enlarge the disks of shared', 'expand shared']);
    expect((await spaceOf(client, '/dataShare')).sizeBytes).toBeGreaterThan(1.6 * before.sizeBytes);
    await expectVerified(client.sh(`${writerProgram} verify /dataShare /opt/writer.jsonl`));
  });
});
