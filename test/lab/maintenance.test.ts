// Updates and restarts all servers of a real cluster with `mortar maintenance --all --run` while a client keeps writing. Each one waits until
// it can be spared, and until the previous one is healed. The client must get no error, no file may be lost, no alarm may be raised, and
// nothing may be left to heal.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab } from './describe-lab.ts';
import { type MortarLab, startMortarLab, writerProgram } from './mortar.ts';
import { syncDisks } from './power-cut.ts';
import { makeVolume } from './volume.ts';

const mebibyte = 1024 ** 2;
const name = 'maintenance';
const list = '/var/tmp/list.jsonl';
/** Enough for three servers: a boot, the heals after it, and the minute for which a server must be healthy. */
const limitMs = 570_000;

const lab = `${process.execPath} test/lab/main.ts --lab ${name}`;
/**
 * As an update does, it stops glusterd and with it the bricks, so clients are notified and do not wait for a timeout. The server stays
 * offline for as long as a real one needs to restart, so that the outage is seen.
 */
const restart = `${lab} on $SERVER sh -c "systemctl stop glusterd; ${syncDisks}" && ${lab} kill $SERVER && sleep 20 && ${lab} boot $SERVER`;

describeLab('servers in maintenance', () => {
  let mortar: MortarLab;
  beforeAll(async () => {
    mortar = await startMortarLab({ name, servers: 4, clients: 1, diskSizeBytes: 400 * mebibyte });
  });
  afterAll(() => mortar?.stop());

  test('go down one after the other under a volume that is written to', async () => {
    const { servers } = mortar.lab;
    const { mountPoint } = await makeVolume(servers, {
      name: 'vol1',
      shape: 'replica 3',
      slot: '/bricks/b1',
    });
    const client = mortar.lab.server(4);
    await client.sh(`mkdir ${mountPoint}
      mount -t glusterfs -o backup-volfile-servers=gluster2:gluster3 gluster1:/vol1 ${mountPoint}`);
    await mortar.until('the check to allow it', async () => {
      const { isSafe } = await mortar.get('/v1/servers/gluster1/outage');
      return isSafe;
    });
    const writing = client.sh(
      `${writerProgram} write ${mountPoint} ${list} ${200 * mebibyte} ${mebibyte / 4}`,
      {
        timeoutMs: limitMs,
      },
    );
    // After an early failure the test does not wait for the writer, whose end would be an unhandled rejection.
    writing.catch(() => {});

    const words = ['maintenance', '--all', '--reason', 'a new kernel', '--run', restart];
    const command = spawn(process.execPath, ['coordinator/cli/main.ts', ...words, '--url', mortar.url]);
    const output = text(command.stdout);
    const ended = once(command, 'exit');
    const expected = new Set<string>();
    while (command.exitCode === null) {
      const { maintenance } = await mortar.get('/v1/maintenance');
      if (maintenance?.phase === 'offline' && maintenance.findings.length > 0)
        expected.add(maintenance.server);
      const { items } = await mortar.get('/v1/findings?severity=critical');
      expect(items.filter((finding: { mutedUntil: number | null }) => finding.mutedUntil === null)).toEqual(
        [],
      );
      await Promise.race([ended, delay(500)]);
    }
    expect(await output).toMatch(/The maintenance is complete\.\n$/);
    expect(command.exitCode).toBe(0);
    expect([...expected]).toEqual(['gluster1', 'gluster2', 'gluster3']);

    await client.sh(`touch ${list}.stop`);
    expect(JSON.parse(await writing)).toMatchObject({ error: null });
    const verified = await client.sh(`${writerProgram} verify ${mountPoint} ${list}`);
    expect(JSON.parse(verified)).toMatchObject({ wrong: 0, examples: [] });
    const heals = await mortar.lab.server(1).sh('gluster volume heal vol1 info summary');
    expect(heals.match(/Total Number of entries: .*/g)).toEqual(Array(3).fill('Total Number of entries: 0'));
  });
});
