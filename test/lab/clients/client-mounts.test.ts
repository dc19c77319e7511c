// Declared mounts on real machines: a server of the pool and a pure client. Client processes end and hang, the first server goes offline,
// and the machines lose power.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Ended, runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { followRemedy, readHealth } from '../machinery/operator/follow-remedy.ts';
import type { Server } from '../machinery/servers/server.ts';
import { unmount } from '../machinery/servers/unmount.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';

const at = '/mnt/films-1';
const unit = 'mnt-films\\x2d1.mount';
const client = 'pgrep -f -- "--process-name fuse .*/mnt/films-1$"';

describeLab('declared mounts', () => {
  let mortar: MortarLab;
  let first: Server;
  let second: Server;
  let web: Server;
  beforeAll(async () => {
    mortar = await startMortarLab({
      ...{ name: 'client-mounts', servers: 3, clients: 1 },
      ...{ diskSizeBytes: 320 * 1024 ** 2, slots: ['/bricks/b1'] },
    });
    [first, second, web] = [mortar.lab.server(1), mortar.lab.server(2), mortar.lab.server(3)];
  });
  afterAll(() => mortar?.stop());

  async function apply(mounts: string, ...options: string[]): Promise<Ended> {
    const machine = (kind: string, { name, address }: Server) =>
      `[[${kind}]]\nname = "${name}"\naddress = "${address}"\n`;
    const text = [machine('servers', first), machine('servers', second), machine('clients', web), mounts];
    const path = join(mortar.directory, 'cluster.toml');
    await writeFile(path, text.join(''));
    return runMortar(['apply', '-f', path, ...options], { url: mortar.url });
  }
  const declared = () =>
    `[[mounts]]\nvolume = "films"\non = ["${second.name}", "${web.name}"]\nat = "${at}"\noptions = ["noatime"]\n`;
  const finding = (code: string, server: Server) =>
    mortar.until(`the finding ${code}`, async () => {
      const { items } = await mortar.get(`/v1/findings?code=${code}`);
      return (
        items.find(
          (each: { code: string; subject: string }) =>
            each.code === code && each.subject === `${server.name}:${at}`,
        ) ?? null
      );
    });
  const mounted = (server: Server) =>
    mortar.until(`the mount on ${server.name}`, async () => {
      const { code } = await server.run(['timeout', '2', 'ls', `${at}/hello`]);
      return code === 0;
    });

  test('a client without glusterd is a member that nothing is missed of', async () => {
    const { stdout } = await runMortar(['servers'], { url: mortar.url });
    expect(stdout).toMatch(/^gluster3 +client +online +.* - +- +- +- +-$/m);
    const { items } = await mortar.get('/v1/findings');
    // Other labs use the same disk.
    expect(items.filter(({ code }: { code: string }) => code !== 'coordinator-disk-slow')).toEqual([]);
  });

  test('a client whose agent was stopped is named, until the agent runs again', async () => {
    const silent = `client-silent ${web.name}`;
    await web.sh('systemctl stop mortar-agent');
    await mortar.until(silent, async () => (await readHealth(mortar)).findings.has(silent));
    await web.sh('systemctl start mortar-agent');
    await mortar.until('its end', async () => !(await readHealth(mortar)).findings.has(silent));
  });

  test('a mount of a volume that is not there waits, and comes with the volume', async () => {
    expect(await apply(declared())).toMatchObject({ code: 0, stderr: '' });
    expect((await finding('mount-waiting', web)).sentence).toBe(
      `the mount of films on ${web.name}:${at} waits: there is no volume films yet`,
    );
    const bricks = [first, second].map(({ name }) => `${name}:/bricks/b1/films`).join(' ');
    await first.sh(`gluster --mode=script volume create films replica 2 ${bricks}`);
    await first.sh('gluster --mode=script volume start films');
    await mortar.until('both to be mounted', async () => {
      const { items } = await mortar.get('/v1/mounts');
      return items.filter(({ answer }: { answer: string }) => answer === 'answers').length === 2;
    });
    await web.sh(`echo hello >${at}/hello`);
    await expectIntact(async () => expect(await second.sh(`cat ${at}/hello`)).toBe('hello\n'));
    expect(await web.sh(`cat '/etc/systemd/system/${unit}'`)).toMatch(
      /^What=gluster1:\/films$[\s\S]*^Options=_netdev,backup-volfile-servers=gluster2,noatime$/m,
    );
    expect(await second.sh(`cat '/etc/systemd/system/${unit}'`)).toMatch(/^What=gluster2:\/films$/m);
    expect(await runMortar(['diff'], { url: mortar.url })).toMatchObject({ stdout: 'No differences.\n' });
  });

  test('a user with another ID on the client is found, and the remedy ends that', async () => {
    await second.sh('useradd -u 2000 alice');
    await web.sh('useradd -u 2001 alice');
    const code = 'user-ids-differ alice';
    const found = async () => (await readHealth(mortar)).findings.get(code) ?? null;
    const lines = await mortar.until(code, found, 60_000);
    expect(lines[0]).toBe(
      'the user alice has different IDs on machines that mount films: 2000 on gluster2, 2001 on gluster3',
    );
    await followRemedy(mortar, 'alice', lines);
    expect(await web.sh('id -u alice')).toBe('2000\n');
    await mortar.until('its end', async () => (await found()) === null, 60_000);
  });

  test('a mount stays while its bricks are down, even if systemd counts no tasks', async () => {
    await second.sh(`systemctl set-property --runtime '${unit}' TasksAccounting=no`);
    const before = await second.sh(client);
    for (const server of [first, second]) await server.sh('kill -9 $(cat /run/gluster/vols/films/*.pid)');
    await finding('mount-not-answering', second);
    // Longer than the interval of repairs.
    await first.sh('sleep 6; gluster volume start films force');
    await Promise.all([second, web].map(mounted));
    expect(await second.sh(client)).toBe(before);
    await mortar.until(
      'the findings to end',
      async () => (await mortar.get('/v1/findings?code=mount-not-answering')).items.length === 0,
    );
  });

  test('a client process that ends is found, and the volume remounted; of one that hangs it is told', async () => {
    const ends = async () => {
      await second.sh(`kill -9 $(${client})`);
      const { sentence } = await finding('mount-mended', second);
      expect(sentence).toMatch(/Transport endpoint is not connected$/);
      await mounted(second);
    };
    const hangs = async () => {
      await web.sh(`kill -STOP $(${client})`);
      expect((await finding('mount-not-answering', web)).sentence).toMatch(
        /^the mount of films on gluster3:\/mnt\/films-1 has not responded since /,
      );
      expect((await runMortar(['mounts'], { url: mortar.url })).stdout).toMatch(
        /^gluster3 +\/mnt\/films-1 +films +silent +yes +/m,
      );
    };
    await Promise.all([ends(), hangs()]);
    // The power is cut while the mount hangs.
    await web.powerCut();
  });

  test('what an operator unmounts is mounted again, and the edit told', async () => {
    await second.sh(unmount(at));
    await mounted(second);
    await mortar.until('the repair to be told', async () => {
      const { items } = await mortar.get('/v1/findings');
      return items.some(({ code, sentence }: { code: string; sentence: string }) =>
        /^configuration-drift Mortar’s mount configuration on gluster2 was changed by hand /.test(
          `${code} ${sentence}`,
        ),
      );
    });
  });

  test('files under a mount are found and rescued, and no more can be written there', async () => {
    const below = (script: string) =>
      second.run(['unshare', '-m', 'sh', '-ec', `umount -nl ${at}; cd ${at}; ${script}`]);
    const expectLocked = async () => expect((await below('mkdir lost')).stderr).toContain('not permitted');
    await expectLocked();
    await below('chattr -i .; mkdir day; echo one >day/upload; echo two >.state');
    await second.sh('systemctl restart mortar-privileged');
    const code = `mount-hides-files ${second.name}:${at}`;
    const found = async () => (await readHealth(mortar)).findings.get(code) ?? null;
    await followRemedy(mortar, at, await mortar.until(code, found));
    await expectIntact(async () =>
      expect(await second.sh(`cd ${at}.hidden.*; cat day/upload .state ${at}/hello`)).toBe(
        'one\ntwo\nhello\n',
      ),
    );
    await mortar.until('its end', async () => (await found()) === null);
    await expectLocked();
  });

  test('a mount that was made by hand is locked too, unless it is temporary or hides files', async () => {
    const lasting = `"/srv/my-\\\${films}"`;
    const places = ['/tmp/tmp.a1B2c3D4e5', '/srv/with-files', lasting];
    await second.sh('mkdir /srv/with-files; touch /srv/with-files/local');
    for (const place of places)
      await second.sh(`mkdir -p ${place}; mount -t glusterfs gluster1:/films ${place}`);
    const code = `mount-hides-files ${second.name}:/srv/with-files`;
    await mortar.until(code, async () => (await readHealth(mortar)).findings.has(code));
    await mortar.until('the lock', () =>
      second.sh(`unshare -m sh -c 'umount -nl "$0"; lsattr -d "$0" | grep -q ^-*i' ${lasting}`),
    );
    await second.sh(`touch ${lasting}/by-hand`);
    for (const place of places) await second.sh(unmount(place));
    await expect(second.sh(`touch ${lasting}/lost`)).rejects.toThrow('not permitted');
    await second.sh(`rm -r ${places[0]} ${places[1]}; chattr -i ${lasting}; rmdir ${lasting}`);
  });

  test('new options are missed until the remedy, which also starts a service that the mount wants', async () => {
    await second.sh(`printf '[Unit]\\nRequiresMountsFor=${at}\\n[Service]\\nExecStart=sleep 600\\n' >/etc/systemd/system/app.service
      systemctl add-wants '${unit}' app.service`);
    expect(await apply(declared().replace('"noatime"', '"ro", "acl"'))).toMatchObject({ code: 0 });
    const found = async () =>
      (await readHealth(mortar)).findings.get(`mount-outdated ${second.name}:${at}`) ?? null;
    const lines = await mortar.until('the finding', found);
    expect(lines[0]).toMatch(/it is mounted without acl, ro$/);
    await followRemedy(mortar, at, lines);
    await mortar.until('its end', async () => (await found()) === null);
    expect((await second.run(['mkdir', `${at}/new`])).stderr).toContain('Read-only');
    expect(await second.sh('systemctl is-active app')).toBe('active\n');
  });

  test('a client that boots while the first server is down asks the second', async () => {
    await first.powerCut();
    await web.boot();
    await mounted(web);
  });

  test('a mount that is not declared any more goes once it is not in use', async () => {
    await web.sh(`cd ${at}; setsid sleep 600 >/dev/null 2>&1 & echo $! >/run/user-of-it`);
    expect((await apply('')).stderr).toContain(`To confirm its removal, add: --remove ${web.name}:${at}`);
    const words = ['--remove', `${web.name}:${at}`, `${second.name}:${at}`];
    expect(await apply('', ...words)).toMatchObject({ code: 0, stderr: '' });
    expect((await finding('mount-missing', web)).sentence).toMatch(/is still mounted but no longer declared/);
    await mortar.until(
      'the server to have let go',
      async () => !/films/.test(await second.sh('cat /proc/mounts')),
    );
    await web.sh('kill $(cat /run/user-of-it)');
    await mortar.until(
      'the client to have let go',
      async () => !/films/.test(await web.sh('cat /proc/mounts')),
    );
    await mortar.until('no unit', async () => !/films/.test(await web.sh('ls /etc/systemd/system')));
    await web.sh(`rmdir ${at}`);
  });
});
