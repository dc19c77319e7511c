// Expands a volume on two zones of two servers each, with disks of different sizes. Gluster must show exactly the previewed result. Every
// obstacle must be named, and the expansion must continue once it is removed.
import { spawnSync } from 'node:child_process';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { present } from '../../../shared/lib/assert.ts';
import { defaultPolicy, type Policy } from '../../../shared/model/policy/policy.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';

const mebibyte = 1024 ** 2;
const zones = ['z1', 'z2', 'z1', 'z2'];
const name = 'vol1';

/** A policy that wants to grow while the first disks are as full as in this test, however many bricks are added. */
function policyFor(mode: Policy['mode'], maxBricks: number, rebalance: Policy['rebalance']): Policy {
  return {
    ...defaultPolicy,
    mode,
    level: { ...defaultPolicy.level, freePercent: 85 },
    forecast: null,
    target: { freePercent: 95 },
    holdSeconds: 0,
    cooldownSeconds: 0,
    limits: { maxBricks, maxSizeBytes: null, maxGrowthsPerDay: 100 },
    rebalance,
  };
}

describeLab('growth over two zones of unlike servers', () => {
  let mortar: MortarLab;
  let mountPoint: string;
  let proposal: { id: string; hash: string };

  beforeAll(async () => {
    mortar = await startMortarLab({
      name: 'zones',
      servers: zones.length,
      zones,
      diskSizeBytes: 400 * mebibyte,
      slots: ['/bricks/b1', '/bricks/b2', '/bricks/b3'],
      diskSizesBytes: [
        [600, 800, 400],
        [500, 900, 700],
        [1000, 450, 650],
        [700, 400, 1100],
      ].map((sizes) => sizes.map((size) => size * mebibyte)),
    });
    ({ mountPoint } = await makeVolume(mortar.lab.servers, { name, shape: 'replica 2', slot: '/bricks/b1' }));
    // Agents check every 30 s for changes without a sign. A new timestamp in glusterd's store triggers a check at once.
    const stir = `while :; do touch /var/lib/glusterd/vols/${name}; sleep 3; done`;
    for (const server of mortar.lab.servers) {
      await server.sh(`systemd-run --quiet --unit=stir sh -c '${stir}'`);
    }
    await mortar.lab.server(1).fillFilesystem('/bricks/b1', 60 * mebibyte);
    await mortar.until('the volume to be known', () => mortar.has(`/v1/volumes/${name}`));
  });
  afterAll(() => mortar?.stop());

  const setPolicy = async (policy: Policy) =>
    expect(await mortar.send('PUT', `/v1/volumes/${name}/policy`, policy)).toMatchObject({ status: 200 });
  const decision = async () => (await mortar.get(`/v1/volumes/${name}`)).decision;
  const decided = (kind: string) =>
    mortar.until(`the decision ${kind}`, async () => {
      const now = await decision();
      expect(now).toMatchObject({ kind });
      return now;
    });
  /** Waits until the decision is blocked for exactly these reasons. */
  const blockedBy = (what: string, reasons: readonly unknown[]) =>
    mortar.until(`${name} to be blocked by ${what}`, async () => {
      const now = await decision();
      expect(now).toMatchObject({ kind: 'blocked', reasons });
      return now;
    });
  const grown = (bricks: number) =>
    mortar.until(
      `a growth to ${bricks} bricks that is done`,
      async () => {
        const { items } = await mortar.get(`/v1/plans?volume=${name}`);
        const isWanted = ({ status, after, before }: Growth) =>
          status === 'done' && after.bricks === bricks && before.bricks < bricks;
        const found = items.find(isWanted);
        if (found !== undefined) return found;
        const { status, steps } = await mortar.get(`/v1/plans/${items[0]?.id}`);
        throw new Error(`the newest plan is ${status}: ${JSON.stringify(steps)}`);
      },
      120_000,
    );

  test('a stopped peer blocks it and is named, and once it is started there is a proposal', async () => {
    const four = mortar.lab.server(4);
    await four.sh('systemctl stop glusterd');
    await setPolicy(policyFor('plan', 4, 'layout'));
    await blockedBy('the stopped peer', [
      'glusterd on gluster4 does not respond',
      expect.stringMatching(/gluster1[\w, ]* sees? gluster4 as disconnected/),
    ]);
    const preview = await mortar.send('POST', `/v1/volumes/${name}/plans`, { goal: 'grow' });
    expect(preview.body).toMatchObject({ plan: null, decision: { kind: 'blocked' } });
    await four.sh('systemctl start glusterd');
    await decided('proposed');
  });

  test('what was previewed and approved by its hash is what Gluster shows, brick by brick', async () => {
    const { body } = await mortar.send('POST', `/v1/volumes/${name}/plans`, { goal: 'grow', propose: true });
    const command = ['coordinator/cli/main.ts', 'grow', name, '--dry-run', '--json', '--url', mortar.url];
    const cli = spawnSync(process.execPath, command, { encoding: 'utf8' });
    expect(JSON.parse(cli.stdout).plan).toEqual(body.plan);
    proposal = body.plan;
    const before = await bricksOn(mortar.lab.server(1));

    const wrong = await mortar.send('POST', `/v1/plans/${proposal.id}/approve`, { hash: '0'.repeat(64) });
    expect(wrong.status).toBe(409);
    const approved = await mortar.send('POST', `/v1/plans/${proposal.id}/approve`, { hash: proposal.hash });
    expect(approved.status).toBe(200);
    expect(await grown(4)).toMatchObject({ id: proposal.id, hash: proposal.hash });

    const added = body.plan.steps.find((step: { kind: string }) => step.kind === 'add-brick').bricks;
    const expected = [
      ...before,
      ...added.map((brick: { host: string; path: string }) => `${brick.host}:${brick.path}`),
    ];
    for (const server of mortar.lab.servers) expect(await bricksOn(server)).toEqual(expected);
    const { space } = await mortar.get(`/v1/volumes/${name}`);
    expect(space.sizeBytes).toBe(body.plan.after.sizeBytes);
    await expectZonesApart(mortar);
  });

  test('a pending heal blocks it, and once it is healed it grows', async () => {
    const [one, two, three] = mortar.lab.servers as [Server, Server, Server];
    await three.sh(`mkdir -p /mnt/heal; mount -t glusterfs gluster1:/${name} /mnt/heal`);
    await one.sh(`gluster --mode=script volume set ${name} cluster.self-heal-daemon off`);
    await two.sh(`kill -9 "$(cat /run/gluster/vols/${name}/gluster2-bricks-b1-${name}-1.pid)"`);
    await mortar.until(
      'the brick to be down',
      async () => (await mortar.get(`/v1/volumes/${name}`)).bricksUp.down === 1,
    );
    await three.sh('for i in $(seq 50); do echo "$i" >"/mnt/heal/file$i"; done');
    await setPolicy(policyFor('auto', 6, 'none'));
    await blockedBy('the brick that is down and the heals', [
      'gluster2:/bricks/b1/vol1-1 is down',
      'gluster1:/bricks/b1/vol1-1 has pending heals',
    ]);
    await one.sh(`gluster --mode=script volume start ${name} force`);
    await blockedBy('the heals alone', ['gluster1:/bricks/b1/vol1-1 has pending heals']);
    expect(await bricksOn(one)).toHaveLength(4);

    await one.sh(`gluster --mode=script volume set ${name} cluster.self-heal-daemon on`);
    await grown(6);
    await expectIntact(async () =>
      expect((await three.sh('cat /mnt/heal/file*')).trim().split('\n')).toHaveLength(50),
    );
    await expectZonesApart(mortar);
  });

  test('a rebalance of another program blocks it, and once that has ended it grows without a task of its own', async () => {
    const one = mortar.lab.server(1);
    // Without directories, the fix-layout can end before its process is suspended.
    await one.sh(`cd ${mountPoint}; mkdir $(seq -f directory%g 10)`);
    await setPolicy(policyFor('plan', 8, 'layout'));
    const { plan } = await decided('proposed');
    const [daemon] = await Promise.all([
      holdRebalance(one),
      one.sh(`gluster --mode=script volume rebalance ${name} fix-layout start`),
    ]);
    await blockedBy('the rebalance', ['a rebalance of vol1 is running on gluster1']);
    const { hash } = await mortar.get(`/v1/plans/${plan}`);
    const refused = await mortar.send('POST', `/v1/plans/${plan}/approve`, { hash });
    expect(refused).toMatchObject({
      status: 409,
      body: { detail: expect.stringContaining('a rebalance of vol1 is running on gluster1') },
    });
    const { taskId } = (await mortar.get(`/v1/volumes/${name}`)).rebalance;

    await one.sh(`kill -CONT ${daemon}`);
    await decided('proposed');
    expect((await mortar.send('POST', `/v1/plans/${plan}/approve`, { hash })).status).toBe(200);
    await grown(8);
    const { rebalance } = await mortar.get(`/v1/volumes/${name}`);
    expect(rebalance).toMatchObject({ status: 'completed' });
    expect(rebalance.taskId).toBe(taskId);
    await expectZonesApart(mortar);
  });

  test('a disk that has grown is used before any brick is added', async () => {
    const [one, two] = mortar.lab.servers as [Server, Server];
    const before = await spaceOf(one, mountPoint);
    one.growDisk(1, 1600 * mebibyte);
    two.growDisk(1, 1600 * mebibyte);
    await setPolicy(policyFor('plan', 10, 'none'));
    // Waits for both disks: a proposal for the first one is replaced as soon as the second one is seen.
    const { id, hash } = await mortar.until('a proposal to grow what is there', async () => {
      const { items } = await mortar.get(`/v1/plans?volume=${name}&status=proposed`);
      return (
        items.find(
          ({ before, after, progress }: Growth) => before.bricks === after.bricks && progress.total === 2,
        ) ?? null
      );
    });
    expect((await mortar.send('POST', `/v1/plans/${id}/approve`, { hash })).status).toBe(200);
    await mortar.until(
      'the filesystems to be grown',
      async () => (await mortar.get(`/v1/plans/${id}`)).status === 'done',
    );
    expect(await bricksOn(one)).toHaveLength(8);
    expect((await spaceOf(one, mountPoint)).sizeBytes).toBeGreaterThan(before.sizeBytes + 900 * mebibyte);
  });
});

interface Growth {
  status: string;
  before: { bricks: number };
  after: { bricks: number };
  progress: { total: number };
}

/** Returns the bricks of the volume as listed by a server's own glusterd, in its order. */
async function bricksOn(server: Server): Promise<string[]> {
  const xml = await server.sh(`gluster --mode=script --xml volume info ${name}`);
  return [...xml.matchAll(/<name>([^<]+:\/[^<]+)<\/name>/g)].map(([, brick]) => present(brick, 'a brick'));
}

/** Checks that each pair of bricks has one in each zone, and that no two bricks share a disk. */
async function expectZonesApart(mortar: MortarLab): Promise<void> {
  const bricks = await bricksOn(mortar.lab.server(1));
  const zoneOf = (brick: string | undefined) =>
    zones[mortar.lab.servers.findIndex((server) => brick?.startsWith(`${server.name}:`))];
  for (let first = 0; first < bricks.length; first += 2) {
    expect([zoneOf(bricks[first]), zoneOf(bricks[first + 1])].sort()).toEqual(['z1', 'z2']);
  }
  const disks = bricks.map((brick) => brick.slice(0, brick.lastIndexOf('/')));
  expect(new Set(disks).size).toBe(bricks.length);
}

/**
 * Suspends the rebalance process of the server as soon as it listens and returns its PID, so the rebalance runs until the process is
 * resumed. Otherwise glusterd could not connect to it, and would miss its end. Selects the child of PID 1, because the command that starts
 * the rebalance waits for the process from which it forks.
 */
async function holdRebalance(server: Server): Promise<string> {
  // In one shell, because a small rebalance is over within moments. 00010000 marks a socket that listens.
  const pid = await server.sh(`for n in $(seq 6000); do
      pid=$(pgrep -P 1 -f 'volfile-id rebalance/${name}') &&
        socket=$(tr '\\0' '\\n' </proc/$pid/cmdline | grep -o '/run/gluster/.*socket$') &&
        grep -q " 00010000 .*$socket" /proc/net/unix && kill -STOP $pid && echo $pid && exit
      sleep 0.01
    done
    exit 1`);
  return pid.trim();
}
