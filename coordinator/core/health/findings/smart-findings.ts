// One finding for each disk that predicts its own failure, and for each that needs cooling.
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { SeenDisk } from '../../../../shared/model/report/disk.ts';
import { describeDevice } from '../../../../shared/model/report/lost-disk.ts';
import type { Cluster, ClusterServer } from '../../cluster/cluster.ts';
import { disksOf, volumesOn } from '../../cluster/disks/server-disks.ts';
import { listed } from '../../cluster/wording.ts';
import { makeFinding } from '../make-finding.ts';

export function smartFindings({ servers }: Cluster): Finding[] {
  return servers
    .filter(({ isFresh, role }) => isFresh && role === 'server')
    .flatMap((server) =>
      disksOf(server).flatMap((disk) => [
        ...(disk.smart?.health === 'failing' ? [describeFailing(server, disk)] : []),
        ...(disk.smart?.isHot === true ? [describeHot(server, disk)] : []),
      ]),
    );
}

function nameOf(server: ClusterServer, { device, serials }: SeenDisk): string {
  return `the disk ${describeDevice({ device, serial: serials[0] ?? null })} of ${server.name}`;
}

function describeHot(server: ClusterServer, disk: SeenDisk): Finding {
  const sentence = `${nameOf(server, disk)} is outside its temperature range`;
  return makeFinding('disk-hot', `${server.name}:${disk.device}`, sentence, {
    SERVER: server.name,
    DEVICE: disk.device,
  });
}

function describeFailing(server: ClusterServer, disk: SeenDisk): Finding {
  const { device, smart } = disk;
  const volumes = volumesOn(server, disk);
  const sentence = [
    `${nameOf(server, disk)} fails its SMART check`,
    smart?.detail ? `: ${smart.detail}` : '',
    volumes.length === 0 ? '' : `. Affected volumes: ${listed(volumes)}`,
  ].join('');
  const isUnused = volumes.length === 0 && server.state.report.sections.bricks.kind === 'seen';
  const as = isUnused ? 'without-bricks' : undefined;
  return makeFinding('disk-failing', `${server.name}:${device}`, sentence, {
    as,
    SERVER: server.name,
    DEVICE: device,
  });
}
