// Creates the disk provider that coordinator.toml describes.
import { minuteMs } from '../../shared/lib/time.ts';
import { systemClock } from '../../shared/runtime/clock.ts';
import { runCommand } from '../../shared/runtime/run-command.ts';
import type { DiskSetup } from './create-disks.ts';
import type { DisksConfig } from './disks-config.ts';
import { createExternalProvider } from './external-program.ts';
import { connectCloud } from './openstack/cloud-client.ts';
import { readCloud } from './openstack/clouds-file.ts';
import { createOpenstackProvider } from './openstack/openstack-provider.ts';
import type { DiskProvider } from './provider.ts';

/** For one call. A provider that needs longer works in the background and reports the disk as not ready. */
const timeoutMs = 2 * minuteMs;

/** Returns the disk provider in `config`, which names exactly one, and its limits. */
export function openDisks(config: DisksConfig): DiskSetup {
  const { size, max_size = null, per_server, monthly_cost = null, volume_group = null } = config;
  return {
    limits: {
      sizeBytes: size,
      maxSizeBytes: max_size,
      disksPerServer: per_server,
      monthlyCost: monthly_cost,
      volumeGroup: volume_group,
      ...(config.thin_pool !== undefined && { thinPool: `${volume_group}/${config.thin_pool}` }),
    },
    provider: providerIn(config),
  };
}

/** Returns null if the servers create the disks. */
function providerIn({ command, openstack }: DisksConfig): DiskProvider | null {
  if (command !== undefined) return createExternalProvider({ command, timeoutMs, runCommand });
  if (openstack === undefined) return null;
  const { cloud, clouds_file, volume_type = null } = openstack;
  const clock = systemClock;
  const readSettings = () => readCloud(clouds_file, cloud);
  const connection = connectCloud({ clock, limitMs: timeoutMs, readCloud: readSettings });
  return createOpenstackProvider({ connection, clock, volumeType: volume_type });
}
