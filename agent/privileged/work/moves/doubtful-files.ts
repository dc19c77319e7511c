// Keeps a note for each file that a move may have damaged. The reader writes them, so they outlast the death of mortar-privileged.
import { join } from 'node:path';
import { dayMs } from '../../../../shared/lib/time.ts';
import { DoubtfulFile } from '../../../../shared/model/report/moves.ts';
import { readFirstNames, unlessMissing } from '../../../../shared/runtime/files.ts';
import { openStateFile, type StateEdges, type StateFile } from '../../host/state-file.ts';

const folder = 'doubtful-files';
const lifeMs = 7 * dayMs;
const mostRead = 1_000;

function noteOf(name: string, edges: StateEdges): StateFile<DoubtfulFile> {
  return openStateFile(edges, { name: `${folder}/${name}`, schema: DoubtfulFile, ifDamaged: 'ignore' });
}

export function noteDoubt(gfid: string, file: DoubtfulFile, edges: StateEdges): Promise<void> {
  return noteOf(`${gfid}.json`, edges).write(file);
}

/** The newest first. It deletes those that are older than a week. */
export async function readDoubts(now: number, edges: StateEdges): Promise<DoubtfulFile[]> {
  const names = await unlessMissing(
    readFirstNames(edges.filesystem, join(edges.stateDirectory, folder), mostRead),
  );
  const files: DoubtfulFile[] = [];
  for (const name of names?.filter((each) => each.endsWith('.json')) ?? []) {
    const note = noteOf(name, edges);
    const file = await note.read();
    if (file !== null && now - file.at < lifeMs) files.push(file);
    else await note.remove();
  }
  return files.sort((a, b) => b.at - a.at);
}
