// Problems with volumes: their configuration, their files and the placement of their bricks.

import { setTimeout } from 'node:timers/promises';
import { expect } from 'vitest';
import { unfilledLimitMs } from '../../../coordinator/core/redundancy/unfilled-bricks.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { followCommand } from '../machinery/operator/follow-remedy.ts';
import type { Server } from '../machinery/servers/server.ts';
import { unmount } from '../machinery/servers/unmount.ts';
import type { MortarLab } from '../mortar.ts';
import { hasNoRunningPlan, killBrick, onEach, store, type Trouble } from './trouble.ts';

const oldBrick = '/bricks/b2/old-1';
const codedBrick = '/bricks/b2/coded-1';
const onDisk = (server: Server, volume: string) => `${server.name}:/bricks/b1/${volume}`;

/** Creates a replica 3 volume that Gluster only accepts with force. */
const forced = (one: Server, name: string, bricks: readonly string[]) =>
  one.sh(`gluster --mode=script volume create ${name} replica 3 ${bricks.join(' ')} force
    gluster --mode=script volume start ${name}`);

const restOfVault = `while gluster volume rebalance vault status | grep -q 'in progress'; do sleep 0.5; done`;

/** Creates a volume with two subvolumes unless an earlier case did, and waits until no files are being moved. */
const haveVault = (one: Server, two: Server) =>
  `gluster volume info vault || gluster --mode=script volume create vault ${one.name}:/bricks/b2/vault ${two.name}:/bricks/b2/vault
  gluster volume start vault || true
  ${restOfVault}`;

/** Runs the command that creates the plan and the one that approves it, and waits for its end. */
async function carryOutPlan(mortar: MortarLab, command: string): Promise<void> {
  await followCommand(mortar, 'vault', command);
  await mortar.until(`the end of ${command}`, () => hasNoRunningPlan(mortar));
}

export const ofVolumes: readonly Trouble[] = [
  {
    what: 'the heal of a brick that was replaced by hand is forgotten',
    async provoke([one, two, three, four]) {
      await makeVolume([one, two, three], { name: 'old', shape: 'replica 3', slot: '/bricks/b2' });
      await one.sh(`for n in $(seq 20); do echo $n >/mnt/old/$n; done; ${unmount('/mnt/old')}
        gluster --mode=script volume heal old disable
        gluster --mode=script volume replace-brick old ${three.name}:${oldBrick} ${four.name}:${oldBrick} commit force`);
      // A self-heal daemon that still knows the old brick clears these marks. A running brick would keep its index in memory.
      await Promise.all([one, two].map((server) => killBrick(server, 'old')));
      await onEach(
        [one, two],
        `setfattr -n trusted.afr.old-client-2 -v 0x${'0'.repeat(24)} ${oldBrick}
        rm -f ${oldBrick}/.glusterfs/indices/xattrop/00000000-*`,
      );
      await one.sh(
        'gluster --mode=script volume start old force; gluster --mode=script volume heal old enable',
      );
    },
    finding: `brick-not-healed gluster4:${oldBrick}`,
    says: /lacks most files of its subvolume, and no heal is pending/,
    async afterwards(servers) {
      const [one, , , four] = servers;
      await expectIntact(() =>
        expect.poll(() => four.sh(`ls ${oldBrick} | wc -l`), { timeout: 60_000, interval: 500 }).toBe('20\n'),
      );
      await one.sh('gluster --mode=script volume stop old; gluster --mode=script volume delete old');
      await onEach(servers, `rm -rf ${oldBrick}`);
    },
    isMild: true,
  },
  {
    what: 'a full heal misses the new brick of a dispersed volume',
    async provoke([one, two, three, four]) {
      await makeVolume([one, two, three], { name: 'coded', shape: 'disperse 2+1', slot: '/bricks/b2' });
      await one.sh(`mkdir /mnt/coded/d; ln -s nowhere /mnt/coded/d/link
        for n in $(seq 20); do echo $n >/mnt/coded/d/$n; done; sleep 3; ${unmount('/mnt/coded')}`);
      // The root has no version if its only client unmounts right after writing.
      await onEach([one, two, three], `setfattr -x trusted.ec.version ${codedBrick}`);
      await one.sh(
        `gluster --mode=script volume replace-brick coded ${three.name}:${codedBrick} ${four.name}:${codedBrick} commit force
        until gluster volume heal coded full; do sleep 1; done`,
      );
      await setTimeout(unfilledLimitMs);
    },
    finding: `brick-not-healed gluster4:${codedBrick}`,
    says: /lacks most files of its subvolume/,
    async afterwards(servers) {
      const [one, , three, four] = servers;
      const fragments = `cd ${codedBrick}/d; readlink link; md5sum [0-9]*`;
      await expectIntact(async () => expect(await four.sh(fragments)).toBe(await three.sh(fragments)));
      await one.sh('gluster --mode=script volume stop coded; gluster --mode=script volume delete coded');
      await onEach(servers, `rm -rf ${codedBrick}`);
    },
    isMild: true,
    isLong: true,
  },
  {
    what: 'a file of a volume is missing in the configuration of a server',
    provoke: ([, two]) => two.sh(`rm ${store}/vols/films/bricks/gluster3:*; touch ${store}/vols/films`),
    finding: 'volume-unreadable films',
    says: /gluster2 cannot read the volume films: glusterd's store does not have its brick gluster3:/,
    // If the volume changes while glusterd starts the self-heal daemon, glusterd loses track of that.
    afterwards: ([, two]) =>
      two.sh(`calm=0; until [ $calm = 5 ]; do
        sleep 1; gluster volume status films shd | grep -q 'localhost .* Y ' && calm=$((calm + 1)) || calm=0; done`),
    isMild: true,
  },
  {
    what: 'a subvolume is full beside an empty one',
    async provoke([one, two], mortar) {
      const brick = (server: Server) => `${server.name}:/bricks/b2/vault`;
      await one.sh(`gluster --mode=script volume create vault ${brick(one)}
        gluster --mode=script volume start vault
        mkdir -p /mnt/vault; mount -t glusterfs ${one.name}:/vault /mnt/vault
        for n in $(seq 200); do fallocate -l 4M /mnt/vault/f$n || break; [ $(df --output=pcent /bricks/b2 | tail -n 1 | tr -d ' %') -lt 96 ] || break; done
        gluster --mode=script volume add-brick vault ${brick(two)}`);
      // The volume is full before its new brick is reported, and has another remedy until then.
      await mortar.until('the advice to rebalance', async () => {
        const { items } = await mortar.get('/v1/findings?code=volume-full');
        return items.some(({ remedy }: { remedy: string }) =>
          remedy.endsWith('mortar volume rebalance vault'),
        );
      });
    },
    finding: 'volume-full vault',
    says: /vault has \d\.\d% free in subvolume 1/,
  },
  {
    what: 'a rebalance could not move a file',
    // With their new names, most files belong on the other brick.
    provoke: async ([one, two]) => {
      await one.sh(`${haveVault(one, two)}
        mkdir -p /mnt/vault; mountpoint -q /mnt/vault || mount -t glusterfs ${one.name}:/vault /mnt/vault
        for n in $(seq 20); do echo $n >/mnt/vault/old$n; mv /mnt/vault/old$n /mnt/vault/new$n; done`);
      await onEach([one, two], 'chattr +i $(find /bricks/b2/vault -maxdepth 1 -name "new*" -size +0)');
      await one.sh(`gluster --mode=script volume rebalance vault start force
        ${restOfVault}`);
    },
    finding: 'rebalance-failed vault',
    says: /the last rebalance of vault has failed on gluster1/,
    async byHand([one, two], mortar) {
      await onEach([one, two], 'chattr -i /bricks/b2/vault/new*');
      await carryOutPlan(mortar, 'mortar volume rebalance vault --layout-only');
    },
  },
  {
    what: 'a rebalance dies at its start',
    async provoke([one, two]) {
      await one.sh(haveVault(one, two));
      const pidFile = `${store}/vols/vault/rebalance/*.pid`;
      await Promise.all([
        two.sh(`rm -f ${pidFile}; until kill -9 $(cat ${pidFile}); do sleep 0.05; done 2>/dev/null`),
        one.sh('gluster --mode=script volume rebalance vault fix-layout start'),
      ]);
    },
    finding: 'rebalance-stuck vault',
    says: /is shown as running on gluster2, but its process has ended/,
    afterwards: ([one]) =>
      one.sh(`until gluster volume rebalance vault status; do sleep 0.5; done; ${restOfVault}`),
    isMild: true,
  },
  {
    what: 'a plan must not write to a disk',
    async provoke(servers, mortar) {
      await servers[0].sh(haveVault(servers[0], servers[1]));
      await onEach(servers, 'chattr +i /bricks/b1 /bricks/b2');
      await mortar.until('vault to be ready for a plan', async () => {
        // Later cases take the other servers offline.
        const others = 'placement.excludeServers=gluster2,gluster3,gluster4';
        await followCommand(mortar, 'vault', `mortar policy vault --set ${others}`);
        await followCommand(mortar, 'vault', 'mortar volume grow vault');
        return true;
      });
    },
    finding: 'plan-failed vault',
    says: /grow-vault-\S+ failed: .*not permitted/,
    async byHand(servers, mortar) {
      await onEach(servers, 'chattr -i /bricks/b1 /bricks/b2');
      await carryOutPlan(mortar, 'mortar volume grow vault');
    },
  },
  {
    what: 'a brick lies on the root filesystem',
    provoke: ([one, two, three]) =>
      forced(one, 'rooted', [`${one.name}:/srv/rooted`, onDisk(two, 'rooted'), onDisk(three, 'rooted')]),
    finding: 'brick-on-root gluster1:/srv/rooted',
    says: /the brick gluster1:\/srv\/rooted is on the root filesystem/,
    isLong: true,
  },
  {
    what: 'two copies lie on one server',
    provoke: ([one, two]) =>
      forced(one, 'twins', [onDisk(one, 'twins'), onDisk(two, 'twins'), `${two.name}:/bricks/b2/twins`]),
    finding: 'copies-together twins/1',
    says: /subvolume 1 of twins depends on one server/,
    isLong: true,
  },
];
