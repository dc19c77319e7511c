// A volume with many directories of mixed owners and modes is expanded under busy clients, and its agent is killed in between.
// MORTAR_LAB_ALL=1 takes 100,000 directories, and prints the times.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { mixedClientBind, mountMixedClients } from '../machinery/clients/mixed-clients.ts';
import { makeVolume, shapes } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { wantsAllCases } from '../machinery/shortcuts.ts';
import { type MortarLab, planLimitMs, startMortarLab, startPlan, untilReported } from '../mortar.ts';

const count = wantsAllCases() ? 100_000 : 2_000;
/** With replicas, the fix-layout of the large tree takes more than an hour on two cores. */
const shape = wantsAllCases() ? 'distribute' : 'replica 2';
const timeoutMs = planLimitMs + 50 * count;

/** Each directory has ten children. A mode and an owner at the creation save two calls. */
const makeTree = `
import os, random
os.umask(0)
paths = ['/mnt/teams/tree']
os.mkdir(paths[0])
for n in range(1, ${count}):
    paths.append(f'{paths[(n - 1) // 10]}/{n}')
    os.setegid(random.randrange(2000, 2020))
    os.mkdir(paths[n], random.choice([0o700, 0o750, 0o755, 0o1777]))
    if n % 3 == 0: os.chown(paths[n], random.randrange(1000, 1020), -1)
    if n % 7 == 0: os.chmod(paths[n], random.choice([0o2770, 0o2775, 0o770]))
os.makedirs(paths[1] + '/deep' * 50)
os.chmod(paths[1] + '/deep' * 50, 0o2711)`;

const listTree = (brick: string) => `cd ${brick}; find tree -printf '%p %U:%G %m\\n' | sort`;

describeLab(`a volume with ${count} directories`, () => {
  let mortar: MortarLab;
  beforeAll(async () => {
    mortar = await startMortarLab({
      name: 'many-dirs',
      servers: 2,
      diskSizeBytes: 4 * 1024 ** 3,
      binds: [mixedClientBind],
    });
  });
  afterAll(() => mortar?.stop());

  test('keeps all their owners and modes in its first expansion', { timeout: 2 * timeoutMs }, async () => {
    const { servers } = mortar.lab;
    const [first, second] = [mortar.lab.server(1), mortar.lab.server(2)];
    await makeVolume(servers, { name: 'teams', shape, slot: '/bricks/b1' });
    await first.sh(`python3 - <<'END'${makeTree}\nEND`, { timeoutMs });
    const before = await first.sh(`${listTree('/bricks/b1/teams-1')} | gzip | base64`, { timeoutMs });
    for (const server of servers) await server.sh('base64 -d | gunzip >~/before', { input: before });
    await untilReported(mortar, 'teams', shapes[shape].bricks);
    const clients = await mountMixedClients([second], 'teams');
    await second.sh(`cut -d ' ' -f 1 ~/before >/var/tmp/paths; systemd-run --unit reader --working-directory /mnt/teams \\
      sh -c 'while sleep 0.5; do shuf -n 8 /var/tmp/paths | xargs -n 2 -P 4 stat >/dev/null; done'`);

    async function expand(): Promise<void> {
      const id = await startPlan(mortar, '/v1/volumes/teams/plans', { goal: 'grow' });
      const beganAt = Date.now();
      const until = async (what: string, isReached: () => Promise<boolean>) => {
        await mortar.until(what, isReached, timeoutMs);
        if (wantsAllCases())
          process.stderr.write(`${what} after ${Math.round((Date.now() - beganAt) / 1000)} s\n`);
      };
      const plan = () => mortar.get(`/v1/plans/${id}`);
      const addBrick = async () =>
        (await plan()).steps.find(({ step }: { step: { kind: string } }) => step.kind === 'add-brick')
          .progress;
      const kill = () => first.sh('systemctl kill --signal KILL mortar-privileged');
      await until(
        'the first marks',
        async () => (await first.sh('getfattr -m mds /bricks/b1/teams-1/tree/*/*')) !== '',
      );
      await kill();
      await until('the new bricks', async () =>
        /checking the owners .*: \d+% done/.test((await addBrick()).message),
      );
      await kill();
      await until('the end of the check', async () => (await addBrick()).status === 'done');
      await until('the end of the plan', async () => (await plan()).status === 'done');
    }

    expect(await clients.writeDuring(expand, 512 * 1024)).toEqual([]);
    await second.sh('systemctl stop reader');
    // The fix-layout leaves a few copies on new bricks unfinished, as pending heals. Clients do not read those.
    const isHealed = async () =>
      (await first.sh('gluster volume heal teams; gluster volume heal teams info')).match(/entries: 0$/gm)
        ?.length === 4;
    if (shape === 'replica 2') await mortar.until('the heals', isHealed, planLimitMs);
    const bricks = [
      ...(await first.sh('gluster volume info teams')).matchAll(/^Brick\d+: gluster(\d):(.*)$/gm),
    ];
    expect(bricks).toHaveLength(2 * shapes[shape].bricks);
    for (const [, server, path = ''] of bricks) {
      const compare = `${listTree(path)} | diff ~/before - | head -n 40`;
      const differences = await mortar.lab.server(Number(server)).sh(compare, { timeoutMs });
      await expectIntact(() => expect(differences, `gluster${server}:${path}`).toBe(''));
    }
    await clients.verify();
    expect((await mortar.get('/v1/findings?code=directories-unprotected')).items).toEqual([]);
  });
});
