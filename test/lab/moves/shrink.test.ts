// Shrinks volumes on real servers while a client keeps writing, and cancels a running removal. All written data must be there at the end.
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Answer } from '../../support/runtime/coordinator-process.ts';
import { expectIntact, expectVerified } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { distributions } from '../machinery/host/lab-record.ts';
import { codeUnder } from '../machinery/operator/read-guide.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import {
  carryOut,
  type MortarLab,
  planLimitMs,
  startMortarLab,
  untilReported,
  writerProgram,
} from '../mortar.ts';

const mebibyte = 1024 ** 2;

const distributed = { name: 'dist', words: '', sets: ['/bricks/b1'], left: 2 };
const replicated = { name: 'rep', words: 'replica 3', sets: ['/bricks/b1', '/bricks/b2'], left: 3 };

const leftCases = [
  { name: 'late-rep', words: 'replica 3', heading: 'Bricks with whole files' },
  { name: 'late-ec', words: 'disperse 3 redundancy 1', heading: 'Bricks with fragments' },
];

/** A client with a fixed volfile misses the removal. glusterd runs the hook before each start, stop and commit. */
const writeBeforeCommit = (name: string) => `
  mkdir -p /mnt/stale-${name} /root/${name}
  for n in $(seq 24); do head -c 5000 /dev/urandom > "/root/${name}/file $n"; done
  glusterfs -f /var/lib/glusterd/vols/${name}/trusted-${name}.tcp-fuse.vol /mnt/stale-${name}
  ls /mnt/stale-${name}
  hook=/var/lib/glusterd/hooks/1/remove-brick/pre/S10late.sh
  echo '#!/bin/sh
    pgrep -f "remove-brick ${name} .* force" || exit 0
    cp -r /root/${name} /mnt/stale-${name}/late
    for at in /root/${name} /mnt/stale-${name}/late; do
      for n in $(seq 12); do mv "$at/file $n" "$at/file renamed $n"; done
    done
    rm $0' > $hook
  chmod +x $hook`;

for (const distribution of distributions) {
  // The fastest goal is tested with every GlusterFS version in each run.
  const isWhole = triedDistributions().includes(distribution);
  const cases = isWhole ? [distributed, replicated] : [distributed];
  describeLab(`a volume on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `shrink-${distribution}`,
        distribution,
        servers: 3,
        diskSizeBytes: 400 * mebibyte,
      });
    });
    afterAll(() => mortar?.stop());

    async function makeWide(name: string, words: string, specs: string[]) {
      const first = mortar.lab.server(1);
      const mountPoint = `/mnt/${name}`;
      await first.sh(`gluster --mode=script volume create ${name} ${words} ${specs.join(' ')}`);
      await first.sh(`gluster --mode=script volume start ${name}`);
      await first.sh(`mkdir -p ${mountPoint}; mount -t glusterfs ${first.name}:/${name} ${mountPoint}`);
      await untilReported(mortar, name, specs.length);
      const list = `/root/${name}.jsonl`;
      return {
        write: (bytes: number, bytesPerSecond: number) =>
          first.sh(`${writerProgram} write ${mountPoint} ${list} ${bytes} ${bytesPerSecond}`),
        async verify() {
          const script = `umount -l ${mountPoint}; mount -t glusterfs ${first.name}:/${name} ${mountPoint}`;
          await expectVerified(first.sh(`${script}; ${writerProgram} verify ${mountPoint} ${list}`));
        },
      };
    }
    const bricksOn = (slot: string, name: string) =>
      mortar.lab.servers.map((server) => `${server.name}:${slot}/${name}`);

    test.each(cases)(
      'called $name has a subvolume fewer, and all of its files',
      async ({ name, words, sets, left }) => {
        const volume = await makeWide(
          name,
          words,
          sets.flatMap((slot) => bricksOn(slot, name)),
        );
        await volume.write(40 * mebibyte, 1e9);
        const during = volume.write(12 * mebibyte, 2 * mebibyte);
        const plan = await carryOut(mortar, `/v1/volumes/${name}/plans`, { goal: 'shrink' });
        expect(JSON.parse(await during)).toMatchObject({ error: null });
        expect(plan).toMatchObject({ status: 'done', goal: 'shrink' });
        expect((await mortar.get(`/v1/volumes/${name}`)).shape.bricks).toBe(left);
        await volume.verify();
      },
    );

    if (isWhole)
      test.each(leftCases)(
        'called $name gets back the files that were created just before the commit',
        async ({ name, words, heading }) => {
          const first = mortar.lab.server(1);
          await makeWide(
            name,
            words,
            replicated.sets.flatMap((slot) => bricksOn(slot, name)),
          );
          await first.sh(writeBeforeCommit(name));
          const shrink = carryOut(mortar, `/v1/volumes/${name}/plans`, { goal: 'shrink', subvolume: 1 });
          await expect(shrink).rejects.toThrow(
            new RegExp(`is failed: .*were removed.* gluster1:/bricks/b2/${name}/late/file`),
          );
          const compare = `diff -r /root/${name} /mnt/${name}/late 2>&1 || true`;
          expect(await first.sh(`umount -l /mnt/stale-${name}; ${compare}`)).toContain(
            `Only in /root/${name}`,
          );
          const recovery = [heading, 'Copy the files'].map((each) => codeUnder('recovery.md', each)).join('');
          await first.sh(recovery.replaceAll('films', name));
          await expectIntact(async () => expect(await first.sh(compare)).toBe(''));
        },
      );

    if (isWhole)
      test('is left as it was when the removal is cancelled', async () => {
        const volume = await makeWide('back', '', bricksOn('/bricks/b2', 'back'));
        await volume.write(160 * mebibyte, 1e9);
        // An open file keeps the plan from ending.
        await mortar.lab
          .server(1)
          .sh(
            `cd /mnt/back; for n in $(seq 20); do systemd-run --quiet --same-dir sh -c "exec >open$n; echo text; sync open$n; sleep 600"; done`,
          );
        const { body } = await mortar.send('POST', '/v1/volumes/back/plans', {
          goal: 'shrink',
          propose: true,
        });
        const path = `/v1/plans/${body.proposed.id}`;
        expect(await mortar.send('POST', `${path}/approve`, { hash: body.proposed.hash })).toMatchObject({
          status: 200,
        });
        const hasMoved = async () =>
          (await mortar.get(path)).steps.some(({ progress }: Answer) => /moved [1-9]/.test(progress.message));
        await mortar.until('files to move', hasMoved, planLimitMs);
        expect(await mortar.send('POST', `${path}/cancel`, {})).toMatchObject({ status: 200 });
        const ended = await mortar.until('the plan to end', async () => {
          const plan = await mortar.get(path);
          return ['cancelled', 'failed', 'done'].includes(plan.status) && plan;
        });
        expect(ended).toMatchObject({ status: 'cancelled' });
        expect((await mortar.get('/v1/volumes/back')).shape.bricks).toBe(3);
        const marks =
          'grep -rl -e decommissioned-bricks -e mortar-leaving=g /var/lib/glusterd/vols/back || true';
        for (const server of mortar.lab.servers) expect(await server.sh(marks)).toBe('');
        await volume.verify();
      });
  });
}
