// Clients on two real servers create files, extend old ones and make directories while a volume fills to 90% and expands twice. With
// Mortar no call fails. In the same run with bricks added by hand, calls fail although the volume has space, which proves the test.

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { defaultPolicy, type Policy } from '../../../shared/model/policy/policy.ts';
import type { Written } from '../machinery/clients/busy-client.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { makeVolume, type Shape, shapes, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { wantsAllCases } from '../machinery/shortcuts.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, planLimitMs, startMortarLab } from '../mortar.ts';

const mebibyte = 1024 ** 2;
const diskSizeBytes = 400 * mebibyte;
const program = '/usr/lib/mortar/test/busy-client.ts';
const isAll = wantsAllCases();
const tried: readonly Shape[] = isAll ? ['replica 3', 'disperse 2+1', 'distribute'] : ['replica 3'];
/** Each client's share of a rate at which an expansion ends before the old bricks are full. */
const slowBytesPerSecond = mebibyte;
const fast = 1e9;

for (const distribution of triedDistributions()) {
  describeLab(`busy clients of a volume that fills on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({
        ...{ name: `busy-${distribution}`, distribution, servers: 3, diskSizeBytes },
        slots: ['/bricks/b1', '/bricks/b2', '/bricks/b3'],
        binds: [
          {
            host: new URL('../machinery/clients/busy-client.ts', import.meta.url).pathname,
            server: program,
            readOnly: true,
          },
        ],
      });
    });
    afterAll(() => mortar?.stop());

    /** Creates a volume on the first disks for the current test, with a client on each of two servers. */
    async function startClients(name: string, shape: Shape, policy: Policy) {
      const { mountPoint } = await makeVolume(mortar.lab.servers, { name, shape, slot: '/bricks/b1' });
      // These disks fill in less than the ten minutes between two rounds of the self-heal daemon. Dispersed volumes refuse so short a time.
      if (shape === 'replica 3')
        await mortar.lab.server(1).sh(`gluster volume set ${name} cluster.heal-timeout 5`);
      const clients = mortar.lab.servers.slice(0, 2);
      onTestFinished(async () => {
        for (const client of clients) await client.sh(`umount -l ${mountPoint}`);
        await mortar.lab.server(1).sh(`gluster --mode=script volume stop ${name} force
          gluster --mode=script volume delete ${name}`);
        for (const server of mortar.lab.servers) await server.sh(`rm -rf /bricks/b?/${name}-*`);
      }, planLimitMs);
      const mount = ({ name: host }: Server) =>
        `mkdir -p ${mountPoint}; mountpoint -q ${mountPoint} || mount -t glusterfs ${host}:/${name} ${mountPoint}`;
      const listOf = (client: Server) => `${mountPoint}/${client.name} /root/${name}.json`;
      const run = (client: Server, words: string) =>
        client
          .sh(`/usr/lib/mortar/bin/node ${program} ${words}`, { timeoutMs: 2 * planLimitMs })
          .then(JSON.parse);
      const onEach = (script: string) => Promise.all(clients.map((client) => client.sh(script)));
      const write = (fillPercent: number, bytesPerSecond: number): Promise<Written[]> =>
        Promise.all(
          clients.map((client) => run(client, `write ${listOf(client)} ${fillPercent} ${bytesPerSecond}`)),
        );
      for (const client of clients) await client.sh(`${mount(client)}; mkdir ${mountPoint}/${client.name}`);
      await mortar.until('the volume to be known', () => mortar.has(`/v1/volumes/${name}`));
      expect(await mortar.send('PUT', `/v1/volumes/${name}/policy`, policy)).toMatchObject({ status: 200 });
      return {
        space: () => spaceOf(mortar.lab.server(1), mountPoint),
        /** Fills the volume to 90% and returns the errors. `expansion` resolves when the volume has so many subvolumes. */
        async fill(expansion: (subvolumes: number) => Promise<unknown>): Promise<Written['errors']> {
          const written: Written[] = [];
          for (const subvolumes of [2, 3]) {
            written.push(...(await write(48, fast)));
            const during = write(90, slowBytesPerSecond);
            await expansion(subvolumes);
            await onEach(`touch /root/${name}.json.stop`);
            written.push(...(await during));
            await onEach(`rm /root/${name}.json.stop`);
          }
          written.push(...(await write(90, fast)));
          return written.flatMap(({ errors }) => errors);
        },
        /** Reads all files through new mounts. */
        async verify() {
          for (const client of clients) {
            await client.sh(`umount -l ${mountPoint}; ${mount(client)}`);
            await expectIntact(async () =>
              expect(await run(client, `verify ${listOf(client)}`)).toMatchObject({ wrong: 0, examples: [] }),
            );
          }
        },
      };
    }

    async function isExpanded(name: string, expected: number): Promise<boolean> {
      const { subvolumes, decision } = await mortar.get(`/v1/volumes/${name}`);
      const { items } = await mortar.get(`/v1/plans?volume=${name}`);
      const failed = items.find(({ status }: { status: string }) => status === 'failed');
      if (failed !== undefined) throw new Error(JSON.stringify(failed));
      // An expansion with pending heals moves no files. A rebalance follows when they are healed.
      const isDeferred = decision.sentence.includes('pending heals');
      return (
        !isDeferred &&
        subvolumes.length >= expected &&
        items.every(({ status }: { status: string }) => status === 'done')
      );
    }

    /** Tells an expansion that moved no files from a rebalance that moved too few. */
    async function describePlans(name: string): Promise<string> {
      const lines: string[] = [];
      for (const { id } of (await mortar.get(`/v1/plans?volume=${name}`)).items) {
        const { status, steps, reasons } = await mortar.get(`/v1/plans/${id}`);
        const { step, progress } = steps.findLast(
          ({ step: { kind } }: { step: { kind: string } }) => kind !== 'prove-expansion',
        );
        const why = reasons.filter((reason: string) => reason.startsWith('only the layout'));
        lines.push([id, status, step.kind, progress.movedBytes, progress.message, ...why].join(' '));
      }
      return lines.join('; ');
    }

    async function areHealsKnown(name: string): Promise<boolean> {
      const { items } = await mortar.get(`/v1/bricks?volume=${name}`);
      return items.every(({ lingeringHeals }: { lingeringHeals: number | null }) => lingeringHeals !== null);
    }

    /** Adds subvolume `number`, and lets all directories use it. */
    async function expandByHand(name: string, shape: Shape, number: number): Promise<void> {
      const first = mortar.lab.server(1);
      const bricks = mortar.lab.servers
        .slice(0, shapes[shape].bricks)
        .map((server) => `${server.name}:/bricks/b${number}/${name}-${number}`);
      await first.sh(`gluster --mode=script volume add-brick ${name} ${bricks.join(' ')}
        gluster volume rebalance ${name} fix-layout start`);
      const isFixed = async () =>
        /<aggregate>.*fix-layout completed/s.test(
          await first.sh(`sleep 1; gluster --xml volume rebalance ${name} status`),
        );
      await mortar.until('the layout to be fixed', isFixed, planLimitMs);
    }

    describe.each(tried)('of type %s', { timeout: 4 * planLimitMs }, (shape) => {
      const type = shape.replaceAll(/[^a-z0-9]+/g, '-');
      const policy = {
        ...eagerPolicy(3 * shapes[shape].bricks),
        balance: { ...defaultPolicy.balance, mode: 'auto' } as const,
      };

      test('get no error with balance.mode=auto', async () => {
        const name = `${type}-auto`;
        const clients = await startClients(name, shape, policy);
        // Marks of files in flight look like pending heals in the first minute of a brick, and those prevent any change.
        if (shape === 'disperse 2+1')
          await mortar.until('pending heals to be known', () => areHealsKnown(name), planLimitMs);
        const errors = await clients.fill((subvolumes) =>
          mortar.until(
            `at least ${subvolumes} subvolumes and no plan`,
            () => isExpanded(name, subvolumes),
            planLimitMs,
          ),
        );
        expect(errors, await describePlans(name)).toEqual([]);
        await clients.verify();
      });

      // This proves the test and not Mortar, so it need not run each time.
      if (!isAll) return;
      test('get errors while the volume has space if bricks are added by hand at the same threshold', async () => {
        const name = `${type}-by-hand`;
        const clients = await startClients(name, shape, { ...policy, mode: 'off' });
        const isBelowThreshold = async () => {
          const { freeBytes, sizeBytes } = await clients.space();
          return (100 * freeBytes) / sizeBytes < policy.level.freePercent;
        };
        const errors = await clients.fill(async (subvolumes) => {
          await mortar.until('the threshold to be crossed', isBelowThreshold, planLimitMs);
          await expandByHand(name, shape, subvolumes);
        });
        expect(errors).toContainEqual(expect.objectContaining({ code: 'ENOSPC' }));
        for (const { freePercent } of errors) expect(freePercent).toBeGreaterThan(10);
      });
    });
  });
}
