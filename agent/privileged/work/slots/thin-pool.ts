// Gives a thin pool room: by returning the blocks of deleted files to it, or from its volume group. Both work while it is in use.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { isReadOnly } from '../../../../shared/lib/mount-table.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { onOneLine } from '../../../../shared/runtime/run-command.ts';
import { changeLogicalVolume, lvmSize, readLogicalVolume } from '../../disks/lvm.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';

/** For all filesystems together. What was trimmed until then stays free, and is passed quickly the next time. */
const trimLimitMs = 100_000;

export const trimThinPool: Verb<'trim-thin-pool'> = {
  isDone: () => Promise.resolve(false),

  async apply({ pool, mountPoints }, { readMounts, runCommand, clock }): Promise<Applied> {
    const table = await readMounts();
    const endsAt = clock.elapsed() + trimLimitMs;
    const problems: string[] = [];
    for (const [index, mountPoint] of mountPoints.entries()) {
      const mount = table.mountAt(mountPoint);
      if (!mount || isReadOnly(mount)) {
        problems.push(`no writable filesystem is mounted on ${mountPoint}`);
        continue;
      }
      const timeoutMs = Math.max(1, (endsAt - clock.elapsed()) / (mountPoints.length - index));
      const { code, stderr } = await runCommand({
        file: '/usr/sbin/fstrim',
        args: [mountPoint],
        timeoutMs,
        maxOutputBytes: 64 * 1024,
      });
      if (code !== 0) problems.push(onOneLine(stderr, 500) || `fstrim ${mountPoint} did not end in time`);
    }
    if (problems.length > 0) return { kind: 'failed', message: problems.join('; ') };
    return { kind: 'begun', message: `returned unused blocks to the thin pool ${pool}` };
  },
};

export const extendThinPool: Verb<'extend-thin-pool'> = {
  isDone: async (step, edges) => (await missingSizes(step, edges))?.length === 0,

  async apply(step, edges): Promise<Applied> {
    const { pool, dataBytes, metadataBytes } = step;
    const options = await missingSizes(step, edges);
    if (options === null) return refused(`${pool} is not a thin pool`);
    for (const option of options) {
      const result = await changeLogicalVolume('lvextend', [option, pool], edges.runCommand);
      if (result.kind !== 'applied') return result;
    }
    const sizes = `${formatBytes(dataBytes)}, with ${formatBytes(metadataBytes)} of metadata`;
    return { kind: 'applied', message: `extended the thin pool ${pool} to ${sizes}` };
  },
};

/** The options of lvextend for the parts that are too small; null if it is not a pool. More data needs room in the metadata first. */
async function missingSizes(
  { pool, dataBytes, metadataBytes }: StepOf<'extend-thin-pool'>,
  { runCommand }: StepEdges,
): Promise<string[] | null> {
  const [type, data, metadata] = await readLogicalVolume(
    'segtype,lv_size,lv_metadata_size',
    [pool],
    runCommand,
  );
  if (type !== 'thin-pool') return null;
  return [
    ...(Number(metadata) >= metadataBytes ? [] : [`--poolmetadatasize=${lvmSize(metadataBytes)}`]),
    ...(Number(data) >= dataBytes ? [] : [`--size=${lvmSize(dataBytes)}`]),
  ];
}
