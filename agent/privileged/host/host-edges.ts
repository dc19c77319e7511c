// The access of the privileged process to its host. privileged.ts creates it once, and each part picks the members that it uses.
import type { MountTable } from '../../../shared/lib/mount-table.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import type { Log } from '../../../shared/runtime/log.ts';
import type { OneAtATime } from '../../../shared/runtime/one-at-a-time.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { Systemctl } from './systemctl.ts';

export interface HostEdges {
  clock: Clock;
  log: Log;
  filesystem: Filesystem;
  runCommand: RunCommand;
  systemctl: Systemctl;
  /** Runs all reads that may block a thread. */
  oneAtATime: OneAtATime;
  /** The mounts of this process, which are those of the host because the unit has no mount namespace. */
  readMounts(): Promise<MountTable>;
  /** Only this process may write there. */
  stateDirectory: string;
  /** The directory of glusterd's store. */
  storeDirectory: string;
  /** The directory of the pid files of glusterd and its bricks. */
  runDirectory: string;
  procDirectory: string;
  /** /etc/systemd/system */
  unitDirectory: string;
  fstabPath: string;
}
