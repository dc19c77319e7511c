// A volume with many directories of mixed owners and modes is expanded under busy clients, and its agent is killed in between.
// MORTAR_LAB_ALL=1 adds other types and versions, and a tree of 100,000 directories.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { mixedClientBind, mountMixedClients } from '../machinery/clients/mixed-clients.ts';
import { makeVolume, type Shape, shapes } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Distribution } from '../machinery/host/lab-record.ts';
import { wantsAllCases } from '../machinery/shortcuts.ts';
import { type MortarLab, planLimitMs, startMortarLab, startPlan, untilReported } from '../mortar.ts';

const gibibyte = 1024 ** 3;

type Case = readonly [Distribution, Shape, count: number];
const cases: Case[] = [['bookworm', 'replica 3', 600]];
if (wantsAllCases())
  cases.push(
    ['trixie', 'replica 3', 600],
    ['trixie', 'disperse 2+1', 600],
    ['bookworm', 'distribute', 100_000],
  );

/** Gives user 1000 all rights. */
const acl = '0200000001000700ffffffff02000700e803000004000500ffffffff10000700ffffffff20000000ffffffff';

/** Each directory has ten children. A mode and an owner at the creation save two calls. */
const makeTree = (count: number) => `
import os, random
os.umask(0)
paths = ['/mnt/acl/tree']
os.mkdir(paths[0])
for n in range(1, ${count}):
    paths.append(f'{paths[(n - 1) // 10]}/{n}')
    os.setegid(random.randrange(2000, 2020))
    os.mkdir(paths[n], random.choice([0o700, 0o750, 0o755, 0o1777]))
    if n % 3 == 0: os.chown(paths[n], random.randrange(1000, 1020), -1)
    if n % 7 == 0: os.chmod(paths[n], random.choice([0o2770, 0o2775, 0o770]))
    if n % 11 == 0: open(paths[n] + '/file', 'w').close()
    if n % 50 == 0: os.setxattr(paths[n], 'system.posix_acl_access', bytes.fromhex('${acl}'))
os.makedirs(paths[1] + '/deep' * 50)
os.chmod(paths[1] + '/deep' * 50, 0o2711)
for n in range(20): os.makedirs(f'/mnt/acl/moving/0/{n}/inner')
os.mkdir('/mnt/acl/moving/1')`;

/** Moves directories between two parents and creates new ones, until it is told to stop. */
const moveDirectories = `cd /mnt/teams/moving; round=0
  until [ -e /run/moved ]; do
    for n in $(seq 0 19); do mv $((round % 2))/$n $((1 - round % 2))/$n; sleep 0.3; done
    round=$((round + 1)); mkdir new$round
  done; echo $round`;

const listTree = (brick: string) => `cd ${brick}; find tree -printf '%p %U:%G %m\\n' | sort`;
const listAcls = (brick: string) =>
  `cd ${brick}; getfattr -R -d -e hex -m posix_acl tree | xargs -n 4 | sort`;
const listTimes = `cd /mnt/acl; find tree -printf '%p %U:%G %m %Ts\\n' | sort`;
const mountAnew =
  'mkdir -p /mnt/acl; ! mountpoint -q /mnt/acl || umount /mnt/acl; mount -t glusterfs -o acl gluster1:teams /mnt/acl';

for (const [distribution, shape, count] of cases) {
  const timeoutMs = planLimitMs + 50 * count;
  const setSize = shapes[shape].bricks;

  describeLab(`a ${shape} volume with ${count} directories on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      const servers = Math.max(2, setSize);
      mortar = await startMortarLab({
        ...{ name: 'many-dirs', distribution, servers, diskSizeBytes: 4 * gibibyte },
        diskSizesBytes: Array.from({ length: servers }, () => [4 * gibibyte, 6 * gibibyte]),
        binds: [mixedClientBind],
      });
    });
    afterAll(() => mortar?.stop());

    async function expand(): Promise<void> {
      const first = mortar.lab.server(1);
      const id = await startPlan(mortar, '/v1/volumes/teams/plans', { goal: 'grow' });
      const beganAt = Date.now();
      const until = async (what: string, isReached: () => Promise<boolean>) => {
        await mortar.until(what, isReached, timeoutMs);
        if (wantsAllCases())
          process.stderr.write(`${what} after ${Math.round((Date.now() - beganAt) / 1000)} s\n`);
      };
      const plan = () => mortar.get(`/v1/plans/${id}`);
      const progressOf = async (kind: string) =>
        (await plan()).steps.find(({ step }: { step: { kind: string } }) => step.kind === kind).progress;
      const kill = () => first.sh('systemctl kill --signal KILL mortar-privileged');
      for (const phase of ['preparing', 'switched'])
        await first.sh(
          `until grep -qs '"phase":"${phase}"' /var/lib/glusterd/mortar-hold.*.lead; do sleep 0.02; done
          systemctl kill --signal KILL mortar-privileged mortar-agent`,
          { timeoutMs },
        );
      await first.sh(
        `until pgrep -f '^setfattr -n distribute.fix.layout -v yes .{99}'; do sleep 0.05; done`,
        { timeoutMs },
      );
      await kill();
      await until('the end of the plan', async () => (await plan()).status === 'done');
      expect.soft((await progressOf('add-brick')).message).toMatch(/fixed the layout of all directories$/);
      expect.soft((await progressOf('fix-layout')).attempts).toBe(0);
    }

    test('keeps all of them as they are, and gives them its new bricks', {
      timeout: 3 * timeoutMs,
    }, async () => {
      const { servers } = mortar.lab;
      const [first, second] = [mortar.lab.server(1), mortar.lab.server(2)];
      const sh = (script: string, server = first) => server.sh(script, { timeoutMs });
      await makeVolume(servers, { name: 'teams', shape, slot: '/bricks/b1' });
      await sh(`${mountAnew}; python3 - <<'END'${makeTree(count)}\nEND`);
      await sh(`cd /; ${mountAnew}; ${listTimes} >~/times; cd /; umount /mnt/acl`);
      const acls = await sh(listAcls('/bricks/b1/teams-1'));
      const before = await sh(`${listTree('/bricks/b1/teams-1')} | grep -v '/file ' | gzip | base64`);
      for (const server of servers) await server.sh('base64 -d | gunzip >~/before', { input: before });
      await untilReported(mortar, 'teams', setSize);
      const clients = await mountMixedClients([second], 'teams');
      await second.sh(`cut -d ' ' -f 1 ~/before >/var/tmp/paths; systemd-run --unit reader --working-directory /mnt/teams \\
      sh -c 'while sleep 0.5; do shuf -n 8 /var/tmp/paths | xargs -n 2 -P 4 stat >/dev/null; done'`);

      const [rounds, errors] = await Promise.all([
        sh(moveDirectories).then(Number),
        clients.writeDuring(expand, 512 * 1024).finally(() => sh('touch /run/moved')),
      ]);
      expect(errors).toEqual([]);
      await second.sh('systemctl stop reader');
      const bricks = [...(await sh('gluster volume info teams')).matchAll(/^Brick\d+: gluster(\d):(.*)$/gm)];
      expect(bricks).toHaveLength(2 * setSize);
      for (const [index, [, number, path = '']] of bricks.entries()) {
        const server = mortar.lab.server(Number(number));
        const where = `${server.name}:${path}`;
        const differences = await sh(
          `${listTree(path)} | grep -v '/file ' | diff ~/before - | head -n 40`,
          server,
        );
        await expectIntact(() => expect(differences, where).toBe(''));
        await expectIntact(async () => expect(await sh(listAcls(path), server), where).toBe(acls));
        // The share of the brick in each layout, in tenths.
        const shares = await sh(
          `cd ${path}; getfattr -R -d -e hex -m 'dht$' tree moving | sed -n 's/.*=0x.\\{16\\}//p' | sort -u`,
          server,
        );
        const tenths = shares
          .match(/.{16}/g)
          ?.map((range) =>
            Math.round(((Number(`0x${range.slice(8)}`) - Number(`0x${range.slice(0, 8)}`)) / 2 ** 32) * 10),
          );
        expect.soft(new Set(tenths), where).toEqual(new Set([index < setSize ? 4 : 6]));
      }
      await clients.verify();
      expect(await sh('gluster volume get teams cluster.lookup-optimize')).toMatch(/optimize +off/);

      // Names come first, because a listing would show the client where the files are.
      await sh(mountAnew);
      await expectIntact(() =>
        sh(`cd /mnt/acl; cut -d ' ' -f 1 ~/times | grep /file$ | xargs stat >/dev/null`),
      );
      const moved = await sh(`cd /mnt/acl/moving; ls -d ?/*/inner | wc -l; ls | grep -c new`);
      await expectIntact(() => expect(moved).toBe(`20\n${rounds}\n`));
      const changes = await sh(`${listTimes} | diff ~/times - | cut -c 1-120 | head -n 40`);
      await expectIntact(() => expect(changes).toBe(''));
      expect((await mortar.get('/v1/findings?code=directories-unprotected')).items).toEqual([]);
    });
  });
}
