// Updates and restarts all servers of a real cluster with `mortar maintenance --all --run` while a client keeps writing. Each one waits until
// it can be spared, and until the previous one is healed. The client must get no error, no file may be lost, no alarm may be raised, and
// nothing may be left to heal. Then checks that shutdowns are refused which would stop the volume although all its bricks are up.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectVerified } from '../machinery/clients/expect-intact.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { readHealth } from '../machinery/operator/follow-remedy.ts';
import { codeUnder } from '../machinery/operator/read-guide.ts';
import { typeMortar } from '../machinery/operator/terminal.ts';
import { type MortarLab, startMortarLab, untilReported, writerProgram } from '../mortar.ts';

const mebibyte = 1024 ** 2;
const name = 'maintenance';
const mountPoint = '/mnt/vol1';
const list = '/var/tmp/list.jsonl';
/** Enough for three servers: a boot, the heals after it, and the minute for which a server must be healthy. */
const limitMs = 570_000;

/** As long as a real server needs to restart, so that the outage is seen. */
const offMs = 20_000;

describeLab('servers in maintenance', () => {
  let mortar: MortarLab;
  beforeAll(async () => {
    mortar = await startMortarLab({ name, servers: 4, clients: 1, diskSizeBytes: 400 * mebibyte });
    await makeVolume(mortar.lab.servers, { name: 'vol1', shape: 'replica 3', slot: '/bricks/b1' });
    await untilReported(mortar, 'vol1', 3);
    await mortar.until('the check to allow it', async () => {
      const { isSafe } = await mortar.get('/v1/servers/gluster1/outage');
      return isSafe;
    });
  });
  afterAll(() => mortar?.stop());

  test('go down one after the other under a volume that is written to', async ({ annotate }) => {
    const client = mortar.lab.server(4);
    await client.sh(`mkdir ${mountPoint}
      mount -t glusterfs -o backup-volfile-servers=gluster2:gluster3 gluster1:/vol1 ${mountPoint}`);
    const writing = client.sh(
      `${writerProgram} write ${mountPoint} ${list} ${200 * mebibyte} ${mebibyte / 4}`,
      {
        timeoutMs: limitMs,
      },
    );
    // After an early failure the test does not wait for the writer, whose end would be an unhandled rejection.
    writing.catch(() => {});

    await makeVolume([mortar.lab.server(2)], { name: 'alone', shape: 'distribute', slot: '/bricks/b2' });
    await mortar.lab.server(2).sh('umount /mnt/alone');
    await untilReported(mortar, 'alone', 1);
    await expect(typeMortar(mortar, 'maintenance --all')).rejects.toThrow(
      /alone would go offline with gluster2/,
    );

    // Like `systemctl reboot`, the command returns before the server goes down.
    const restart = `touch ${mortar.directory}/restart-$SERVER`;
    const restarts = new Map<string, Promise<void>>();
    const words = ['maintenance', '--all', '--allow-outage', 'alone', '--reason', 'kernel', '--run', restart];
    const command = spawn(process.execPath, ['coordinator/cli/main.ts', ...words, '--url', mortar.url]);
    const output = Promise.all([text(command.stdout), text(command.stderr)]).then((parts) => parts.join(''));
    const ended = once(command, 'exit');
    const expected = new Set<string>();
    while (command.exitCode === null) {
      for (const server of mortar.lab.servers)
        if (!restarts.has(server.name) && existsSync(`${mortar.directory}/restart-${server.name}`))
          restarts.set(
            server.name,
            server.reboot(() => delay(offMs)),
          );
      const { maintenance } = await mortar.get('/v1/maintenance');
      if (maintenance?.phase === 'offline' && maintenance.findings.length > 0)
        expected.add(maintenance.server);
      const { items } = await mortar.get('/v1/findings?severity=critical');
      expect(items.filter((finding: { mutedUntil: number | null }) => finding.mutedUntil === null)).toEqual(
        [],
      );
      await Promise.race([ended, delay(500)]);
    }
    await Promise.all(restarts.values());
    expect(await output).toMatch(/The maintenance is complete\.\n$/);
    const lines = (await output).trimEnd().split('\n');
    expect(lines.length, await output).toBeLessThanOrEqual(25);
    expect(await output).not.toMatch(/firewall|may not have been made/);
    // The line of the last server is the result.
    for (const server of ['gluster1', 'gluster2']) {
      const phases = ['can go offline now', 'is offline', 'is online again', 'is online and healed'];
      const seen = lines.flatMap((line) =>
        phases.filter((each) => line.startsWith(`MAINTENANCE  ${server} ${each}`)),
      );
      expect(seen, await output).toEqual(phases);
    }
    await annotate(await output);
    expect(command.exitCode).toBe(0);
    expect([...expected]).toEqual(['gluster1', 'gluster2', 'gluster3']);

    await client.sh(`touch ${list}.stop`);
    expect(JSON.parse(await writing)).toMatchObject({ error: null });
    await expectVerified(client.sh(`${writerProgram} verify ${mountPoint} ${list}`));
    const heals = await mortar.lab.server(1).sh('gluster volume heal vol1 info summary');
    await mortar.lab.server(1).sh('gluster --mode=script volume stop alone');
    expect(heals.match(/Total Number of entries: .*/g)).toEqual(Array(3).fill('Total Number of entries: 0'));
  });

  const patience = { timeout: 90_000, interval: 500 };
  const obstaclesOf = async (server: string) => (await mortar.get(`/v1/servers/${server}/outage`)).obstacles;

  test('stay online while a firewall blocks the brick of another one', async () => {
    const three = mortar.lab.server(3);
    await three.sh(`nft add table inet trouble
      nft add chain inet trouble input '{ type filter hook input priority 0; }'
      nft add rule inet trouble input iifname host0 tcp dport 49152-60999 'tcp flags & (syn | ack) == syn' drop`);
    await expect
      .poll(() => obstaclesOf('gluster2'), patience)
      .toEqual([expect.stringMatching(/subvolume 1 of vol1: gluster1 .*cannot reach gluster3:/)]);
    await expect.poll(() => obstaclesOf('gluster3'), patience).toEqual([]);
    await three.sh('nft delete table inet trouble');
    await expect.poll(() => obstaclesOf('gluster2'), patience).toEqual([]);
  });

  test('stay online while a mount misses the brick of another one', async () => {
    const client = mortar.lab.server(4);
    // The rule matches only the mount, so the probes of the agent still succeed.
    await client.sh(`mkdir -p ${mountPoint}; umount -l ${mountPoint} || true
      nft add table inet trouble
      nft add chain inet trouble output '{ type filter hook output priority 0; }'
      nft add rule inet trouble output meta skgid 777 ip daddr ${mortar.lab.server(3).address} reject with tcp reset
      setpriv --regid 777 --clear-groups glusterfs -s gluster1 --volfile-id vol1 ${mountPoint}`);
    await expect
      .poll(() => obstaclesOf('gluster2'), patience)
      .toEqual([expect.stringMatching(/subvolume 1 of vol1: gluster4 cannot reach gluster3:/)]);
    await client.sh('nft delete table inet trouble');
    await expect.poll(() => obstaclesOf('gluster2'), patience).toEqual([]);
  });

  test('stay online if the server quorum needs them', async () => {
    const one = mortar.lab.server(1);
    await one.sh(`gluster --mode=script volume set vol1 cluster.server-quorum-type server
      gluster --mode=script volume set all cluster.server-quorum-ratio 70%`);
    await expect
      .poll(() => obstaclesOf('gluster3'), patience)
      .toEqual([expect.stringMatching(/vol1 on gluster1 and gluster2: 2 of 3 servers .* quorum needs 3$/)]);

    await mortar.lab.server(3).sh('systemctl stop glusterd');
    const consequences = async () =>
      (await readHealth(mortar)).findings.get('glusterd-down gluster3')?.join();
    await expect
      .poll(consequences, patience)
      .toContain('gluster1 sees 2 of 3 servers, and the server quorum needs 3');

    await one.sh(codeUnder('servers.md', 'Server quorum').replaceAll('films', 'vol1'));
    // Its first mount has ended with the reboot.
    const write = `mkdir -p /mnt/again; mountpoint -q /mnt/again || mount -t glusterfs gluster1:/vol1 /mnt/again
      mountpoint -q /mnt/again && touch /mnt/again/file`;
    await mortar.until('a write', async () => (await one.run(['sh', '-c', write])).code === 0);
  });
});
