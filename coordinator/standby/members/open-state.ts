// Opens the state directory, and finds out whether this coordinator is in a group. The database decides that: files and programs follow it
// here, so a change between a single coordinator and a group is one write and a restart.
import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { MortarError } from '../../../shared/lib/errors.ts';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import { warnOfFailure } from '../../../shared/runtime/failures.ts';
import type { Log } from '../../../shared/runtime/log.ts';
import type { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import type { CoordinatorConfig } from '../../config.ts';
import {
  endedGroupDirectory,
  groupDirectory,
  howToStartEmpty,
  memberFilePath,
  readMemberFile,
  trustedBy,
} from '../../store/group.ts';
import { openStore, type Store } from '../../store/open-store.ts';
import { adoptState, preparedExtent, prepareState } from '../../store/replace-state.ts';
import { runEtcd } from '../etcd-server.ts';
import { requireEtcd } from '../etcd-version.ts';
import { endGroupPrograms } from '../group-programs.ts';
import { keepTrusted, type OwnMember, readMember } from '../own-member.ts';
import { closeUnusedApi } from '../settings/own-api.ts';
import { isRemoved } from './group-questions.ts';

/** `member` is null for a single coordinator. Throws as `openStore` does. */
export async function openState(
  config: CoordinatorConfig,
  log: Log,
  stack: ReleaseStack,
): Promise<{ store: Store; member: OwnMember | null }> {
  const directory = config.state_directory;
  if (preparedExtent(directory) === 'all') await endGroupPrograms(directory);
  const aside = adoptState(directory, Date.now());
  if (aside !== null) log.info({ aside }, `the previous state of this host is kept in ${aside}`);
  const store = openStore({ directory, log });
  stack.defer('the store', () => store.close());

  const member = await findMember(directory, store);
  // Before anything starts: two members of a group that was replaced by a restore would otherwise elect a second leader.
  if (member !== null && (await isRemoved(member, store))) {
    log.warn({}, 'this coordinator was removed from its group, and starts without a cluster');
    store.close();
    await prepareRemoval(directory, log);
    return openState(config, log, stack);
  }
  if (member === null || member.coordinators().length === 1) {
    if (member !== null) store.sharedLog.end();
    await closeGroupDirectory(directory);
    if (await closeUnusedApi(directory))
      log.info({}, 'no second coordinator has joined, so the API is closed to other hosts again');
    return { store, member: null };
  }
  if (store.sharedLog.position() === null) store.sharedLog.begin(member.identity);
  // Its version may have changed since the join. Without etcd, this coordinator still answers reads.
  await requireEtcd(config, member.self.name).catch(warnOfFailure(log, 'etcd may not start'));
  await runEtcd(config, member);
  return { store, member };
}

/** Prepares an empty state that knows of the removal, because contexts and load balancers may still list this host. */
export function prepareRemoval(
  directory: string,
  log: Log,
  message = 'this coordinator was removed from its group',
): Promise<void> {
  return prepareState(directory, 'all', async (incoming) => {
    const store = openStore({ directory: incoming, log });
    try {
      store.group.noteLeaving({ at: Date.now(), plan: null, event: 'coordinators-set', message });
    } finally {
      store.close();
    }
  });
}

async function findMember(directory: string, { group }: Store): Promise<OwnMember | null> {
  const stored = group.load();
  if (stored === null) return null;
  const file = readMemberFile(directory);
  if (file?.identity === stored.identity) {
    await keepTrusted(directory, trustedBy(stored));
    return readMember(directory, file, group.coordinators);
  }
  throw new MortarError(
    'store-unavailable',
    `intents.db belongs to a group of coordinators, but ${memberFilePath(directory)} is missing, damaged or of another group. If the group works, ${howToStartEmpty(directory)}; then remove this host and add it again. Otherwise run: mortar coordinator restore ${shellWord(directory)} --alone`,
  );
}

/** Ends etcd and the nats-server of a group. The files of the newest such group are kept. */
export async function closeGroupDirectory(stateDirectory: string): Promise<void> {
  const directory = groupDirectory(stateDirectory);
  if (!existsSync(directory)) return;
  await endGroupPrograms(stateDirectory);
  await rm(endedGroupDirectory(stateDirectory), { recursive: true, force: true });
  await rename(directory, endedGroupDirectory(stateDirectory));
}
