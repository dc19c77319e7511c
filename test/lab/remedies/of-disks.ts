// Problems with disks.
import { stopMountUnit, unmount } from '../machinery/servers/unmount.ts';
import { killBrick, store, type Trouble } from './trouble.ts';

export const ofDisks: readonly Trouble[] = [
  {
    what: 'the disk of a brick is not mounted',
    // Bricks of other volumes would keep the disk busy.
    needsNewPool: true,
    provoke: async ([, two]) => {
      await killBrick(two, 'films');
      await two.sh(stopMountUnit('bricks-b1.mount'));
    },
    finding: 'slot-unmounted gluster2:/bricks/b1',
    says: /the slot gluster2:\/bricks\/b1 cannot be used/,
    consequences: [/gluster2:\/bricks\/b1\/films-1 of films is down/],
  },
  {
    what: 'the disk of a brick that is in no slot is not mounted',
    async provoke([, two]) {
      await two.sh(`mkdir -p /bricks/b2/.outside /srv/outside
        echo '/bricks/b2/.outside /srv/outside none bind 0 0' >>/etc/fstab
        systemctl daemon-reload; mount /srv/outside
        gluster --mode=script volume create outside ${two.name}:/srv/outside/brick
        gluster --mode=script volume start outside`);
      await killBrick(two, 'outside');
      await two.sh(stopMountUnit('srv-outside.mount'));
    },
    finding: 'brick-unmounted gluster2:/srv/outside/brick',
    says: /the disk of the brick gluster2:\/srv\/outside\/brick of outside is not mounted/,
    consequences: [/subvolume 1 of outside is offline/],
  },
  {
    what: 'a disk was made read-only',
    async provoke([, , three]) {
      await killBrick(three, 'films');
      await three.sh('mount -o remount,ro /bricks/b1');
    },
    finding: 'disk-read-only gluster3:/bricks/b1',
    says: /the filesystem gluster3:\/bricks\/b1 is read-only/,
    consequences: [
      /gluster3:\/bricks\/b1\/films-1 of films is down/,
      /the slot gluster3:\/bricks\/b1 cannot be used/,
    ],
  },
  {
    what: 'the disk of glusterd’s configuration is full',
    provoke: ([, , three]) =>
      three.sh(`mkdir /run/small; mount -t tmpfs -o size=32M small /run/small
        cp -a ${store}/. /run/small; mount --bind /run/small ${store}`),
    finding: 'store-full gluster3',
    says: /on gluster3 glusterd cannot save changes/,
    byHand: ([, , three]) => three.sh(`${unmount(store)}; ${unmount('/run/small')}; rmdir /run/small`),
  },
  {
    what: 'a new disk is mounted instead of an old one',
    async provoke([, two]) {
      await killBrick(two, 'films');
      await two.sh(`device=$(findmnt -no SOURCE /bricks/b1); uuid=$(findmnt -no UUID /bricks/b1)
        ${stopMountUnit('bricks-b1.mount')}; mkfs.xfs -q -f -i size=512 -m "uuid=$uuid" $device; systemctl start bricks-b1.mount`);
    },
    finding: 'disk-replaced gluster2:/bricks/b1/films-1',
    says: /the disk of the brick gluster2:\/bricks\/b1\/films-1 of films was replaced by an empty one/,
    consequences: [/gluster2:\/bricks\/b1\/films-1 of films is down/],
  },
];
