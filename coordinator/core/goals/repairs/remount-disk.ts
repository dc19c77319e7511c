// The repair of a disk that is only unmounted: it is mounted again, and the bricks of all its volumes are started.
import { isWithin } from '../../../../shared/lib/mount-table.ts';
import { describeDevice } from '../../../../shared/model/report/lost-disk.ts';
import { brickSpec, bricksOf } from '../../cluster/cluster.ts';
import { type DiskWithBricks, lostDisks } from '../../cluster/disks/lost-disks.ts';
import { thinPoolsOn, whyPoolShort } from '../../cluster/space/thin-pools.ts';
import { listBricks } from '../../cluster/wording.ts';
import type { Repair } from './repair.ts';
import { startStep } from './start-repairs.ts';
import { proofInVolume } from './volume-parts.ts';

export const remountDisk: Repair = {
  summary: 'Mount the disk and start its bricks',
  steps: ['mount-disk', 'force-start'],
  passesPlans: true,

  draft({ cluster, finding: { subject } }) {
    const disk = lostDisks(cluster)
      .values()
      .find(
        (each) =>
          isWithin(subject, each.subject) ||
          each.bricks.some(({ member }) => brickSpec(member.brick) === subject),
      );
    if (disk === undefined)
      return {
        refusal: `no unmounted disk is known for ${subject}: add its disk to /etc/fstab, and repeat the repair`,
      };
    if (disk.isDead) return { refusal: `its disk is dead: see mortar findings disk-failed ${disk.subject}` };
    const { mountPoint, lost } = disk;
    const server = disk.server.name;
    const volumes = [...new Set(disk.bricks.map(({ volume }) => volume))];
    const starts = volumes
      .filter(({ volume }) => volume.status === 'started')
      .map((volume) =>
        startStep(
          volume,
          server,
          disk.bricks.flatMap((each) => (each.volume === volume ? each.member : [])),
        ),
      );
    return {
      steps: [{ kind: 'mount-disk', server, mountPoint }, ...starts],
      volumes,
      reasons: [
        ...(lost === undefined ? [] : [`the last known disk of ${disk.subject} is ${describeDevice(lost)}`]),
        'a disk without a mount unit or a line in /etc/fstab stays mounted only until the next boot',
      ],
      obstacles: stoppedPoolsUnder(disk),
    };
  },

  whyNotEnded: proofInVolume((whole, { steps: [step] }) => {
    const isStarted = whole.volume.status === 'started';
    const late = bricksOf(whole)
      .filter(
        ({ server, brick }) =>
          step?.kind === 'mount-disk' &&
          server?.name === step.server &&
          isWithin(brick.path, step.mountPoint),
      )
      .filter(({ isUp, filesystem }) => filesystem === null || (isStarted && isUp !== true));
    return late.length === 0 ? null : `no report shows ${listBricks(late)} at work on the disk`;
  }),
};

/** The filesystem would shut down again. */
function stoppedPoolsUnder({ server, lost }: DiskWithBricks): string[] {
  return thinPoolsOn(server)
    .filter(
      ({ mode, devices }) =>
        mode !== 'writable' && devices.some(({ name }) => `/dev/mapper/${name}` === lost?.device),
    )
    .flatMap((pool) => whyPoolShort(server.name, pool) ?? []);
}
