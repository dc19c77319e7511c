// Expands a volume automatically on real servers while a client fills it through a FUSE mount. The client must never get ENOSPC, and all
// written data must read back unchanged, and directories in use must keep their owner and mode.
import { spawnSync } from 'node:child_process';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact, expectVerified } from '../machinery/clients/expect-intact.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { makeVolume, type Shape, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { distributions } from '../machinery/host/lab-record.ts';
import { unmount } from '../machinery/servers/unmount.ts';
import { wantsAllCases } from '../machinery/shortcuts.ts';
import { type MortarLab, planLimitMs, startMortarLab, writerProgram } from '../mortar.ts';

const mebibyte = 1024 ** 2;

/** Small disks, so that they fill within seconds; mkfs.xfs needs at least 300 MB. */
const diskSizeBytes = 304 * mebibyte;

/** Slow enough that the disk is not full before `rebalance fix-layout start`, which sleeps 10 s, has taken effect. */
const slowBytesPerSecond = 3 * mebibyte;

const policy = eagerPolicy(6);

const replica = { shape: 'replica 3', fastBytes: 102 * mebibyte, totalBytes: 260 * mebibyte } as const;

/** Expansions use the emptiest slots, and the first by name among equal ones, so the volumes start on the last servers. */
const cases: Record<
  (typeof distributions)[number],
  { shape: Shape; slot: string; fastBytes: number; totalBytes: number }[]
> = {
  bookworm: [
    // installed-cluster.test.ts and busy-clients.test.ts also expand this type.
    ...(wantsAllCases() ? [{ ...replica, slot: '/bricks/b6' }] : []),
    { shape: 'disperse 2+1', slot: '/bricks/b5', fastBytes: 204 * mebibyte, totalBytes: 520 * mebibyte },
    { shape: 'distribute', slot: '/bricks/b4', fastBytes: 102 * mebibyte, totalBytes: 260 * mebibyte },
  ],
  trixie: [{ ...replica, slot: '/bricks/b1' }],
};

/** Looks up directories in parallel, as the workers of a web server do, until /run/looked exists. */
const lookUp = (directories: string): string => `rm -f /run/looked
  for worker in 1 2 3; do until [ -e /run/looked ]; do stat ${directories} >/dev/null || true; sleep 0.2; done & done; wait`;

const nameOf = (shape: Shape): string => shape.replaceAll(/[^a-z0-9]+/g, '-');

for (const distribution of distributions) {
  describeLab(`growth on ${distribution}`, () => {
    let mortar: MortarLab;

    beforeAll(async () => {
      const slots = distribution === 'bookworm' ? [1, 2, 3, 4, 5, 6] : [1, 2];
      mortar = await startMortarLab({
        name: `growth-${distribution}`,
        distribution,
        servers: 3,
        diskSizeBytes,
        slots: slots.map((number) => `/bricks/b${number}`),
      });
    });
    afterAll(() => mortar?.stop());

    test.each(cases[distribution])(
      'a $shape volume grows before its writer runs out of space',
      async (thisCase) => {
        const name = nameOf(thisCase.shape);
        const writer = mortar.lab.server(1);
        const { mountPoint } = await makeVolume(mortar.lab.servers, { name, ...thisCase });
        await mortar.until('the volume to be known', () => mortar.has(`/v1/volumes/${name}`));
        expect(await mortar.send('PUT', `/v1/volumes/${name}/policy`, policy)).toMatchObject({ status: 200 });
        const before = await spaceOf(writer, mountPoint);

        const write = async (bytes: number, bytesPerSecond: number) => {
          const answer = await writer.sh(
            `${writerProgram} write ${mountPoint} /root/${name}.jsonl ${bytes} ${bytesPerSecond}`,
          );
          return JSON.parse(answer);
        };
        const slowBytes = 20 * slowBytesPerSecond;
        // Before the expansion can start: it does not protect directories that are created in its last second.
        const directories = [1, 2, 3, 4, 5, 6, 7, 8].map((n) => `${mountPoint}/site/${n}/a/b`).join(' ');
        await writer.sh(`mkdir -p ${directories}; chown -R 33:33 ${mountPoint}/site`);
        expect(await write(thisCase.fastBytes, 1e9)).toMatchObject({ error: null });
        const lookingUp = writer.sh(lookUp(directories), { timeoutMs: planLimitMs });
        expect(await write(slowBytes, slowBytesPerSecond)).toMatchObject({ error: null });
        const grown = await mortar.until('the growth to end', async () => {
          const { items } = await mortar.get(`/v1/plans?volume=${name}`);
          return (
            items.find((plan: { status: string }) => plan.status === 'done' || plan.status === 'failed') ??
            null
          );
        });
        await writer.sh('touch /run/looked');
        await lookingUp;
        expect(grown).toMatchObject({ status: 'done' });
        expect(await write(thisCase.totalBytes - thisCase.fastBytes - slowBytes, 1e9)).toMatchObject({
          error: null,
        });

        const after = await spaceOf(writer, mountPoint);
        expect(after.sizeBytes).toBeGreaterThan(1.5 * before.sizeBytes);
        expect(thisCase.totalBytes).toBeGreaterThan(before.sizeBytes);
        await writer.sh(`${unmount(mountPoint)}; mount -t glusterfs ${writer.name}:/${name} ${mountPoint}`);
        await expectVerified(writer.sh(`${writerProgram} verify ${mountPoint} /root/${name}.jsonl`));

        const { journal } = await mortar.get(`/v1/plans/${grown.id}`);
        const modes = await writer.sh(`find ${mountPoint}/site -printf '%U:%G %m\\n' | sort -u`);
        await expectIntact(() => expect(modes, JSON.stringify(journal.items)).toBe('33:33 755\n'));
        const events = journal.items.map((entry: { event: string }) => entry.event);
        expect(events).toEqual(
          expect.arrayContaining([
            'plan-written',
            'approved',
            'order-sent',
            'outcome',
            'step-done',
            'plan-ended',
          ]),
        );
        await writer.sh(unmount(mountPoint));
        // Its plans would hold up the volumes of later tests, which fill its disks.
        await mortar.send('PUT', `/v1/volumes/${name}/policy`, { ...policy, mode: 'off' });
      },
    );

    // GlusterFS has no part in this, so the lab with fewer disks is enough.
    if (distribution === 'trixie' || wantsAllCases())
      test('with nothing left to grow into there is no plan, and a reason for every slot', async () => {
        const { shape, slot } = cases[distribution][0] as (typeof cases)['trixie'][0];
        const name = nameOf(shape);
        const slots = mortar.lab.servers.flatMap((server) =>
          mortar.slots.map((path) => [server, path] as const),
        );
        for (const [server, path] of slots) {
          if (path !== slot) await server.fillFilesystem(path, 16 * mebibyte);
        }
        const limits = { ...policy.limits, maxBricks: 30 };
        await mortar.send('PUT', `/v1/volumes/${name}/policy`, { ...policy, limits });
        await mortar.lab.server(1).fillFilesystem(slot, 32 * mebibyte);

        const volume = await mortar.until('the decision about full disks', async () => {
          const answer = await mortar.get(`/v1/volumes/${name}`);
          const { kind, candidates } = answer.decision;
          // Until the last server has reported its full disks, they are listed as usable, but too few.
          const areFull = candidates.every(({ verdict }: { verdict: string }) => verdict === 'refused');
          // No slot is listed while the next decision, of another kind, is due.
          return kind === 'no-room' && candidates.length > 0 && areFull && answer;
        });
        const everySlot = slots.map(([server, path]) => `${server.name}:${path}`).sort();
        expect(refusedSlots(volume.decision.candidates)).toEqual(everySlot);
        const preview = await mortar.send('POST', `/v1/volumes/${name}/plans`, { goal: 'grow' });
        expect(preview.body.plan).toBeNull();
        expect(refusedSlots(preview.body.decision.candidates)).toEqual(everySlot);

        const command = [
          'coordinator/cli/main.ts',
          'grow',
          name,
          '--dry-run',
          '-o',
          'wide',
          '--url',
          mortar.url,
        ];
        const { status, stdout } = spawnSync(process.execPath, command, { encoding: 'utf8' });
        expect(status).toBe(2);
        for (const [server, path] of slots) {
          expect(stdout).toMatch(new RegExp(`${server.name} +${path} .*refused +\\S`));
        }
      });
  });
}

/** Returns the slots that were refused with a sentence, as SERVER:PATH. */
function refusedSlots(
  candidates: { server: string; slot: string; verdict: string; reason: string }[],
): string[] {
  return candidates
    .filter(({ verdict, reason }) => verdict === 'refused' && reason.includes(' '))
    .map((candidate) => `${candidate.server}:${candidate.slot}`)
    .sort();
}
