// Keeps keepalived running with its current file, which gives the common address to one of the gateways.
import type { Systemctl } from '../../host/systemctl.ts';

const unit = 'keepalived.service';

export interface AddressReconciler {
  /** Starts keepalived if it is not running, and makes it read a changed file. */
  reconcile(): Promise<void>;
  /** To be called after a change of the file. */
  noteChange(): void;
  /** Stops it. Returns null on success, else the reason. */
  stop(): Promise<string | null>;
  /** Why keepalived does not run with the current file, as of the last `reconcile`; null if it does. */
  problem(): string | null;
}

export function createAddressReconciler(systemctl: Systemctl): AddressReconciler {
  // An earlier process may have been killed between the change and the reload.
  let isChanged = true;
  let problem: string | null = null;
  return {
    async reconcile() {
      problem = await systemctl.run(isChanged ? 'reload-or-restart' : 'start', unit);
      if (problem === null) isChanged = false;
    },
    noteChange() {
      isChanged = true;
    },
    async stop() {
      problem = null;
      const stopped = await systemctl.run('stop', unit);
      // The package may have been removed.
      return stopped?.includes('not loaded') ? null : stopped;
    },
    problem: () => problem,
  };
}
