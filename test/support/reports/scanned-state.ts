// A volume of two subvolumes whose bricks have been scanned.
import type { Report } from '../../../shared/model/report/report.ts';
import { alikeServers, buildState, GiB, morning, onServer } from '../clusters/cluster-builder.ts';
import { bricks } from './section-changes.ts';

const row = (path: string, gibibytes: number, files = 1) => ({ path, bytes: gibibytes * GiB, files });

function scanned(report: Report): Report {
  const isFirst = report.server <= 'gluster2';
  const usage = {
    ...{
      namedBytes: 30 * GiB,
      linkedBytes: 30 * GiB,
      files: 100,
      diskBytes: 31 * GiB,
      filesystemBytes: 45 * GiB,
    },
    orphans: report.server === 'gluster2' ? { count: 1, bytes: GiB } : { count: 0, bytes: 0 },
    directories: [row('films', 20, 60), row('films/2026', 2, 10), ...(isFirst ? [row('<b>logs', 5)] : [])],
    hasMoreDirectories: !isFirst,
    owners: [row('1001', 20, 60), ...(isFirst ? [row('0', 10, 40)] : [])],
    hasMoreOwners: !isFirst,
    largestFiles: [isFirst ? row('<b>logs/a\u001b[2J', 5) : row('films/long.mkv', 9)],
  };
  const walk = { passedFrom: morning - 3_600_000, entries: 200, tampered: [], hasMore: false, usage };
  const leftovers = isFirst ? [{ path: '/bricks/b1/old', volumeId: 'gone', bytes: 10 * GiB }] : [];
  return onServer(report.server, bricks({ walk, leftovers }))(report);
}

export function scannedState(unscanned: readonly string[] = []) {
  return buildState(
    {
      servers: alikeServers(4, { b1: { freePercent: 50 } }),
      volumes: {
        vol1: { kind: 'replicate', members: 2, bricks: [1, 2, 3, 4].map((n) => `gluster${n}:b1/vol1`) },
      },
    },
    { change: (report) => (unscanned.includes(report.server) ? report : scanned(report)) },
  );
}
