// Replaces bricks on real servers while a client keeps writing: one whose disk is gone, and a running one that is moved. All written data
// must be there as soon as health is OK, and it is not OK before. Also covers a volume that was rebalanced before, for which Gluster reports less data, which Mortar must cope
// with.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact, expectVerified } from '../machinery/clients/expect-intact.ts';
import { makeVolume, mountCommand, type Shape } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { distributions } from '../machinery/host/lab-record.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import {
  carryOut,
  type MortarLab,
  planLimitMs,
  startMortarLab,
  startPlan,
  writerProgram,
} from '../mortar.ts';
import { runRepair } from '../remedies/run-repair.ts';

const mebibyte = 1024 ** 2;

for (const distribution of distributions) {
  describeLab(`a brick on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `replace-${distribution}`,
        distribution,
        servers: 4,
        diskSizeBytes: 400 * mebibyte,
      });
    });
    afterAll(() => mortar?.stop());

    test('is replaced after its volume was expanded and rebalanced, which every server sees throughout', async () => {
      const { servers } = mortar.lab;
      const first = mortar.lab.server(1);
      const gluster = (words: string) => first.sh(`gluster --mode=script volume ${words}`);
      const list = `/root/${distribution}.jsonl`;
      const { mountPoint } = await makeVolume(servers, {
        name: 'grown',
        shape: 'replica 3',
        slot: '/bricks/b1',
      });
      await first.sh(`${writerProgram} write ${mountPoint} ${list} ${20 * mebibyte} 1e9`);
      const added = servers.slice(0, 3).map(({ name }) => `${name}:/bricks/b2/grown-1`);
      await gluster(`add-brick grown ${added.join(' ')}`);
      await gluster('rebalance grown start');
      await mortar.until('the rebalance to be over', async () => {
        const status = await gluster('rebalance grown status');
        // On a busy machine a server may lose the connection to its bricks for a moment.
        if (status.includes('failed')) await gluster('rebalance grown start');
        return status.includes('completed') && !status.includes('in progress');
      });
      // Missed writes are healed within ten minutes, or at once on request.
      await first.sh(
        `while gluster volume heal grown info summary | grep -Eq 'entries: [1-9]'; do gluster volume heal grown; sleep 1; done`,
      );

      // By default, a paused heal waits for a reminder or for ten minutes, and may do so at every level.
      await gluster('set grown cluster.heal-timeout 5');
      // The heal takes about a second for each level. After 10 s, Mortar requests it again.
      const deep = `${'d/'.repeat(15)}files`;
      await first.sh(
        `mkdir -p ${mountPoint}/${deep}; for n in $(seq 30); do echo new >${mountPoint}/${deep}/$n; done; sleep 1`,
      );
      // As after a power cut, one brick of the other subvolume has the old, longer content of some files.
      await mortar.lab.server(3).sh(`echo old and longer | tee /bricks/b2/grown-1/${deep}/*`);

      const lost: string[] = [];
      let isOver = false;
      const watching = (async () => {
        while (!isOver) {
          const seen = await mortar.get('/v1/servers');
          for (const { name, glusterVersion, peers } of seen.items)
            if (glusterVersion === null || peers?.connected !== 3)
              lost.push(`${name} ${JSON.stringify(peers)}`);
          const volumes = await mortar.get('/v1/volumes');
          if (!volumes.items.some(({ name }: { name: string }) => name === 'grown')) lost.push('grown');
          await new Promise((resolve) => setTimeout(resolve, 500));
        }
      })();
      const brick = { host: 'gluster3', path: '/bricks/b1/grown-1' };
      try {
        const plan = await carryOut(mortar, '/v1/volumes/grown/plans', { goal: 'replace-brick', brick });
        expect(plan).toMatchObject({ status: 'done' });
      } finally {
        isOver = true;
        await watching;
      }
      expect(lost).toEqual([]);
      expect(await first.sh(`sort -u /bricks/b2/grown-1/${deep}/*`)).toBe('new\n');
      expect(await mortar.lab.server(4).sh(`cd /bricks/*/grown*/${deep}; head *`)).toBe(
        await first.sh(`cd /bricks/b1/grown-1/${deep}; head *`),
      );

      await runRepair(mortar, ['get-state-fails', 'grown']);
      await expectVerified(first.sh(`${writerProgram} verify ${mountPoint} ${list}`));
      await first.sh(`umount -l ${mountPoint}`);
      await gluster('stop grown force');
      await gluster('delete grown');
    });

    // The expensive cases.
    if (!triedDistributions().includes(distribution)) return;
    test('that has the only current copy keeps it when its paused replacement is resumed', async () => {
      const first = mortar.lab.server(1);
      const gluster = (words: string) => first.sh(`gluster --mode=script volume ${words}`);
      const { mountPoint } = await makeVolume(mortar.lab.servers, {
        name: 'late',
        shape: 'replica 2',
        slot: '/bricks/b1',
      });
      const path = '/bricks/b1/late-1';
      await first.sh(`echo old >${mountPoint}/file`);
      await gluster('heal late disable');
      await gluster(`reset-brick late gluster2:${path} start`);
      const wanted = { goal: 'replace-brick', brick: { host: 'gluster2', path } };
      const plan = `/v1/plans/${await startPlan(mortar, '/v1/volumes/late/plans', wanted)}`;
      const { server, brick } = await mortar.until('the plan to ask for self-heal', async () => {
        const { progress, step } = (await mortar.get(plan)).steps.at(-1);
        return progress.message?.includes('heal late enable') ? step : null;
      });
      const holder = mortar.lab.servers.find(({ name }) => name === server)!;
      await mortar.send('POST', `${plan}/pause`, {});
      await gluster('heal late enable');
      await mortar.until('the heal', () =>
        holder.sh(`gluster volume heal late && grep old ${brick.path}/file`),
      );
      await gluster(`reset-brick late gluster1:${path} start`);
      await first.sh(`cd ${mountPoint}; echo new >next; mv next file`);
      await gluster('start late force');
      await mortar.send('POST', `${plan}/resume`, {});

      await mortar.until('the end of the plan', async () => (await mortar.get(plan)).status === 'done');
      expect(await gluster('heal late info')).not.toContain('split-brain');
      await expectIntact(async () =>
        expect(await first.sh(`cat ${path}/file; umount -l ${mountPoint}`)).toBe('new\n'),
      );
      await gluster('stop late force');
      await gluster('delete late');
    });

    test.each<{ what: string; shape: Shape; slot: string; isDead: boolean }>([
      { what: 'whose disk is gone', shape: 'replica 3', slot: '/bricks/b1', isDead: true },
      { what: 'whose disk is gone', shape: 'disperse 2+1', slot: '/bricks/b2', isDead: true },
      { what: 'whose disk is gone', shape: 'arbiter', slot: '/bricks/b1', isDead: true },
      { what: 'that is moved', shape: 'replica 3', slot: '/bricks/b2', isDead: false },
    ])('$what of a $shape volume is replaced while it is written to', async ({ shape, slot, isDead }) => {
      const name = `${shape.replaceAll(/[^a-z0-9]+/g, '-')}-${isDead ? 'dead' : 'moved'}`;
      // The third brick may be an arbiter.
      const [first, second] = [mortar.lab.server(1), mortar.lab.server(2)];
      const { mountPoint } = await makeVolume(mortar.lab.servers, { name, shape, slot });
      const list = `/root/${name}.jsonl`;
      const write = (bytes: number, bytesPerSecond: number) =>
        first.sh(`${writerProgram} write ${mountPoint} ${list} ${bytes} ${bytesPerSecond}`);
      await write(20 * mebibyte, 1e9);
      const brick = { host: second.name, path: `${slot}/${name}-1` };
      if (isDead) {
        await second.sh(`${killBrick(name, second.name, brick.path)}; rm -rf ${brick.path}`);
      }
      await mortar.until('the brick to be seen as it is', async () => {
        const { items } = await mortar.get(`/v1/bricks?volume=${name}`);
        return items.length === 3 && items[1].isUp === !isDead && items[0].pendingHeals !== null;
      });

      const during = write(15 * mebibyte, 2 * mebibyte);
      const plan = carryOut(mortar, `/v1/volumes/${name}/plans`, { goal: 'replace-brick', brick });
      const [alarms] = await Promise.all([alarmsUntilHealthy(mortar, name, brick), plan]);
      expect(JSON.parse(await during)).toMatchObject({ error: null });
      expect(await plan).toMatchObject({ status: 'done', goal: 'replace-brick' });
      expect(alarms).toEqual([
        'subvolume-rebuilding',
        ...(shape === 'disperse 2+1' ? ['heal-unchecked'] : []),
      ]);

      const { subvolumes } = await mortar.get(`/v1/volumes/${name}`);
      const [, replaced] = subvolumes[0].bricks;
      expect(replaced).toMatchObject({ isUp: true });
      expect(`${replaced.host}:${replaced.path}`).not.toBe(`${brick.host}:${brick.path}`);
      // The new brick must serve with as few other bricks as the volume needs.
      const others = shape === 'replica 3' ? [first, mortar.lab.server(3)] : [first];
      for (const server of others) await server.sh(killBrick(name, server.name, brick.path));
      if (shape === 'replica 3')
        await first.sh(`gluster --mode=script volume set ${name} cluster.quorum-type none`);
      await expectVerifiedOnNewMounts(mortar, name, list);
      await first.sh(
        `umount -l ${mountPoint}; gluster --mode=script volume stop ${name} force; gluster --mode=script volume delete ${name}`,
      );
    });

    test('that a heal has left with a wrong fragment is scrubbed and repaired before health is OK', async () => {
      const [first, second] = [mortar.lab.server(1), mortar.lab.server(2)];
      const [name, path, list] = ['torn', '/bricks/b1/torn-1', '/opt/torn.jsonl'];
      const { mountPoint } = await makeVolume(mortar.lab.servers, {
        name,
        shape: 'disperse 2+1',
        slot: '/bricks/b1',
      });
      const write = (bytes: number, rate: number) =>
        first.sh(`${writerProgram} write ${mountPoint} ${list} ${bytes} ${rate}`);
      const freeze = async (isFrozen: boolean) => {
        const { defaults } = await mortar.get('/v1/cluster');
        expect(await mortar.send('PUT', '/v1/cluster', { defaults, isFrozen })).toMatchObject({
          status: 200,
        });
      };
      await write(10 * mebibyte, 1e9);
      await second.sh(killBrick(name, second.name, path));
      await first.sh(`head -c 1M /dev/urandom | tee /opt/missed >${mountPoint}/missed`);
      await mortar.until('the missed write to be seen', async () => {
        const { items } = await mortar.get(`/v1/bricks?volume=${name}`);
        return items[1].isUp === false && items[0].pendingHeals > 0;
      });
      // The freeze holds the scrub back until the fragment is cut, as by a full disk.
      await freeze(true);
      await first.sh(`gluster --mode=script volume start ${name} force`);
      await mortar.until('the heal', async () => {
        const info = await first.sh(`gluster volume heal ${name} && gluster volume heal ${name} info`);
        return info.match(/Number of entries: 0/g)?.length === 3;
      });
      await second.sh(`truncate -s 100K ${path}/missed`);
      const writing = write(100 * mebibyte, mebibyte / 2);
      await freeze(false);

      await mortar.until(
        'health to be OK',
        async () => {
          const { status, findings } = await mortar.get('/v1/health');
          if (status !== 'ok') throw new Error(JSON.stringify(findings));
          return true;
        },
        planLimitMs,
      );
      await first.sh(`touch ${list}.stop`);
      const { items } = await mortar.get(`/v1/plans?volume=${name}`);
      expect(items).toMatchObject([{ goal: 'repair', approvedBy: 'policy' }]);
      expect(JSON.parse(await writing)).toMatchObject({ error: null });
      await first.sh(killBrick(name, first.name, path));
      await expectVerifiedOnNewMounts(mortar, name, list);
      await expectIntact(() => first.sh(`cmp /opt/missed ${mountPoint}/missed`));
    });
  });
}

function killBrick(volume: string, server: string, path: string): string {
  return `kill -9 "$(cat /run/gluster/vols/${volume}/${server}${path.replaceAll('/', '-')}.pid)"`;
}

/** The codes of all warnings and critical findings from the moment that `old` has left the volume, until health is OK. */
async function alarmsUntilHealthy(mortar: MortarLab, volume: string, old: { host: string; path: string }) {
  await mortar.until('the new brick', async () => {
    const { items } = await mortar.get(`/v1/bricks?volume=${volume}`);
    return items.length === 3 && (items[1].host !== old.host || items[1].path !== old.path);
  });
  const alarms = new Set<string>();
  await mortar.until(
    'health to be OK',
    async () => {
      const { status, findings } = await mortar.get('/v1/health');
      for (const { code, severity } of findings) if (severity !== 'info') alarms.add(code);
      if (status !== 'ok') throw new Error(JSON.stringify(findings));
      return true;
    },
    planLimitMs,
  );
  return [...alarms];
}

/** On the first server, which has the `list` of the writer, and on the fourth. */
async function expectVerifiedOnNewMounts({ lab }: MortarLab, volume: string, list: string): Promise<void> {
  const [first, fourth] = [lab.server(1), lab.server(4)];
  const at = `/mnt/${volume}`;
  await fourth.sh(
    `mkdir -p ${at}; cat >${list} <<'END'\n${await first.sh(`cat ${list}; umount -l ${at}`)}END`,
  );
  for (const server of [first, fourth])
    await expectVerified(
      server.sh(`${mountCommand(first, volume, at)}; ${writerProgram} verify ${at} ${list}`),
    );
  await fourth.sh(`umount -l ${at}`);
}
