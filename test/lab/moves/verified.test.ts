// Verifies removals on real servers while a client creates, deletes, renames and changes files. Only planted faults may be found.
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Answer } from '../../support/runtime/coordinator-process.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { skipLinkCheck } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { carryOut, type MortarLab, startMortarLab, startPlan, untilReported } from '../mortar.ts';

const fill = `mkdir quiet busy busy/a busy/b busy/a/wandering
  for n in $(seq 12); do echo text >quiet/$n; done
  for n in $(seq 30); do for name in gone from onto; do echo text >busy/a/$name$n; done; done
  touch busy/a/wandering/file busy/mode; ln -s /etc quiet/link; mkfifo quiet/fifo; setfattr -n user.tag -v a quiet/1`;

const client = `for n in $(seq 1000); do
    rm -f a/gone$n
    truncate -cs 1 a/onto$((31 - n)); chmod 6$((n % 8))0 mode; mv a/from$n a/onto$n
    echo new >b/new$n; mv b/new$n b/renamed; echo line >>b/log; mv a/wandering b || mv b/wandering a
    sleep 1
  done`;

for (const [distribution, words] of [
  ['bookworm', 'replica 3'],
  ['trixie', 'disperse 3 redundancy 1'],
] as const)
  describeLab(`a move on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `verified-${distribution}`,
        distribution,
        servers: 3,
        diskSizeBytes: 400 * 1024 ** 2,
      });
    });
    afterAll(() => mortar?.stop());

    const sh = (script: string) => mortar.lab.server(1).sh(script);
    const onAll = async (script: string) =>
      (await Promise.all(mortar.lab.servers.map((server) => server.sh(script)))).join('');
    const bricksOn = (path: string) => mortar.lab.servers.map(({ name }) => `${name}:${path}`).join(' ');
    const create = (name: string, bricks: string) =>
      sh(`gluster --mode=script volume create ${name} ${bricks}; ${skipLinkCheck(name)}; gluster volume start ${name}
        mkdir /mnt/${name}; mount -t glusterfs gluster1:/${name} /mnt/${name}; cd /mnt/${name}; ${fill}`);
    const startClient = (name: string) =>
      sh(`echo '${client}' >/run/busy-${name}
        systemd-run --unit busy-${name} --working-directory /mnt/${name}/busy sh /run/busy-${name}`);
    const verdictOf = ({ steps }: { steps: Answer[] }) =>
      steps.find(({ step }) => step.kind === 'verify-files')?.progress.message;

    test(`of ${words} under a busy client raises no alarm, and leaves no lists or changelog`, async () => {
      await create('films', `${words} ${bricksOn('/bricks/b1/films')}`);
      await untilReported(mortar, 'films', 3);
      await carryOut(mortar, '/v1/volumes/films/plans', { goal: 'grow' });
      await startClient('films');
      const plan = await carryOut(mortar, '/v1/volumes/films/plans', { goal: 'shrink', subvolume: 0 });
      await sh('systemctl stop busy-films');
      expect(verdictOf(plan)).toMatch(
        /^verified \d{2,} names, but no content: none is lost, doubled or changed$/,
      );
      expect(await sh('find /bricks/b2/films*/busy -type f -size +0')).not.toBe('');
      expect(await sh('gluster volume info films')).toContain('changelog.changelog: off');
      await mortar.until(
        'the bricks to be cleared',
        async () => (await onAll('find /bricks -name mortar-census -o -name "CHANGELOG*"')) === '',
      );
    });

    // GlusterFS 11 can lose further names of the hard link.
    if (distribution === 'bookworm')
      test('with a lost file, a lost hard link, a doubled file and a changed owner is not committed', async () => {
        await create('dist', bricksOn('/bricks/b1/dist'));
        await sh('cd /mnt/dist/quiet; touch lost twice owner first; ln first second');
        await untilReported(mortar, 'dist', 3);
        const path = `/v1/plans/${await startPlan(mortar, '/v1/volumes/dist/plans', { goal: 'shrink', subvolume: 2 })}`;
        const until = (what: string, isSo: (plan: Answer) => boolean) =>
          mortar.until(
            what,
            async () => {
              const plan = await mortar.get(path);
              if (!isSo(plan)) throw new Error(JSON.stringify(plan.steps));
              return plan;
            },
            300_000,
          );
        const move = (plan: Answer) =>
          plan.steps.find(({ step }: Answer) => step.kind === 'remove-brick-start');
        await mortar.until(
          'the move to begin',
          async () =>
            (await sh('grep -rs decommissioned=1 /var/lib/glusterd/vols/dist || true')).includes(
              'decommissioned',
            ),
          300_000,
        );
        await mortar.send('POST', `${path}/pause`, {});
        await until('the move to end', (plan) => move(plan).progress.status === 'done');

        const archive =
          await onAll(`cd /bricks/b1/dist/quiet; rm -f lost second; [ ! -e owner ] || chown 7 owner
        [ ! -e twice ] || [ -k twice ] || tar c --xattrs --xattrs-include='*' twice | base64 -w0`);
        for (const number of [1, 2])
          await mortar.lab
            .server(number)
            .sh(`echo ${archive} | base64 -d | tar x --xattrs --xattrs-include='*' -C /bricks/b1/dist/quiet`);
        await startClient('dist');
        await mortar.send('POST', `${path}/resume`, {});
        const paused = await until('the verdict', ({ status }) => status !== 'running');
        await sh('systemctl stop busy-dist');
        expect(paused.status).toBe('paused');
        expect(verdictOf(paused)).toMatch(
          /content: 2 names lost \(quiet\/lost, quiet\/second\); 1 name on several subvolumes \(quiet\/twice\); 1 name with [^;]* \(quiet\/owner\); all paths/,
        );
        expect((await mortar.get('/v1/volumes/dist')).shape.bricks).toBe(3);
        const { findings } = await mortar.get('/v1/health');
        expect(findings.map(({ code }: Answer) => code)).toEqual(
          expect.arrayContaining(['files-lost', 'files-doubled', 'files-changed']),
        );
        expect(await onAll('cat /var/lib/mortar/privileged/moves/* || true')).toContain(
          'lost\tquiet/second\t',
        );

        expect(await mortar.send('POST', `${path}/resume`, {})).toMatchObject({ status: 409 });
        await mortar.send('POST', `${path}/cancel`, {});
        await until('the removal to stop', ({ status }) => status === 'cancelled');
        expect((await mortar.get('/v1/volumes/dist')).shape.bricks).toBe(3);
        await expectIntact(async () =>
          expect(await sh('cat /mnt/dist/quiet/[0-9]*')).toBe('text\n'.repeat(12)),
        );
      });
  });
