// Disks in the inventory of a server.

import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { SeenDisk } from '../../../shared/model/report/disk.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { sampleReport } from '../reports/sample-report.ts';
import { GiB, morning } from './cluster-builder.ts';

/** Blank, unless it has a `mountPoint`. */
export function seenDisk(name: string, other: Partial<SeenDisk> = {}, mountPoint?: string): SeenDisk {
  const device = `/dev/${name}` as AbsolutePath;
  const content =
    mountPoint === undefined
      ? { isBlank: true, sentence: `${device} is blank`, mountPoints: [] }
      : {
          isBlank: false,
          sentence: `${device} is mounted on ${mountPoint}`,
          mountPoints: [mountPoint as AbsolutePath],
        };
  return { device, links: [], sizeBytes: 100 * GiB, serials: [`WD-${name}`], ...content, ...other };
}

/** Other servers cannot read their inventory. */
export function reportingDisks(byServer: Readonly<Record<string, SeenDisk[]>>): (report: Report) => Report {
  return (report) => {
    const value = byServer[report.server];
    const inventory = value
      ? ({ kind: 'seen', seenAt: morning, value } as const)
      : sampleReport(report.server).sections.inventory;
    return { ...report, sections: { ...report.sections, inventory } };
  };
}
