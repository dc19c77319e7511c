// Each repair of copies on real bricks, in a minute. The steps go straight to the reader, with the rights of the root process, so no finding
// is awaited. The other labs of this folder have the choosers and the hard cases.
import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { readerProgram } from '../../../agent/privileged/brick/run-task.ts';
import { parseGraph } from '../../../agent/privileged/gluster/parse-client-graph.ts';
import type { Applied } from '../../../agent/privileged/work/verb.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';

const volumes = {
  pair: { shape: 'replica 2', bricks: 2, needed: 1 },
  parts: { shape: 'disperse 3 redundancy 1', bricks: 3, needed: 2 },
  spread: { shape: '', bricks: 2, needed: 1 },
};
type Name = keyof typeof volumes;

const unit = await readFile(
  new URL('../../../packaging/systemd/mortar-privileged.service', import.meta.url),
  'utf8',
);
const rights = unit.match(/^(CapabilityBoundingSet|Restrict\w+|SystemCall\w+)=.*$/gm) ?? [];

const brickOf = (name: Name, position: number): string => `/bricks/b1/${name}-${position}`;
const specOf = (name: Name, position: number): string => `gluster1:${brickOf(name, position)}`;

for (const distribution of triedDistributions()) {
  describeLab(`the executor of repairs on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = async (script: string) => (await mortar.lab.server(1).sh(script)).trim();
    /** Each script gets a new mount. */
    const inVolume = (name: Name, script: string) =>
      sh(`mkdir -p /mnt/${name}; mount -t glusterfs localhost:/${name} /mnt/${name}
        trap 'cd /; umount /mnt/${name}' EXIT; cd /mnt/${name}; ${script}`);
    const saved = (name: Name) => sh(`cat /var/backups/mortar/${name}/*.tar | tar -xOi | tr -cd a-z`);

    /** Repeats a step while it is busy, as the coordinator does. */
    async function run(name: Name, position: number, step: object): Promise<Applied> {
      const volfile = `/var/lib/glusterd/vols/${name}/trusted-${name}.tcp-fuse.vol`;
      const volumeId = await sh(`sed -n 's/^volume-id=//p' /var/lib/glusterd/vols/${name}/info`);
      const { needed } = volumes[name];
      const input = {
        step: {
          server: 'gluster1',
          volume: name,
          volumeId,
          path: brickOf(name, position),
          position,
          ...step,
        },
        facts: { volume: name, isDispersed: needed > 1, needed, hasTimes: true },
        graph: { path: volfile, ...parseGraph(await sh(`cat ${volfile}`)) },
      };
      const command = [
        'systemd-run',
        '--quiet',
        '--pipe',
        '--wait',
        ...rights.map((right) => `--property=${right}`),
      ];
      return mortar.until(`the end of ${JSON.stringify(step)}`, async () => {
        const { stdout, stderr } = await mortar.lab
          .server(1)
          .run([...command, '/usr/lib/mortar/bin/node', readerProgram], {
            input: `${JSON.stringify({ task: 'repair', input })}\n`,
            timeoutMs: 300_000,
          });
        expect(stdout, stderr).toMatch(/^\{"result":\{"kind":"(begun|failed)"/);
        return JSON.parse(stdout).result;
      });
    }

    async function carryOut(name: Name, position: number, step: object): Promise<string> {
      const { kind, message } = await run(name, position, step);
      expect(kind, message).toBe('begun');
      return message;
    }

    /** A copy as the choosers describe it. */
    async function look(name: Name, position: number, path: string) {
      const file = `${brickOf(name, position)}/${path}`;
      const line = await sh(
        `echo $(stat -c '%s %.3Y' ${file}) $(getfattr -e hex -n trusted.gfid ${file} | sed -n 's/.*=0x//p')`,
      );
      const [size, seconds = '', digits = ''] = line.split(' ');
      const gfid = digits.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
      return {
        type: 'file',
        gfid,
        size: Number(size),
        mode: 0o644,
        uid: 0,
        gid: 0,
        mtime: Number(seconds.replace('.', '')),
      };
    }

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `executor-${distribution}`,
        distribution,
        servers: 1,
        slots: ['/bricks/b1'],
      });
      for (const [name, { shape, bricks }] of Object.entries(volumes))
        await sh(`gluster --mode=script volume create ${name} ${shape} $(seq -f gluster1:/bricks/b1/${name}-%g 0 ${bricks - 1}) force
          gluster volume start ${name}`);
    });
    afterAll(() => mortar?.stop());

    describe.each(['pair', 'parts'] as const)('of the volume %s', (name) => {
      const last = volumes[name].bricks - 1;
      const others = [...Array(last).keys()];
      const spoil = (path: string, text: string) =>
        sh(`printf ${text} | dd of=${brickOf(name, last)}/${path} conv=notrunc status=none`);
      const sumOf = (path: string) => sh(`md5sum <${brickOf(name, last)}/${path}`);
      const sums = new Map<string, string>();

      beforeAll(async () => {
        await inVolume(name, 'mkdir d; seq 5000 | tee d/corrupt d/differs >/dev/null; sync d/*');
        for (const path of ['d/corrupt', 'd/differs']) sums.set(path, await sumOf(path));
      });

      test('saves and heals a corrupt copy', async () => {
        await spoil('d/corrupt', 'rotten');
        await sh(`setfattr -n trusted.bit-rot.bad-file -v 1 ${brickOf(name, last)}/d/corrupt`);
        const files = [{ sign: 'corrupt', path: 'd/corrupt', gfid: (await look(name, 0, 'd/corrupt')).gfid }];
        const step = { kind: 'repair-files', files };
        await carryOut(name, 0, { ...step, stage: 'check' });
        expect(await carryOut(name, last, { ...step, stage: 'discard' })).toContain('deleted 1 file');
        await carryOut(name, 0, { ...step, stage: 'heal', partner: { position: last } });
        await expectIntact(async () => expect(await sumOf('d/corrupt')).toBe(sums.get('d/corrupt')));
        expect(await saved(name)).toContain('rotten');
      });

      test('saves and overwrites a copy that differs', async () => {
        // A scrub reports the time that GlusterFS has recorded, not that of the disk.
        const mtime = 1_000 * Number(await inVolume(name, 'stat -c %.3Y d/differs'));
        await spoil('d/differs', 'spoilt');
        const shown = { ...(await look(name, last, 'd/differs')), mtime };
        const witnesses = others.map((position) => ({ position, shown }));
        const fate = { kind: 'overwrite', keepers: others, source: 0, isOfContent: true };
        const step = {
          kind: 'level-copies',
          changes: [{ path: 'd/differs', shown, fate, witnesses }],
          names: [{ path: 'd/differs', kept: { gfid: shown.gfid, source: 0 } }],
        };
        expect(await carryOut(name, last, { ...step, stage: 'discard' })).toBe('changed 1 entry');
        await carryOut(name, 0, { ...step, stage: 'heal' });
        await expectIntact(async () => expect(await sumOf('d/differs')).toBe(sums.get('d/differs')));
        expect(await saved(name)).toContain('spoilt');
      });

      test('does not delete an only copy, but brings it into the volume', async () => {
        await sh(`cd ${brickOf(name, last)}; echo only >only; sleep 2`);
        const step = { kind: 'repair-files', files: [{ sign: 'foreign', path: 'only' }] };
        expect(await run(name, last, { ...step, stage: 'discard' })).toEqual({
          kind: 'failed',
          message: expect.stringContaining('may be its only copy'),
        });
        await carryOut(name, last, { ...step, stage: 'adopt' });
        await expectIntact(async () => expect(await inVolume(name, 'cat only')).toBe('only'));
      });
    });

    test('joins the foreign files of two bricks, and keeps both versions', async () => {
      await sh(
        `for n in 0 1; do cd /bricks/b1/pair-$n; mkdir in; echo same >in/same; echo of$n >in/other; done; sleep 2`,
      );
      const step = { kind: 'repair-files', files: [{ sign: 'foreign', path: 'in' }], holders: [0, 1] };
      expect(await carryOut('pair', 1, { ...step, stage: 'join' })).toContain('kept 1 other version');
      for (const position of [0, 1]) await carryOut('pair', position, { ...step, stage: 'adopt' });
      await expectIntact(async () =>
        expect(await inVolume('pair', 'cat in/* | sort | xargs')).toBe('of0 of1 same'),
      );
    });

    test('ends a split-brain with the chosen copy', async () => {
      await inVolume('pair', 'echo old >split; sync split');
      await sh(`cd /bricks/b1; echo chosen >pair-0/split; echo the loser >pair-1/split
        for n in 0 1; do setfattr -n trusted.afr.pair-client-$((1 - n)) -v 0x000000010000000000000000 pair-$n/split; done`);
      const [winner, loser] = [await look('pair', 0, 'split'), await look('pair', 1, 'split')];
      const [brick, entry] = [specOf('pair', 0), { gfid: winner.gfid, path: 'split' }];
      const losing = {
        ...entry,
        shown: { sizeBytes: loser.size, modifiedAt: loser.mtime },
        loses: { kind: 'content', winner: brick, aspects: ['data'] },
        kept: { brick, gfid: winner.gfid, sizeBytes: winner.size, blamesLoser: true },
      };
      for (const kind of ['save-copies', 'discard-copies'])
        await carryOut('pair', 1, { kind, copies: [losing] });
      const chosen = [{ ...entry, brick, shown: { sizeBytes: winner.size, modifiedAt: winner.mtime } }];
      await carryOut('pair', 0, { kind: 'heal-entries', paths: ['split'], chosen });
      await expectIntact(async () => expect(await inVolume('pair', 'cat split')).toBe('chosen'));
      expect(await saved('pair')).toContain('theloser');
    });

    test('keeps the only copy of a half-moved file, and deletes an old one', async () => {
      await inVolume('spread', 'for n in $(seq 20); do echo moved >f$n; done; sync f*');
      // The second file was copied to the subvolume that its name selects.
      const [only = '', old = ''] = (
        await sh(`cd /bricks/b1; only=$(ls spread-0 | head -1) old=$(ls spread-1 | head -1); echo $only $old
          cp -a spread-1/$old spread-0/; handle=$(cd spread-1; find .glusterfs -samefile $old)
          mkdir -p spread-0/$(dirname $handle); ln spread-0/$old spread-0/$handle
          chmod 7644 spread-0/$only; chmod 3644 spread-0/$old
          setfattr -n trusted.glusterfs.dht.linkto -v '"spread-client-1\\000"' spread-0/$only spread-0/$old`)
      ).split(' ');
      const files = [];
      for (const path of [only, old])
        files.push({ sign: 'half-moved', path, gfid: (await look('spread', 0, path)).gfid });
      expect(await carryOut('spread', 0, { kind: 'repair-files', stage: 'settle', files })).toContain(
        'only copy kept: 1, old copy deleted: 1',
      );
      await expectIntact(async () => {
        const seen = await inVolume(
          'spread',
          `echo $(ls | wc -l) $(cat f* | uniq -c) $(stat -c %a ${only} ${old})`,
        );
        expect(seen).toBe('20 20 moved 4644 644');
      });
      expect(await saved('spread')).toBe('moved');
    });
  });
}
