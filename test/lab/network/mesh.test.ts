// The mesh on four real servers. Each problem is created with the kernel's own tools. Its finding must appear within seconds, and disappear
// after the repair.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';

/** A server of the lab, and the problem that is created on it. */
interface Trouble {
  what: string;
  strike: (servers: readonly [Server, Server, Server, Server], natsPort: number) => Promise<unknown>;
  mend: (servers: readonly [Server, Server, Server, Server]) => Promise<unknown>;
  /** Code, subject, and a word of the sentence. */
  code: string;
  subject: number;
  says: (name: (index: number) => string) => RegExp;
}

const drop = (server: Server, chain: string, rule: string) =>
  server.sh(`nft add table inet trouble
    nft add chain inet trouble ${chain} '{ type filter hook ${chain} priority -10; }'
    nft add rule inet trouble ${chain} ${rule} drop`);
const noDrop = (server: Server) => server.sh('nft delete table inet trouble');

/** Matches the end of a sentence that names the added rule. */
const byRule = (server: string, begin: string) =>
  `on ${server} the rule "${begin} .* drop" in chain input of table inet trouble drops it`;

const troubles: Trouble[] = [
  {
    what: 'a server’s network is cut',
    strike: async ([, , , four]) => four.cutNetwork(),
    mend: async ([, , , four]) => four.healNetwork(),
    code: 'server-dead',
    subject: 4,
    says: () => /none of 3 other servers can reach it/,
  },
  {
    what: 'a server is cut off from NATS alone',
    strike: ([, , three], natsPort) => drop(three, 'output', `tcp dport ${natsPort}`),
    mend: ([, , three]) => noDrop(three),
    code: 'server-off-bus',
    subject: 3,
    says: () => /glusterd there responds to /,
  },
  {
    what: 'a firewall drops one other server',
    strike: ([one, two]) => drop(one, 'input', `ip saddr ${two.address} tcp dport 24007 tcp flags syn`),
    mend: ([one]) => noDrop(one),
    code: 'path-blocked',
    subject: 1,
    says: (name) =>
      new RegExp(
        `^${name(2)} cannot reach ${name(1)}:24007, but 2 other servers can.*${byRule(name(1), 'ip saddr')}`,
      ),
  },
  {
    what: 'on one server a name means another server',
    strike: ([one, two, three]) =>
      two.sh(`cp /etc/hosts /etc/hosts.before
        sed 's/^${one.address}\\s.*/${three.address} ${one.name}/' /etc/hosts.before >/etc/hosts`),
    mend: ([, two]) => two.sh('cat /etc/hosts.before >/etc/hosts'),
    code: 'name-disagrees',
    subject: 1,
    says: (name) =>
      new RegExp(`on ${name(2)}, the name ${name(1)} resolves to .* \\(${name(3)}\\) instead of`),
  },
  {
    what: 'a firewall drops a server’s traffic to itself',
    strike: ([one]) => drop(one, 'input', `iif lo ip daddr ${one.address} tcp dport 24007`),
    mend: ([one]) => noDrop(one),
    code: 'own-address-blocked',
    subject: 1,
    says: (name) => new RegExp(`loopback interface \\(lo\\); ${byRule(name(1), 'iif "lo" ip daddr')}`),
  },
  {
    what: 'a brick port is closed to one other server',
    strike: ([one, two]) => drop(one, 'input', `ip saddr ${two.address} tcp dport 49152-60999 tcp flags syn`),
    mend: ([one]) => noDrop(one),
    code: 'brick-port-blocked',
    subject: 1,
    says: (name) =>
      new RegExp(
        `^${name(2)} cannot reach the brick port \\d+ of ${name(1)}.*${byRule(name(1), 'ip saddr')}`,
      ),
  },
];

describeLab('the mesh of four servers', () => {
  let mortar: MortarLab;
  const servers = () => mortar.lab.servers as unknown as readonly [Server, Server, Server, Server];
  const name = (index: number) => servers()[index - 1]?.name ?? '';

  const mesh = () => mortar.get('/v1/mesh');
  const isWell = async () => {
    const { conclusions, items } = await mesh();
    const readings = items.map((item: { readings: { reach: string }[] }) => item.readings);
    return (
      conclusions.length === 0 &&
      readings.length === 4 &&
      readings.every(
        (each: { reach: string }[]) => each.length === 4 && each.every(({ reach }) => reach === 'answers'),
      )
    );
  };

  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'mesh', servers: 4, slots: ['/bricks/b1'] });
    const [one] = servers();
    const bricks = servers()
      .slice(0, 3)
      .map((server) => `${server.name}:/bricks/b1/films`);
    await one.sh(`gluster --mode=script volume create films replica 3 ${bricks.join(' ')}
      gluster --mode=script volume start films`);
    await mortar.until('every server to reach every other', isWell);
    await mortar.until('the brick ports to be probed', async () => {
      const { items } = await mesh();
      return items.every(({ readings }: { readings: { server: string; open: number[] }[] }) =>
        readings.every(({ server, open }) => server === name(4) || open.length === 1),
      );
    });
  });
  afterAll(() => mortar?.stop());

  test('probes leave no trace in Gluster’s logs', async () => {
    const [one] = servers();
    // The agent's own queries to glusterd are logged too, at any time.
    const logged = async () =>
      (await one.sh('cat /var/log/glusterfs/glusterd.log /var/log/glusterfs/bricks/*.log'))
        .split('\n')
        .filter((line) => !/Received .* req/.test(line));
    const before = new Set(await logged());
    const [port] = (await one.sh(`ss -Hltnp | grep glusterfsd`)).match(/(?<=:)\d+/) ?? [];
    await one.sh(`nft add table inet probes
      nft add chain inet probes input '{ type filter hook input priority 0; }'
      nft add rule inet probes input tcp flags syn tcp dport 24007 counter
      nft add rule inet probes input tcp flags syn tcp dport ${port} counter`);
    await mortar.until('probes of glusterd and of the brick', async () => {
      const counted = [...(await one.sh('nft list table inet probes')).matchAll(/packets (\d+)/g)];
      return counted.length === 2 && counted.every(([, packets]) => Number(packets) > 3);
    });
    await one.sh('nft delete table inet probes');
    expect((await logged()).filter((line) => !before.has(line))).toEqual([]);
  });

  for (const { what, strike, mend, code, subject, says } of troubles) {
    test(`${what}: ${code}`, async () => {
      const natsPort = Number(new URL(mortar.natsUrl).port);
      await strike(servers(), natsPort);
      try {
        await mortar.until(
          `${code} of ${name(subject)} and nothing else of the mesh`,
          async () => {
            const { conclusions } = await mesh();
            const { items } = await mortar.get(`/v1/findings?code=${code}`);
            return (
              conclusions.length === 1 &&
              items.length === 1 &&
              items[0].subject === name(subject) &&
              says(name).test(items[0].sentence)
            );
          },
          // A blocked port is found within seconds. The rule is found by the server's next full look at the latest.
          45_000,
        );
      } finally {
        await mend(servers());
      }
      await mortar.until('the mesh to be well again', isWell, 30_000);
    });
  }
});
