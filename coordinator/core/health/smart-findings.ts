// One finding for each disk that predicts its own failure.
import type { Finding } from '../../../shared/model/findings/finding.ts';
import type { SeenDisk } from '../../../shared/model/report/disk.ts';
import { describeDevice } from '../../../shared/model/report/lost-disk.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import { disksOf, volumesOn } from '../cluster/server-disks.ts';
import { listed } from '../cluster/wording.ts';
import { makeFinding } from './make-finding.ts';

export function smartFindings({ servers }: Cluster): Finding[] {
  return servers
    .filter(({ isFresh, role }) => isFresh && role === 'server')
    .flatMap((server) =>
      disksOf(server)
        .filter(({ smart }) => smart?.health === 'failing')
        .map((disk) => describeFailing(server, disk)),
    );
}

function describeFailing(server: ClusterServer, disk: SeenDisk): Finding {
  const { device, serials, smart } = disk;
  const volumes = volumesOn(server, disk);
  const sentence = [
    `the disk ${describeDevice({ device, serial: serials[0] ?? null })} of ${server.name} fails its SMART check`,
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
