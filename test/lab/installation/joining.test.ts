// Real servers join with the documented commands, are removed from the bus, and return with a new token. Also tests a copied machine.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab } from '../machinery/describe-lab.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';

const agent = '/usr/lib/mortar/bin/node /usr/lib/mortar/agent.mjs';

describeLab('a server on the closed bus', () => {
  let mortar: MortarLab;
  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'joining', servers: 2, isBare: true, slots: [] });
  });
  afterAll(() => mortar?.stop());

  const names = async (): Promise<string[]> =>
    (await mortar.get('/v1/servers')).items.map(({ name }: { name: string }) => name);

  test('is off when it was forgotten, also after it and the coordinator have started again, and joins again', async () => {
    const server = mortar.lab.server(2);
    const { status } = await mortar.send('DELETE', `/v1/servers/${server.name}`, {});
    expect(status).toBe(200);
    expect(await names()).toEqual([mortar.lab.server(1).name]);
    await server.sh('systemctl restart mortar-agent');
    await mortar.stopCoordinator();
    await mortar.startCoordinator();
    // By then the other server has reconnected, and this one has made as many attempts.
    await mortar.until(
      'the other server to be fresh',
      async () => (await mortar.get('/v1/servers?fresh=true')).items.length === 1,
    );
    expect(await names()).toEqual([mortar.lab.server(1).name]);

    const { body } = await mortar.send('POST', '/v1/join-tokens', {});
    const from = performance.now();
    await server.sh(`${agent} join ${body.token}`);
    await mortar.until('its first report', async () => (await names()).includes(server.name));
    process.stderr.write(`from joining to the first report: ${Math.round(performance.now() - from)} ms\n`);
    const again = await server.run(['sh', '-c', `${agent} join ${body.token}`]);
    expect(again.code).toBe(1);
    expect(again.stderr).toContain('unknown, used up or expired');
  });

  test('asks its doctor, who names what is broken and nothing else', async () => {
    const server = mortar.lab.server(1);
    const ailing = async (token = ''): Promise<string[]> => {
      const { stdout } = await server.run(['sh', '-c', `${agent} doctor --json ${token}`]);
      const { checks } = JSON.parse(stdout) as { checks: { check: string; condition: string }[] };
      return checks.filter(({ condition }) => condition !== 'ok').map(({ check }) => check);
    };
    // glusterd creates its UUID on the first command that needs it.
    await server.sh('systemctl start glusterd; gluster system:: uuid get');
    // The server's agent may also need time to notice the recovery.
    const isWell = () =>
      mortar.until('it to be well', async () => {
        expect(await ailing()).toEqual([]);
        return true;
      });
    await isWell();

    const rule = 'tcp dport 4222 drop';
    await server.sh(
      `nft 'add table inet test; add chain inet test out { type filter hook output priority 0; }; add rule inet test out ${rule}'`,
    );
    expect(await ailing()).toEqual(['bus']);
    await server.sh('nft delete table inet test; cp /etc/hosts /run/hosts');
    await server.sh(`sed /${server.name}/d /run/hosts >/etc/hosts`);
    expect(await ailing()).toEqual(['name']);
    await server.sh('cat /run/hosts >/etc/hosts; systemctl stop mortar-privileged');
    expect(await ailing()).toEqual(['mortar-privileged']);
    await server.sh('systemctl start mortar-privileged');
    await isWell();

    const { body } = await mortar.send('POST', '/v1/join-tokens', {});
    await server.sh('mv /var/lib/mortar/agent/identity.json /run/identity.json');
    expect(await ailing()).toEqual(['membership']);
    expect(await ailing(body.token)).toEqual([]);
    await server.sh('mv /run/identity.json /var/lib/mortar/agent/identity.json');
  });
});
