// Finds out at the start whether this coordinator is in a group. The database decides that: files and programs follow it here, so a change
// between a single coordinator and a group is one write and a restart.
import { rm } from 'node:fs/promises';
import { MortarError } from '../../shared/lib/errors.ts';
import type { CoordinatorConfig } from '../config.ts';
import { groupDirectory, readMemberFile } from '../store/group.ts';
import type { Store } from '../store/open-store.ts';
import { runEtcd } from './etcd-server.ts';
import { endGroupPrograms } from './group-programs.ts';
import { type OwnMember, readMember } from './own-member.ts';

/** Null for a single coordinator. */
export async function openMember(config: CoordinatorConfig, store: Store): Promise<OwnMember | null> {
  const directory = config.state_directory;
  const group = store.group.load();
  if (group === null) {
    await endGroupPrograms(directory);
    await rm(groupDirectory(directory), { recursive: true, force: true });
    return null;
  }
  const file = readMemberFile(directory);
  if (file === null) throw new MortarError('store-unavailable', `${groupDirectory(directory)} is missing`);
  if (store.sharedLog.position() === null) store.sharedLog.begin(group.identity);
  await runEtcd(config, file);
  return readMember(directory, file, store.group.coordinators);
}
