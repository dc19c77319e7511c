// An ordinary backlog has names and raises no alarm, even under a writer. Entries that cannot heal are found behind it, and repaired.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { runRepair } from './run-repair.ts';

const brick = '/bricks/b1/pair';
const nameless = 'ab12cd34-0000-4000-8000-000000000001';

/** Replaces and changes files, so the bricks never show the same at their different moments. */
const writer =
  'cd /mnt/pair/busy; while sleep 0.2; do date >new; mv new current; date >>log; chmod 600 log; chmod 644 log; done';

describeLab('pending heals', () => {
  let mortar: MortarLab;
  const on = (server: number, script: string): Promise<string> =>
    mortar.lab.server(server).sh(script, { timeoutMs: 300_000 });
  const ask = async (...words: string[]): Promise<string> =>
    (await runMortar(words, { url: mortar.url })).stdout;
  const poll = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 240_000, interval: 2_000 });
  const setRoute = (change: 'add' | 'del') =>
    on(1, `ip route ${change} blackhole ${mortar.lab.server(2).address}`);

  beforeAll(async () => {
    mortar = await startMortarLab({
      name: 'pending-heals',
      distribution: 'trixie',
      servers: 2,
      slots: ['/bricks/b1'],
    });
    await on(1, `gluster --mode=script volume create pair replica 2 gluster1:${brick} gluster2:${brick}`);
    await on(1, 'gluster volume set pair network.ping-timeout 5');
    await on(1, 'gluster volume start pair');
    for (const server of [1, 2])
      await on(server, 'mkdir /mnt/pair; mount -t glusterfs localhost:/pair /mnt/pair');
    await on(1, 'cd /mnt/pair; mkdir busy many up; echo old | tee app.db lonely busy/current busy/log');
  });
  afterAll(() => mortar?.stop());

  test('only the real split-brain is found behind a backlog, and a rule ends it', async () => {
    await on(1, 'gluster volume heal pair disable');
    await setRoute('add');
    await on(1, `systemd-run --unit=writer sh -c '${writer}'`);
    await on(
      1,
      'cd /mnt/pair; for n in $(seq 1000); do echo $n >many/$n; done; echo first | tee -a app.db up/new.txt',
    );
    await on(2, 'cd /mnt/pair; ls; sleep 2; echo later | tee -a app.db up/new.txt');
    await setRoute('del');

    const alarms = new Set<string>();
    const heals = async (): Promise<string> => {
      const text = await ask('heals', 'pair');
      for (const path of text.match(/^\S+(?=.* (split-brain|cannot heal): )/gm) ?? []) alarms.add(path);
      return text;
    };
    await poll(() => ask('health')).toContain(
      'pair has at least 2 entries in split-brain: /app.db and /up/new.txt',
    );
    await poll(heals).toMatch(/^\/many\/\d+ .* self-heal is turned off$/m);
    await poll(heals).toMatch(/^pair +gluster1:\S+ +\d{4} +(growing|unchanged|shrinking)/m);
    await on(1, 'gluster volume heal pair enable');
    await runRepair(mortar, ['split-brain', 'pair', '--keep', 'newest']);
    await poll(heals).toBe('No pending heals.\n');
    await on(1, 'systemctl stop writer');
    expect([...alarms].sort()).toEqual(['/app.db', '/up/new.txt']);
    await expectIntact(async () => {
      expect(await on(1, 'cd /mnt/pair; cat app.db up/new.txt')).toBe('old\nlater\nlater\n');
      await on(2, `cd ${brick}/many; [ "$(cat $(seq 1000))" = "$(seq 1000)" ]`);
    });
  }, 900_000);

  test('a file without a name is saved and cleared, and a missing one is created', async () => {
    const link = await on(
      2,
      `find ${brick}/.glusterfs -samefile ${brick}/lonely -printf %p -delete; rm ${brick}/lonely`,
    );
    await on(
      1,
      `cd ${brick}/.glusterfs; mkdir -p ab/12; echo x >ab/12/${nameless}
      for file in ab/12/${nameless} ${link}; do
        setfattr -n trusted.afr.pair-client-1 -v 0x000000010000000000000000 $file; touch indices/xattrop/$(basename $file)
      done`,
    );
    await on(1, 'gluster volume heal pair');
    await poll(() => ask('health')).toContain(
      `pair has 2 entries that cannot heal: /lonely and <gfid:${nameless}>`,
    );
    await runRepair(mortar, ['heals-stuck', 'pair']);
    await poll(() => ask('heals')).toBe('No pending heals.\n');
    await expectIntact(async () => {
      expect(await on(2, `cat ${brick}/lonely /mnt/pair/lonely`)).toBe('old\nold\n');
      expect(await on(1, `tar -xOf /var/backups/mortar/pair/${nameless}.*.tar`)).toBe('x\n');
    });
  }, 600_000);

  test('a file that only the arbiter lacks is created', async () => {
    const [data, arbiter] = ['/bricks/b1/judged', '/bricks/b1/judged-arbiter'];
    await on(
      1,
      `gluster --mode=script volume create judged replica 3 arbiter 1 gluster1:${data} gluster2:${data} gluster1:${arbiter} force
      gluster volume start judged; mkdir /mnt/judged; mount -t glusterfs localhost:/judged /mnt/judged
      mkdir /mnt/judged/d; echo text >/mnt/judged/d/lonely; sleep 2; umount /mnt/judged
      find ${arbiter}/.glusterfs -samefile ${arbiter}/d/lonely -delete; rm ${arbiter}/d/lonely`,
    );
    const mark = `cd ${data}; setfattr -n trusted.afr.judged-client-2 -v 0x000000010000000100000000 d/lonely
      touch .glusterfs/indices/xattrop/$(find .glusterfs -samefile d/lonely -printf %f)`;
    for (const server of [1, 2]) await on(server, mark);
    await poll(() => ask('health')).toContain('judged has 1 entry that cannot heal: /d/lonely');
    await runRepair(mortar, ['heals-stuck', 'judged']);
    await poll(() => ask('heals', 'judged')).toBe('No pending heals.\n');
    await on(1, `test -f ${arbiter}/d/lonely`);
  }, 600_000);
});
