// Declared firewalls on three real servers. Only strangers are blocked, and rules that would isolate servers are reverted, whatever fails
// in the meantime. The tables of other programs are unchanged after a thousand updates.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { connectByTcp } from '../../../agent/mesh/tcp-probe.ts';
import {
  renderRules,
  rulesOf,
  transactionOf,
} from '../../../agent/privileged/configuration/firewall/firewall-rules.ts';
import { compileFirewall } from '../../../coordinator/core/configuration/firewall-allow-list.ts';
import { present } from '../../../shared/lib/assert.ts';
import type { DeclaredFirewall } from '../../../shared/model/declared/declared-firewall.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { createRandom } from '../../simulation/random.ts';
import { declare } from '../../support/clusters/declare.ts';
import { randomCases } from '../../support/random/random-cases.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';

const firewall: DeclaredFirewall = { manage: true, allow: [], nats_on: [], nats_port: 4222 };
const probeMs = 1_500;

/** Tables as other programs create them. The handles in the listing show whether a table was recreated. */
const othersTables = `
  nft add table ip filter
  nft add chain ip filter INPUT '{ type filter hook input priority 0; policy accept; }'
  nft add rule ip filter INPUT iifname lo ip saddr 127.0.0.0/8 accept
  nft add rule ip filter INPUT tcp dport 22 accept
  nft add table inet others
  nft add set inet others known '{ type ipv4_addr; flags interval; elements = { 192.0.2.0/24, 198.51.100.7 }; }'
  nft add chain inet others guard
  nft add chain inet others input '{ type filter hook input priority 10; policy accept; }'
  nft add rule inet others input ip saddr @known jump guard
  nft add rule inet others guard udp dport 53 drop`;
const listOthers = 'nft -a list table ip filter; nft -a list table inet others';

describeLab('pushed firewalls', () => {
  let mortar: MortarLab;
  let servers: readonly Server[];
  let [first, second, third]: Server[] = [];
  let others: string[];
  /** Runs during the trial of the rules, which takes a while. */
  let manyPushes: Promise<string>;

  const declared = (
    walls: Partial<DeclaredFirewall> | null,
    addressOf = (server: Server) => server.address,
  ) => ({
    ...declare(Object.fromEntries(servers.map((server) => [server.name, addressOf(server)]))),
    ...(walls === null ? {} : { firewall: { ...firewall, ...walls } }),
  });
  const apply = async (cluster: object, remove: string[] = []) => {
    const { status, body } = await mortar.send('PUT', '/v1/cluster/declared', { cluster, remove });
    expect([status, body.refusals]).toEqual([200, []]);
  };
  const partOf = async (server: Server) => {
    const { taken, isTaken } = await mortar.get(`/v1/servers/${server.name}/config`);
    return isTaken ? taken.parts.firewall : null;
  };
  const everywhere = (state: string) =>
    mortar.until(`the firewall to be ${state} everywhere`, async () => {
      const parts = await Promise.all(servers.map(partOf));
      return parts.every((part) => part?.state === state && part.unconfirmed === null);
    });
  const listing = (server: Server) => server.sh('nft -s list table inet mortar 2>/dev/null || true');
  const seesOthersOf = (server: Server) => server.sh(listOthers);
  const knock = (server: Server) => connectByTcp(server.address, 24_007, probeMs);
  const reaches = (from: Server, to: Server) =>
    from.sh(
      `timeout 3 sh -c 'exec 3<>/dev/tcp/${to.address}/24007' 2>/dev/null && echo yes || echo no`.replace(
        'sh -c',
        'bash -c',
      ),
    );

  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'firewall', servers: 3, slots: [] });
    ({ servers } = mortar.lab);
    [first, second, third] = servers as [Server, Server, Server];
    await Promise.all(servers.map((server) => server.sh(othersTables)));
    others = await Promise.all(servers.map(seesOthersOf));
  });
  afterAll(() => mortar?.stop());

  test('keep strangers out, and let servers, what is allowed, and each server’s own address in', async () => {
    const [one, two] = [present(first, 'a first server'), present(second, 'a second one')];
    expect(await knock(one)).toBe('open');
    await apply(declared({}));
    await everywhere('applied');
    expect(await knock(one)).toBe('timeout');
    expect([await reaches(two, one), await reaches(one, one)]).toEqual(['yes\n', 'yes\n']);
    expect(await one.sh('gluster --mode=script pool list | grep -c Connected')).toBe('3\n');
    await apply(declared({ allow: [`${mortar.lab.hostAddress}`] }));
    await everywhere('applied');
    expect(await knock(one)).toBe('open');
    expect(await Promise.all(servers.map(seesOthersOf))).toEqual(others);
  });

  test('are put back where an operator edits them, even if another program flushes all tables', async () => {
    const one = present(first, 'a first server');
    const before = await listing(one);
    // Both at the same time; each is restored within some seconds.
    const two = present(second, 'a second server');
    await one.sh('nft add rule inet mortar strangers tcp dport 22 drop');
    await two.sh('nft delete table inet mortar');
    await mortar.until('the rule to be gone', async () => (await listing(one)) === before);
    await mortar.until('the table to be back', async () => (await listing(two)) === before);
  });

  test('are taken back where servers would be cut off: with the coordinator gone, with power lost, with the agent gone', async () => {
    const [one, two, three] = [present(first, 'one'), present(second, 'two'), present(third, 'three')];
    const before = await Promise.all(servers.map(listing));
    manyPushes = pushMany(one);
    // Each server gets a second address, which is declared, but still sends from the first.
    const added = (server: Server) => server.address.replace(/\d+$/, (last) => `${Number(last) + 100}`);
    await Promise.all(servers.map((server) => server.sh(`ip address add ${added(server)}/24 dev host0`)));
    await mortar.until('the second addresses to be reported', async () => {
      const { status, body } = await mortar.send('POST', '/v1/cluster/declared/preview', {
        ...{ cluster: declared({}, added), remove: [] },
      });
      return status === 200 && body.refusals.length === 0;
    });
    await apply(declared({}, added));
    await mortar.until('the new rules on trial everywhere', async () => {
      const now = await Promise.all(servers.map(listing));
      return now.every((text, index) => text !== before[index] && text.includes(added(one)));
    });
    expect(await reaches(two, one)).toBe('no\n');
    await Promise.all([
      mortar.stopCoordinator('SIGKILL'),
      three.sh('systemctl kill --signal KILL mortar-agent; systemctl stop mortar-agent'),
      two.powerCut(),
    ]);
    await two.boot();
    for (const [index, server] of servers.entries()) {
      await mortar.until(
        `the rules before to be back on ${server.name}`,
        async () => (await listing(server)) === before[index],
        60_000,
      );
    }
    expect(await reaches(three, one)).toBe('yes\n');
    await mortar.startCoordinator();
    await three.sh('systemctl start mortar-agent');
    await mortar.until('the findings', async () => {
      const { items } = await mortar.get('/v1/findings?code=firewall-reverted');
      return items.length === 3;
    });
    await apply(declared({}));
    await everywhere('applied');
    await mortar.until('the findings to end with the right addresses', async () => {
      const { items } = await mortar.get('/v1/findings?code=firewall-reverted');
      return items.length === 0;
    });
    // The earlier repair is still reported.
    await mortar.until('the repair to be told', async () => {
      const { items } = await mortar.get('/v1/findings?code=configuration-drift');
      return items.some(({ sentence }: { sentence: string }) =>
        /^Mortar’s table of nftables on gluster1 was changed by hand .* restored at /.test(sentence),
      );
    });
    expect(await seesOthersOf(one)).toBe(others[0]);
    expect(await seesOthersOf(three)).toBe(others[2]);
  });

  test('go away with the table in the declaration', async () => {
    await apply(declared(null), ['firewall']);
    await everywhere('applied');
    expect(await Promise.all(servers.map(listing))).toEqual(['', '', '']);
    expect(await knock(present(first, 'a first server'))).toBe('open');
  });

  test('leave the tables of others byte for byte what they were, over a thousand generated pushes', async () => {
    expect(await manyPushes).toBe('table inet mortar\ntable inet others\ntable ip filter\n');
  });
});

/** Applies a thousand updates in a separate network namespace, where they do not affect this server's packets. Returns its final tables. */
async function pushMany(server: Server): Promise<string> {
  const pushes = Array.from({ length: randomCases(1_000) }, (_, index) => generatedPush(index));
  const path = '/tmp/pushes';
  await server.sh(`rm -rf ${path}; mkdir ${path}`);
  await server.writeFile(`${path}/all`, pushes.join('\f'));
  // Handles are never reused, so the final listing shows whether a table was changed in between.
  const script = `set -eu
    cd ${path}
    awk 'BEGIN { RS = "\\f" } { printf "%s", $0 > sprintf("push-%04d", NR) }' all
    ${othersTables}
    before=$(${listOthers})
    for push in push-*; do
      nft -f $push || { echo "nft refuses $push"; exit 1; }
    done
    [ "$(${listOthers})" = "$before" ] || { echo 'another table was changed'; exit 1; }
    nft list tables | sort`;
  await server.writeFile(`${path}/script`, script);
  return server.sh(`unshare --net sh ${path}/script`);
}

/** Returns the table for a server of a generated cluster. */
function generatedPush(index: number): string {
  const random = createRandom(`push ${index}`);
  const byte = () => random.between(0, 255);
  const machines = Object.fromEntries(
    Array.from({ length: random.between(1, 12) }, (_, at) => [
      `server${at}`,
      random.between(0, 3) === 0 ? `fd00::${byte().toString(16)}:${at}` : `10.${byte()}.${byte()}.${at + 1}`,
    ]),
  );
  const allow = Array.from(
    { length: random.between(0, 6) },
    () =>
      [
        `10.${byte()}.0.0/16`,
        `10.${byte()}.${byte()}.0/24`,
        `192.168.7.${byte()}`,
        `fd00:${byte().toString(16)}::/32`,
        '10.0.0.0/8',
        '::/0',
      ][random.between(0, 5)] as string,
  );
  const nats_on = (random.between(0, 1) === 0 ? [] : ['server0']) as ServerName[];
  const cluster = {
    ...declare(machines),
    firewall: { ...firewall, allow, nats_on, nats_port: random.between(1, 65_535) },
  };
  const content = present(compileFirewall(cluster)('server0' as ServerName), 'a firewall');
  const from = random.between(1_024, 60_000);
  return transactionOf(
    renderRules(
      rulesOf(content, [
        [24_007, 24_007],
        [from, random.between(from, 65_535)],
      ]),
    ),
  );
}
