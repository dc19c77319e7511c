// Finishes the boot for Mortar's disks that systemd has given up on: mounts each when it appears, and starts its bricks. A disk that was
// mounted once since the boot is left alone, because an operator may have unmounted it. When no disk is late, nothing runs any more.
import { MortarError } from '../../../shared/lib/errors.ts';
import { isReadOnly } from '../../../shared/lib/mount-table.ts';
import { mountUnitName } from '../../../shared/lib/mount-unit-name.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import { warnOfFailure } from '../../../shared/runtime/failures.ts';
import { createPeriodic, type Periodic } from '../../../shared/runtime/periodic.ts';
import { delayBefore } from '../host/decide-mending.ts';
import type { HostEdges } from '../host/host-edges.ts';
import type { DiskEdges } from './disk-edges.ts';
import { correctMountUnits, readMountUnit } from './mount-unit.ts';

/** Mount points. */
export interface LateDisks {
  readonly awaited: readonly string[];
  /** Those of them whose device is there. A change of this list causes a new look before the mounts. */
  readonly appeared: readonly string[];
  /** Mounted ones. */
  readonly arrived: readonly string[];
}

/** Makes one attempt. Returns whether none is needed until `disks` change. */
export type StartLateBricks = (disks: LateDisks) => Promise<boolean>;

const everyMs = 5_000;
/** A disk that appears later may be a copy that an operator is still rescuing. */
const patienceMs = hourMs;
const limits = { timeoutMs: 15_000, maxOutputBytes: 4096 };

export type LateDiskEdges = Pick<HostEdges, 'clock' | 'log' | 'systemctl'> &
  Pick<
    DiskEdges,
    'filesystem' | 'runCommand' | 'readMounts' | 'unitDirectory' | 'devices' | 'byUuidDirectory'
  >;

/** `nextAt` is a time of `clock.elapsed`. */
interface Attempts {
  count: number;
  nextAt: number;
}

/** Its first run also corrects the units of earlier versions. */
export function watchLateDisks(edges: LateDiskEdges, startBricks: StartLateBricks): Periodic {
  const { clock, log, systemctl, readMounts } = edges;
  /** By mount point. */
  const awaited = new Map<string, Attempts>();
  /** Those that were mounted too late for glusterd. */
  const arrived: string[] = [];
  const endsAt = clock.elapsed() + patienceMs;
  let isSurveyed = false;
  const periodic = createPeriodic({
    clock,
    periodMs: everyMs,
    task: tend,
    onError: warnOfFailure(log, 'cannot mount late disks'),
  });

  async function tend(): Promise<void> {
    if (!isSurveyed) await survey();
    if (clock.elapsed() >= endsAt) awaited.clear();
    for (const mountPoint of awaited.keys()) await noteArrival(mountPoint);
    const appeared: string[] = [];
    for (const mountPoint of awaited.keys()) if (await hasAppeared(mountPoint)) appeared.push(mountPoint);
    // Before the mounts: the bricks of a mounted disk look like stopped ones to other servers.
    const areStarted = await startBricks({ awaited: [...awaited.keys()], appeared, arrived });
    for (const [mountPoint, attempts] of awaited)
      if (appeared.includes(mountPoint)) await mount(mountPoint, attempts);
    if (awaited.size === 0 && areStarted) void periodic.stop();
  }

  async function survey(): Promise<void> {
    const table = await readMounts();
    for (const mountPoint of await correctMountUnits(edges)) {
      if (table.mountAt(mountPoint) === null && (await mountedAt(mountPoint)) === 0)
        awaited.set(mountPoint, { count: 0, nextAt: 0 });
    }
    isSurveyed = true;
  }

  async function noteArrival(mountPoint: string): Promise<void> {
    const mounted = (await readMounts()).mountAt(mountPoint);
    if (mounted === null) return;
    const diskAt = await mountedAt(mountPoint);
    if (diskAt === 0) return;
    const glusterdAt = await timeOf('glusterd.service', 'InactiveExit');
    if (glusterdAt > 0 && glusterdAt < diskAt && !isReadOnly(mounted)) arrived.push(mountPoint);
    awaited.delete(mountPoint);
  }

  /** Forgets a disk whose unit is disabled or gone. */
  async function hasAppeared(mountPoint: string): Promise<boolean> {
    const unit = await readMountUnit(mountPoint, edges);
    if (unit.kind === 'own' && unit.isEnabled)
      return (await edges.devices.numberAt(`${edges.byUuidDirectory}/${unit.uuid}`)) !== 'missing';
    awaited.delete(mountPoint);
    return false;
  }

  async function mount(mountPoint: string, attempts: Attempts): Promise<void> {
    if (clock.elapsed() < attempts.nextAt) return;
    attempts.count += 1;
    attempts.nextAt = clock.elapsed() + delayBefore(attempts.count);
    const problem = await systemctl.run('start', '--no-block', mountUnitName(mountPoint));
    log.info({ mountPoint, problem }, 'mounting a late disk');
  }

  function mountedAt(mountPoint: string): Promise<number> {
    return timeOf(mountUnitName(mountPoint), 'ActiveEnter');
  }

  /** In µs since the boot; 0 if it has not happened. */
  async function timeOf(unit: string, event: 'ActiveEnter' | 'InactiveExit'): Promise<number> {
    const args = ['show', '--value', `--property=${event}TimestampMonotonic`, '--', unit];
    const { code, stdout } = await edges.runCommand({ file: '/usr/bin/systemctl', args, ...limits });
    if (code === 0 && /^\d+\n$/.test(stdout)) return Number(stdout);
    throw new MortarError('command-failed', `systemd does not report the state of ${unit}`);
  }

  return periodic;
}
