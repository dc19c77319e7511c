// Grows a mounted filesystem to the size of its device, and that device into the space below it. Nothing ever shrinks, and the filesystem
// must be mounted at the given place from the given device. All programs work on a filesystem in use. The size is read from the
// filesystem itself, because statfs does not include its log and tables.
import { describeError, MortarError } from '../../../../shared/lib/errors.ts';
import { isReadOnly } from '../../../../shared/lib/mount-table.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { arePlain, describeLayer, leastGainBytes } from '../../../../shared/model/report/layer.ts';
import { findLayers } from '../../disks/find-layers.ts';
import { changeLogicalVolume, lvmSize, readLogicalVolume } from '../../disks/lvm.ts';
import { limits, outputOf } from '../../disks/read-stack.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';

type GrowFilesystem = StepOf<'grow-filesystem'>;
type OnFilesystem = Pick<GrowFilesystem, 'mountPoint' | 'device' | 'type'>;

export const growFilesystem: Verb<'grow-filesystem'> = {
  async isDone(step, edges) {
    if ((await whyNotGrow(step, edges)) !== null) return false;
    const deviceBytes = await readDeviceBytes(step, edges);
    if (step.thinPool !== undefined && deviceBytes < step.deviceBytes) return false;
    return (await readFilesystemBytes(step, edges)) + leastGainBytes > deviceBytes;
  },

  async apply(step, edges): Promise<Applied> {
    const why = await whyNotGrow(step, edges);
    if (why !== null) return refused(why);
    const enlarged = await enlargeThinVolume(step, edges);
    if (enlarged !== null && enlarged.kind !== 'applied') return enlarged;
    const [file, ...args] =
      step.type === 'xfs'
        ? ['/usr/sbin/xfs_growfs', '-d', step.mountPoint]
        : ['/usr/sbin/resize2fs', step.device];
    const result = await edges.runCommand({ file, args, ...limits });
    if (result.isTimedOut) return { kind: 'unknown', message: `${file} did not end within 100s` };
    if (result.code === 0)
      return { kind: 'applied', message: `expanded the filesystem on ${step.mountPoint}` };
    const words = result.stderr.trim() || result.stdout.trim() || `it ended with ${result.code}`;
    return { kind: 'failed', message: `${file}: ${words.slice(0, 1000)}` };
  },
};

export const growLayers: Verb<'grow-layers'> = {
  async isDone(step, edges) {
    if ((await whyNotGrow(step, edges)) !== null) return false;
    return (await readDeviceBytes(step, edges)) >= (step.layers.at(-1)?.sizeBytes ?? 0);
  },

  async apply(step, edges): Promise<Applied> {
    const why = await whyNotGrow(step, edges);
    if (why !== null) return refused(why);
    // The step only limits what the disks show now. A layer that is missing here has grown in an earlier attempt.
    const found = (await findLayers([step.device], edges.disks)).get(step.device) ?? [];
    const wanted = found.flatMap((layer) => {
      const approved = step.layers.find(({ kind, device }) => kind === layer.kind && device === layer.device);
      return approved ? { layer, sizeBytes: approved.sizeBytes } : [];
    });
    const isShort = wanted.some(({ layer, sizeBytes }) => layer.sizeBytes < sizeBytes);
    if (isShort || !arePlain(found) || wanted.at(-1)?.layer.device !== step.device)
      return refused(
        `the space below ${step.device} has changed since the plan was created; repeat the repair`,
      );
    for (const { layer, sizeBytes } of wanted) {
      try {
        if (layer.nowBytes < sizeBytes) await layer.grow?.(sizeBytes);
      } catch (error) {
        if (!(error instanceof MortarError)) throw error;
        return { kind: 'failed', message: `cannot enlarge ${describeLayer(layer)}: ${describeError(error)}` };
      }
    }
    return { kind: 'applied', message: `enlarged ${step.device}` };
  },
};

/** Null if the device needs no change. */
async function enlargeThinVolume(step: GrowFilesystem, edges: StepEdges): Promise<Applied | null> {
  const { thinPool, device, deviceBytes } = step;
  if (thinPool === undefined || (await readDeviceBytes(step, edges)) >= deviceBytes) return null;
  const names = await readLogicalVolume('vg_name,pool_lv', [device], edges.runCommand);
  if (names.join('/') !== thinPool) return refused(`${device} is not a volume of the thin pool ${thinPool}`);
  return changeLogicalVolume('lvextend', [`--size=${lvmSize(deviceBytes)}`, device], edges.runCommand);
}

async function whyNotGrow(
  { mountPoint, device, type }: OnFilesystem,
  edges: StepEdges,
): Promise<string | null> {
  const table = await edges.readMounts();
  const mount = table.mountAt(mountPoint);
  if (!mount) return `nothing is mounted on ${mountPoint}`;
  if (mount.source !== device || mount.type !== type) {
    return `${mountPoint} is ${mount.type} on ${mount.source}, and the step was written for ${type} on ${device}`;
  }
  return isReadOnly(mount) ? `${mountPoint} is mounted read-only` : null;
}

async function readDeviceBytes({ device }: OnFilesystem, edges: StepEdges): Promise<number> {
  const stdout = await outputOf('/usr/sbin/blockdev', ['--getsize64', device], edges);
  return sizeFrom(Number(stdout.trim()), 1, `the size of ${device}`);
}

async function readFilesystemBytes(
  { type, mountPoint, device }: GrowFilesystem,
  edges: StepEdges,
): Promise<number> {
  const stdout =
    type === 'xfs'
      ? await outputOf('/usr/sbin/xfs_growfs', ['-n', mountPoint], edges)
      : await outputOf('/usr/sbin/dumpe2fs', ['-h', device], edges);
  const xfs = /^data\s.*bsize=(\d+)\s+blocks=(\d+)/m.exec(stdout);
  const blocks = xfs?.[2] ?? /^Block count:\s+(\d+)$/m.exec(stdout)?.[1];
  const blockBytes = xfs?.[1] ?? /^Block size:\s+(\d+)$/m.exec(stdout)?.[1];
  return sizeFrom(Number(blocks), Number(blockBytes), `the size of the filesystem on ${mountPoint}`);
}

function sizeFrom(count: number, unitBytes: number, what: string): number {
  const size = count * unitBytes;
  if (Number.isSafeInteger(size) && size > 0) return size;
  throw new MortarError('bad-output', `${what} cannot be read`);
}
