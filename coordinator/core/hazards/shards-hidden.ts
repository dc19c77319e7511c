// A deletion through a mount of a directory creates `.shard` there, with the fixed gfid of `/.shard`, and takes over its handle on the bricks.
// New mounts of the whole volume then read wrong content from files that are larger than one shard. Reproduced with GlusterFS 11.1.

import { isSharded, type Volume } from '../../../shared/model/volume/volume.ts';
import { hasDirectoryMounts } from '../clients/directory-mounts.ts';
import { type Cluster, volumeByName } from '../cluster/cluster.ts';
import { asDeclared } from '../cluster/declared-options.ts';
import type { State } from '../cluster/state.ts';
import type { Hazard, Situation, Symptom } from './hazard.ts';

const harm = 'after a deletion through a mount of a directory, large files can read wrong without an error';

export const shardsHidden: Hazard = {
  id: 'shards-hidden',
  appliesTo: ({ volume }) => isSharded(volume.volume),
  trigger: 'A client mounts a directory of a sharded volume, and deletes a file.',
  harm: 'Large files can read wrong without an error.',
  response: 'Refuses new shares there. Reports known mounts of directories.',
  advice: 'Mount only the whole volume.',
  effects: { add: [], layout: [], move: [], remove: [], commit: [], replace: [] },
  findings: findDirectoryMounts,
};

function findDirectoryMounts({ cluster, volume: { volume } }: Situation): Symptom[] {
  if (!hasDirectoryMounts(cluster, volume)) return [];
  const sentence = `${volume.name} is sharded, and clients mount or may mount its directories: a deletion there can make large files read wrong`;
  return [{ code: 'shards-hidden', subject: volume.name, sentence, details: { VOLUME: volume.name } }];
}

/** Why no further client may mount a directory of the volume, as it is or as it is declared; null if one may. */
export function whyNoDirectoryMount(
  state: Pick<State, 'declaration'>,
  cluster: Cluster,
  name: string,
): string | null {
  const real = volumeByName(cluster, name)?.volume;
  if (real && isSharded(real)) return `${name} is sharded: ${harm}`;
  const declared = asDeclared(state.declaration?.cluster ?? null, name);
  return isSharded(declared) ? `${name} is declared as sharded: ${harm}` : null;
}

/** Why the volume must not be created like this; null if it may. Shares and mounts can outlast an earlier volume of its name. */
export function whyNoSharding(
  state: State,
  cluster: Cluster,
  { name, options }: Pick<Volume, 'name' | 'options'>,
): string | null {
  if (!isSharded({ options })) return null;
  return state.shares.some(({ volume }) => volume === name) || hasDirectoryMounts(cluster, { name, options })
    ? `${name} cannot be sharded while it has shares, or clients for its directories: ${harm}`
    : null;
}
