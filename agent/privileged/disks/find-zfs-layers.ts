// Tells which ZFS pools do not use all of their disks. ZFS knows that itself, also for a whole disk, whose last partition is its own.
import type { Mount } from '../../../shared/lib/parse-mountinfo.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { type Layer, leastGainBytes } from '../../../shared/model/report/layer.ts';
import { outputOf, type StackEdges } from './read-stack.ts';

/** The pool of each of the mounted `datasets` that can grow, by the name of the dataset. Throws MortarError. */
export async function findZfsLayers(
  datasets: readonly Mount[],
  edges: StackEdges,
): Promise<[string, Layer[]][]> {
  if (datasets.length === 0) return [];
  const text = await outputOf('zpool', ['list', '-Hp', '-o', 'name,size,expandsize'], edges);
  const pools = text.split('\n').map((line) => line.split('\t'));
  return datasets.flatMap(({ source, mountPoint }): [string, Layer[]][] => {
    const [, size, unused] = pools.find(([name]) => name === source.split('/')[0]) ?? [];
    const sizeBytes = Number(size) + Number(unused);
    return Number(unused) >= leastGainBytes && Number.isSafeInteger(sizeBytes)
      ? [[source, [{ kind: 'zfs-pool', device: mountPoint as AbsolutePath, sizeBytes }]]]
      : [];
  });
}
