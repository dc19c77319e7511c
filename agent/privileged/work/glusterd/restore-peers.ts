// Writes the lost and damaged peer files of a stopped glusterd. Intact files stay as they are.
import { join } from 'node:path';
import { counted } from '../../../../shared/lib/counted.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { sweepUnfinished, syncPath } from '../../../../shared/runtime/files.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';
import { readStoreOf, saveFromStore, writeToStore } from './change-store.ts';
import { isGlusterd } from './glusterd-unit.ts';
import { acceptedState, findBadPeerFiles } from './peer-files.ts';

export const restorePeers: Verb<'restore-peers'> = {
  isDone: async (step, edges) => (await findBad(step, edges)).length === 0,

  async apply(step, edges): Promise<Applied> {
    const { filesystem, storeDirectory } = edges;
    await readStoreOf(step.uuid, edges);
    if (await isGlusterd('active', edges))
      return refused('glusterd is running, and writes its peer files itself');
    const bad = await findBad(step, edges);
    const paths = bad.map((uuid) => `peers/${uuid}`);
    await saveFromStore(paths, edges);
    const directory = join(storeDirectory, 'peers');
    await filesystem.mkdir(directory, { mode: 0o755, recursive: true });
    await syncPath(filesystem, storeDirectory);
    await sweepUnfinished(filesystem, directory);
    for (const uuid of bad) {
      const peer = step.peers.find((each) => each.uuid === uuid);
      // The damaged file of a former member can crash glusterd.
      if (peer === undefined) await filesystem.rm(join(directory, uuid), { force: true });
      else await writeToStore(`peers/${uuid}`, textOf(peer), edges);
    }
    return { kind: 'applied', message: `repaired ${counted(bad.length, 'peer file')}` };
  },
};

function findBad({ peers }: StepOf<'restore-peers'>, edges: StepEdges): Promise<string[]> {
  const needed = peers.map(({ uuid }) => uuid);
  return findBadPeerFiles(needed, edges);
}

function textOf({ uuid, hostNames }: StepOf<'restore-peers'>['peers'][number]): string {
  const names = hostNames.map((name, index) => `hostname${index + 1}=${name}\n`);
  return `uuid=${uuid}\n${acceptedState}\n${names.join('')}`;
}
