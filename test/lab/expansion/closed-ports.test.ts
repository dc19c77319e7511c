// Expansions behind firewalls, and the proof that ends them. The first server also routes between the client and the third one, so its
// forward chain is a firewall that neither end can read.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { Answer } from '../../support/runtime/coordinator-process.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { makeVolume, mountCommand, type Shape } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { untilFindings } from '../machinery/operator/terminal.ts';
import type { Server } from '../machinery/servers/server.ts';
import { carryOut, type MortarLab, startMortarLab, startPlan, untilReported } from '../mortar.ts';

const mebibyte = 1024 ** 2;
const written = 'a test file was written to the new bricks, read and removed';

describeLab('new bricks', () => {
  let mortar: MortarLab;
  let [router, second, third, client] = [] as unknown as [Server, Server, Server, Server];

  beforeAll(async () => {
    mortar = await startMortarLab({
      name: 'closed-ports',
      servers: 4,
      clients: 1,
      diskSizeBytes: 304 * mebibyte,
    });
    [router, second, third, client] = mortar.lab.servers as [Server, Server, Server, Server];
    await router.sh(`sysctl -qw net.ipv4.ip_forward=1 net.ipv4.icmp_ratelimit=0
      for each in /proc/sys/net/ipv4/conf/*/send_redirects; do echo 0 >$each; done`);
    await client.sh(`ip route add ${third.address} via ${router.address}`);
    await third.sh(`ip route add ${client.address} via ${router.address}`);
    for (const name of ['films', 'music']) {
      await create(name, 'replica 3');
      await client.sh(`mkdir /mnt/${name}; ${mountCommand(second, name, `/mnt/${name}`)}`);
      await router.sh(`head -c ${60 * mebibyte} /dev/zero >/mnt/${name}/old/large`);
    }
  });
  afterAll(() => mortar?.stop());

  async function create(name: string, shape: Shape): Promise<void> {
    await makeVolume(mortar.lab.servers, { name, shape, slot: '/bricks/b1' });
    await router.sh(`mkdir -p /mnt/${name}/old/inner; echo kept >/mnt/${name}/old/inner/file`);
    await untilReported(mortar, name, 3);
  }

  /** Allows only the ports that the bricks of `holder` have now, as many operators do. */
  async function narrow(on: Server, holder: Server, hook: string, verdict: string): Promise<void> {
    const used = await holder.sh(
      `ss -Hltnp | awk '/glusterfsd/ { sub(/.*:/, "", $4); print $4 }' | paste -sd,`,
    );
    await on.sh(`nft 'add table inet own; flush table inet own
      add chain inet own wall { type filter hook ${hook} priority 0; }
      add rule inet own wall iif lo accept
      add rule inet own wall tcp dport { ${used.trim()} } accept
      add rule inet own wall tcp flags syn / syn,ack tcp dport 49152-60999 ${verdict}'`);
  }

  const open = (on: Server) => on.sh('nft delete table inet own');
  const expand = (name: string) => mortar.send('PUT', `/v1/volumes/${name}/policy`, eagerPolicy(6));
  const stepOf = (plan: Answer, kind: string): Answer =>
    plan.steps.find((each: Answer) => each.step.kind === kind).progress;

  /** Resolves with the plan of `name` once its text matches. */
  const untilPlan = (name: string, pattern: RegExp): Promise<Answer> =>
    mortar.until(`the plan of ${name} to match ${pattern}`, async () => {
      const [{ id }] = (await mortar.get(`/v1/plans?volume=${name}`)).items;
      const plan = await mortar.get(`/v1/plans/${id}`);
      const text = JSON.stringify({ plan: plan.status, steps: plan.steps });
      if (pattern.test(text)) return plan;
      throw new MortarError('conflict', text);
    });

  async function expectWorking(name: string, bricks: number): Promise<void> {
    const script = `cd /mnt/${name}/old; for n in $(seq 12); do echo $n >$$-$n || exit; done; cat inner/file`;
    await expectIntact(async () => expect(await client.sh(script)).toBe('kept\n'));
    expect(await router.sh(`gluster volume info ${name} | grep -c '^Brick[0-9]'`)).toBe(`${bricks}\n`);
  }

  async function expectDone(name: string): Promise<void> {
    const plan = await untilPlan(name, /"plan":"(done|failed)"/);
    expect(plan.status, JSON.stringify(plan.steps)).toBe('done');
    expect(stepOf(plan, 'prove-expansion').message).toContain(written);
    await expectWorking(name, 6);
  }

  test('wait for a rule on a server, which is a warning before', async () => {
    await narrow(second, second, 'input', 'drop');
    await untilFindings(mortar, 'brick-range-closed', [second.name]);
    await expand('films');
    await untilPlan(
      'films',
      /is blocked: on gluster2 the rule [^,]*.*49152-60999 drop.* in chain wall of table inet own/,
    );
    await expectWorking('films', 3);

    await open(second);
    await expectDone('films');
    await untilFindings(mortar, 'brick-range-closed', []);
  });

  test('wait for a firewall between the hosts, however it answers, and for a rule on the client', async () => {
    await narrow(router, third, 'forward', 'reject with tcp reset');
    await expand('music');
    await untilPlan('music', /gluster4 cannot reach ports .* of gluster3 \(rejected\)/);
    await narrow(router, third, 'forward', 'drop');
    await untilPlan('music', /gluster4 cannot reach ports .* of gluster3 \(no response\)/);
    await narrow(router, third, 'forward', 'reject');
    await untilPlan('music', /gluster4 cannot reach ports .* of gluster3 \(rejected\)/);
    await expectWorking('music', 3);

    // No probe meets this port.
    await client.sh(`nft 'add table inet own; add chain inet own wall { type filter hook output priority 0; }
      add rule inet own wall tcp dport 49200 drop'`);
    await untilPlan('music', /traffic from gluster4 to the brick port 49200 of .* is blocked/);
    await open(router);
    await expectWorking('music', 3);
    await open(client);
    await expectDone('music');
  });

  test.each([
    ['plain', 'replica 3', 'true', written],
    ['coded', 'disperse 2+1', 'gluster volume set coded auth.allow 192.0.2.1', written],
    [
      'limited',
      'arbiter',
      'gluster volume quota limited enable; gluster volume quota limited limit-usage / 10GB',
      written,
    ],
    [
      'frozen',
      'replica 3',
      'gluster volume set frozen features.read-only on',
      'not proved: that the new bricks store a file, because the volume is read-only',
    ],
  ] as const)('are proved without a trace on the volume %s', async (name, shape, prepare, result) => {
    await create(name, shape);
    await router.sh(prepare);
    const plan = await carryOut(mortar, `/v1/volumes/${name}/plans`, { goal: 'grow' });
    const proof = stepOf(plan, 'prove-expansion');
    expect(proof.message).toContain('opened 3 directories and read 1 file');
    expect(proof.message).toContain(result);
    expect(JSON.stringify(plan)).not.toContain('ports-unproved');

    const times = await second.sh(`mkdir /mnt/${name}; ${mountCommand(second, name, `/mnt/${name}`)}
      stat -c '%.3Y %.3Z' /mnt/${name}; umount /mnt/${name}`);
    const proofBegan = new Date(proof.orderedAt).getTime() / 1_000;
    expect(times.split(' ').filter((time) => !(Number(time) < proofBegan))).toEqual([]);
    for (const server of [router, second, third])
      expect(await server.sh("find /bricks -name '.mortar-proof*'")).toBe('');
    await router.sh(`umount /mnt/${name}; gluster --mode=script volume stop ${name}`);
  });

  test('are not done while a client without an agent misses them', async () => {
    await create('books', 'replica 3');
    await client.sh(
      `systemctl stop mortar-agent; mkdir /mnt/books; ${mountCommand(second, 'books', '/mnt/books')}`,
    );
    await mortar.until('the preview to name the client', async () => {
      const { body } = await mortar.send('POST', '/v1/volumes/books/plans', { goal: 'grow' });
      return JSON.stringify(body).includes('no agent probes the ports of the new bricks from gluster4');
    });
    await third.sh(`nft 'add table inet own; add chain inet own wall { type filter hook input priority 0; }
      add rule inet own wall ip saddr ${client.address} tcp dport 49200-49210 drop'`);
    await narrow(router, third, 'forward', 'drop');
    await startPlan(mortar, '/v1/volumes/books/plans', { goal: 'grow' });
    await untilPlan('books', /traffic from gluster4 to the brick ports 49200-49210 of gluster3 is blocked/);

    await open(third);
    await untilPlan('books', /gluster4 has not connected to the new brick gluster3:/);
    await untilFindings(mortar, 'new-bricks-unreached', ['books']);
    await open(router);
    await expectDone('books');
    await untilFindings(mortar, 'new-bricks-unreached', []);
  });
});
