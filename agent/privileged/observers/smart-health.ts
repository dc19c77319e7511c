// Adds the SMART health to the inventory, if smartctl is installed. The disks are asked once an hour in the background, and a sleeping one
// keeps its last result, except its heat. smartctl runs in a unit of its own, so this process needs no right to send raw commands to disks.

import { basename } from 'node:path';
import { describeError, MortarError } from '../../../shared/lib/errors.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import { isMadeByKernel, type SeenDisk } from '../../../shared/model/report/disk.ts';
import type { Smart } from '../../../shared/model/report/smart.ts';
import { isThere } from '../../../shared/runtime/files.ts';
import type { DiskEdges } from '../disks/disk-edges.ts';
import { textAt } from '../disks/find-block-device.ts';
import { parseSmart, powerStatuses, smartOf, withoutHeat } from '../disks/parse-smart.ts';
import { runInUnit } from '../host/run-in-unit.ts';
import type { WithRunner } from '../jobs/runner.ts';

type SmartEdges = Pick<DiskEdges, 'runCommand' | 'filesystem' | 'sysDirectory'>;

export const smartctlPath = '/usr/sbin/smartctl';

/** The exit status is also in the output, and must not make the unit fail. */
const script = `${smartctlPath} --json=c --health --attributes "$@" || true`;

const skipAsleep = `--nocheck=standby,${powerStatuses.asleep}`;

/** ATA and SCSI need the first capability, NVMe the second. */
const confinement = [
  'CapabilityBoundingSet=CAP_SYS_RAWIO CAP_SYS_ADMIN',
  'NoNewPrivileges=yes',
  'DevicePolicy=closed',
  'LogLevelMax=warning',
];

export function createSmartHealth(
  edges: SmartEdges & WithRunner,
): (disks: SeenDisk[]) => Promise<SeenDisk[]> {
  const known = new Map<string, Smart>();
  const jobs = edges.runner.add<readonly SeenDisk[], void>({
    failure: 'cannot ask the disks for their health',
    logLevel: 'debug',
    keyOf: () => 'disks',
    run: (disks, { runCommand }) => renew(disks, { ...edges, runCommand }),
    restMs: ({ input, tookMs }, disks) =>
      input.map(keyOf).join() === disks.map(keyOf).join() ? Math.max(hourMs, 10 * tookMs) : 0,
  });

  async function renew(disks: readonly SeenDisk[], stoppable: SmartEdges): Promise<void> {
    const keys = new Set(disks.map(keyOf));
    for (const key of known.keys()) if (!keys.has(key)) known.delete(key);
    for (const disk of disks) {
      const before = known.get(keyOf(disk));
      const now = await readSmart(disk.device, stoppable);
      // A failing disk that stops answering has not recovered.
      const isKept = now.health === 'asleep' || (now.health === 'unknown' && before?.health === 'failing');
      known.set(keyOf(disk), isKept ? withoutHeat(before ?? now) : now);
    }
  }

  return async (disks) => {
    const drives = disks.filter(
      ({ device }) => !isMadeByKernel(device) && !/^\/dev\/(loop|sr|ram)/.test(device),
    );
    if (drives.length === 0 || !(await isThere(edges.filesystem, smartctlPath))) return disks;
    jobs.startIfDue(drives);
    return disks.map((disk) => {
      const smart = known.get(keyOf(disk));
      return smart === undefined ? disk : { ...disk, smart };
    });
  };
}

/** A new disk can get the name of the one that it replaces. */
function keyOf({ device, serials }: SeenDisk): string {
  return `${device} ${serials[0]}`;
}

async function readSmart(device: string, edges: SmartEdges): Promise<Smart> {
  const directory = `${edges.sysDirectory}/block/${basename(device)}/device`;
  // Opening a disk that the kernel has suspended can wake it, and so can the detection of its type.
  if ((await textAt(`${directory}/power/runtime_status`, edges)) === 'suspended') return smartOf('asleep');
  const type = (await textAt(`${directory}/vendor`, edges)) === 'ATA' ? 'sat' : 'auto';
  const properties = [...confinement, `DeviceAllow=${device} rw`];
  const ask = (skip: string): ReturnType<typeof runInUnit> => {
    const args = [skip, `--device=${type}`, device];
    return runInUnit(
      { script, args, properties, timeoutMs: 30_000, maxOutputBytes: 256 * 1024 },
      edges.runCommand,
    );
  };
  try {
    const first = await ask(`${skipAsleep},${powerStatuses.unknown}`);
    // Before 7.3, smartctl cannot skip a disk whose power mode is unknown.
    const { stdout, said } = first.stdout.includes('INVALID ARGUMENT TO -n') ? await ask(skipAsleep) : first;
    return stdout === '' && said !== '' ? smartOf('unknown', [said]) : parseSmart(stdout);
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    return smartOf('unknown', [describeError(error)]);
  }
}
