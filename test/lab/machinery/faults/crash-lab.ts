// Three servers with one volume of each type, and a client that writes the same to all volumes and to a local directory. So one power cut
// hits all types, and the local directory shows what each must have afterwards.
import { expect } from 'vitest';
import { type MortarLab, startMortarLab } from '../../mortar.ts';
import { type BrickListing, compareBricks, listBrick, type SetKind } from '../clients/compare-bricks.ts';
import { expectIntact } from '../clients/expect-intact.ts';
import { mountCommand, type Shape, shapes } from '../cluster/volume.ts';
import type { Distribution } from '../host/lab-record.ts';
import type { Server } from '../servers/server.ts';
import { leaveFlags, syncDisks } from './power-cut.ts';

export interface CrashVolume {
  readonly name: string;
  readonly shape: Shape;
  readonly kind: SetKind;
}

export const crashVolumes: readonly CrashVolume[] = [
  { name: 'pair', shape: 'replica 2', kind: 'replica' },
  { name: 'triple', shape: 'replica 3', kind: 'replica' },
  { name: 'arbitrated', shape: 'arbiter', kind: 'arbiter' },
  { name: 'dispersed', shape: 'disperse 2+1', kind: 'disperse' },
  { name: 'sharded', shape: 'replica 3', kind: 'replica' },
];

const slot = '/bricks/b1';
const writer = '/usr/lib/mortar/test/crash-writer.ts';
const model = '/srv/model';
const patiently = { timeoutMs: 600_000 };

export type CrashLab = Awaited<ReturnType<typeof startCrashLab>>;

export async function startCrashLab(name: string, distribution: Distribution) {
  const mortar = await startMortarLab({
    name,
    distribution,
    servers: 4,
    clients: 1,
    slots: [slot],
    // The scan would report the files that a test puts on a brick.
    agentLines: ['[brick_walk]', 'entries_per_second = 0'],
    binds: [
      {
        host: new URL('../clients/crash-writer.ts', import.meta.url).pathname,
        server: writer,
        readOnly: true,
      },
    ],
  });
  const servers = mortar.lab.servers.slice(0, 3);
  const client = mortar.lab.server(4);
  const bricksOf = ({ name: volume, shape }: CrashVolume) =>
    servers.slice(0, shapes[shape].bricks).map((server) => ({ server, path: `${slot}/${volume}` }));
  const roots = [model, ...crashVolumes.map((volume) => `/mnt/${volume.name}`)].join(' ');
  const write = (phase: string, round: number) =>
    client.sh(`/usr/lib/mortar/bin/node ${writer} ${phase} ${round} ${roots}`, patiently);

  return {
    mortar,
    bricksOf,

    async createVolumes(): Promise<void> {
      const first = mortar.lab.server(1);
      for (const volume of crashVolumes) {
        const specs = bricksOf(volume).map(({ server, path }) => `${server.host}:${path}`);
        const sharding = volume.name === 'sharded' ? 'features.shard on features.shard-block-size 4MB' : '';
        await first.sh(`
          gluster --mode=script volume create ${[volume.name, ...shapes[volume.shape].args, ...specs].join(' ')}
          gluster --mode=script volume set ${volume.name} network.ping-timeout 20 ${sharding}
          gluster volume start ${volume.name}`);
        await client.sh(`mkdir -p ${roots}; ${mountCommand(first, volume.name, `/mnt/${volume.name}`)}`);
      }
    },

    /** Syncs new files, changes them without a sync, and then keeps writing to an open one until the returned function is called. */
    async startWriting(round: number, victim: Server): Promise<() => Promise<void>> {
      await write('prepare', round);
      await victim.sh(leaveFlags(`${slot}/*`, `round-${round}/still/quiet/file`));
      await Promise.all(servers.map((server) => server.sh(syncDisks, patiently)));
      await client.sh('rm -f /run/stop-writer /run/writer-began');
      await write('change', round);
      const writing = write('write', round).then(
        () => null,
        (error: unknown) => error,
      );
      await client.sh('until [ -e /run/writer-began ]; do sleep 0.1; done');
      return async () => {
        await client.sh('touch /run/stop-writer');
        expect(await writing).toBeNull();
      };
    },

    /** How many names differ among those that nothing has changed since the cut, so that GlusterFS has no mark of them. */
    async countSilent(volume: CrashVolume, round: number): Promise<number> {
      const differences = await compareBricks(bricksOf(volume), volume.kind);
      return differences.filter((line) => line.startsWith(`./round-${round}/still`)).length;
    },

    /** The bricks agree, and a new mount shows exactly what the client has written. */
    async expectRight(): Promise<void> {
      // Mortar has only asked the self-heal daemon to delete the names that it has parked.
      const parked = `find ${slot}/*/.glusterfs-anonymous-inode-* -mindepth 1 ! -type d 2>/dev/null`;
      const untilGone = `for i in $(seq 30); do [ -n "$(${parked})" ] || break; sleep 0.5; done`;
      await Promise.all(servers.map((server) => server.sh(untilGone)));
      const wanted = asClientsSee(await listBrick({ server: client, path: model }));
      await expectIntact(async () => {
        const problems: string[] = [];
        for (const volume of crashVolumes) {
          const differences = await compareBricks(bricksOf(volume), volume.kind);
          await client.sh(
            `mkdir -p /mnt/new; ${mountCommand(mortar.lab.server(1), volume.name, '/mnt/new')}`,
          );
          const seen = asClientsSee(await listBrick({ server: client, path: '/mnt/new' }));
          await client.sh('umount /mnt/new');
          const missing = [...wanted.difference(seen)].map((line) => `the client wrote ${line}`);
          const extra = [...seen.difference(wanted)].map((line) => `a new mount shows ${line}`);
          problems.push(...[...differences, ...missing, ...extra].map((line) => `${volume.name}: ${line}`));
        }
        expect(problems.join('\n')).toBe('');
      });
    },
  };
}

function asClientsSee(listing: BrickListing): Set<string> {
  return new Set(
    listing
      .entries()
      .map(([name, { kind, links, size, content, 'user.round': tag }]) =>
        [name, kind, links, size, content, tag].join(' '),
      ),
  );
}

export async function crashedVolumes(mortar: MortarLab): Promise<string[]> {
  const { items } = await mortar.get('/v1/findings?code=brick-crashed');
  return items.map(({ subject }: { subject: string }) => subject).sort();
}
