// Gives a share clients that only an earlier release accepted, by changing the stored state of the coordinator.
import { join } from 'node:path';
import { openStore } from '../../../../coordinator/store/open-store.ts';
import { recordLog } from '../../../support/runtime/log-recorder.ts';
import type { MortarLab } from '../../mortar.ts';

export async function storeClients(mortar: MortarLab, name: string, allow: string[]): Promise<void> {
  await mortar.stopCoordinator();
  const store = openStore({ directory: join(mortar.directory, 'state'), log: recordLog().log });
  const { shares, changes } = store.load().sharing;
  const sharing = {
    shares: shares.map((share) => (share.name === name ? { ...share, allow } : share)),
    changes,
  };
  store.save({ plans: [], orders: [], policies: [], journal: [], sharing });
  store.close();
  await mortar.startCoordinator();
}
