// Lasting conditions of real pools, as changes to the reports of a healthy one (fleet-of.ts).

import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { onServer, seenValue } from '../clusters/cluster-builder.ts';
import { largeNow, serverName } from '../clusters/large-cluster.ts';
import { seenAt } from './seen-at.ts';

type Change = (report: Report) => Report;

const affected = serverName(1);
const seen = seenAt(largeNow);

export function withGluster(change: (gluster: Gluster, server: string) => Partial<Gluster>): Change {
  return (report) => {
    const gluster = seenValue(report.sections.gluster);
    const changed = seen({ ...gluster, ...change(gluster, report.server) });
    return { ...report, sections: { ...report.sections, gluster: changed } };
  };
}

function withVolumes(change: (volume: Volume, server: string) => Partial<Volume>): Change {
  return withGluster(({ volumes }, server) => ({
    volumes: volumes.map((volume) => ({ ...volume, ...change(volume, server) })),
  }));
}

/** `count` clients are connected to each brick: by default fifty, and none on the affected server. */
export function withClients(report: Report, count = report.server === affected ? 0 : 50): Report {
  const connected = Array.from({ length: count }, (_, at) => `192.0.2.${at}`);
  const bricks = seenValue(report.sections.bricks).map((brick, at) => ({ ...brick, port: 49_152 + at }));
  const ports = bricks.map(({ port, pid }) => ({
    protocol: 'tcp' as const,
    address: '0.0.0.0',
    port,
    pid,
    process: 'glusterfsd',
    connected,
  }));
  return { ...report, sections: { ...report.sections, bricks: seen(bricks), ports: seen(ports) } };
}

export const poolConditions = {
  'one closed to clients': (report) => withClients(report),
  'auth.allow set': withVolumes(({ name, options }) => ({
    options: { ...options, 'auth.allow': `client-of-${name}` },
  })),
  'one with other volume versions': withVolumes((_, server) => (server === affected ? { version: 99 } : {})),
  'one glusterd disconnected': withGluster(({ peers }, server) => ({
    peers: peers.map((peer) =>
      server === affected || peer.hostNames.includes(affected) ? { ...peer, isConnected: false } : peer,
    ),
  })),
  'one glusterd stopped': onServer(affected, () => ({
    gluster: {
      kind: 'failed',
      failedAt: largeNow,
      code: 'command-failed',
      message: 'glusterd does not run',
      lastSeenAt: null,
    },
  })),
  'one without DNS': onServer(affected, ({ names }) => ({
    names: seen(seenValue(names).map((answer) => ({ ...answer, addresses: [], error: 'ENOTFOUND' }))),
  })),
  'one firewall closed': onServer(affected, () => ({
    firewall: seen({
      problem: null,
      blocks: [
        {
          isCertain: true,
          way: 'in',
          ports: [24_007],
          peers: ['10.0.0.2'],
          table: 'inet filter',
          chain: 'input',
          rule: 'drop',
        },
      ],
    }),
  })),
} satisfies Record<string, Change>;
