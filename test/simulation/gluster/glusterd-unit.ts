// glusterd.service as seen by systemctl: whether it is running, and whether it starts at boot.
import { wait } from '../../../shared/runtime/clock.ts';
import { type Answer, plainText } from './answer.ts';
import type { Daemon } from './daemon.ts';
import { killGlusterd, startGlusterd } from './faults.ts';
import type { World } from './world.ts';

export async function glusterdUnit(world: World, daemon: Daemon, args: readonly string[]): Promise<Answer> {
  switch (args[0]) {
    case 'is-enabled':
      return plainText('', daemon.isEnabled ? 0 : 1);
    case 'is-active':
      return plainText('', daemon.isRunning ? 0 : 3);
    case 'reset-failed':
      return plainText('');
    case 'stop':
      killGlusterd(world, daemon);
      return plainText('');
    default:
      // start, or enable --now
      daemon.isEnabled ||= args[0] === 'enable';
      await wait(world.clock, 500);
      startGlusterd(world, daemon);
      return plainText('');
  }
}
