// Creates, enlarges or removes a logical volume of LVM. Only names that the coordinator has chosen are affected, and LVM itself refuses to
// remove a volume that is mounted.
import { MortarError } from '../../../../shared/lib/errors.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { changeLogicalVolume, lvmSize, readLogicalVolume } from '../../disks/lvm.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';

type ProvideDisk = StepOf<'provide-disk'>;

export const provideDisk: Verb<'provide-disk'> = {
  async isDone(step, edges) {
    const sizeBytes = await sizeOf(step, edges);
    return step.sizeBytes === null ? sizeBytes === null : sizeBytes !== null && sizeBytes >= step.sizeBytes;
  },

  async apply(step, edges): Promise<Applied> {
    const { name, volumeGroup, sizeBytes, thinPool } = step;
    const { runCommand } = edges;
    if (volumeGroup === null) return refused(`${name} is not a logical volume`);
    const target = `${volumeGroup}/${name}`;
    if (sizeBytes === null) return changeLogicalVolume('lvremove', ['--yes', target], runCommand);
    const size = `--size=${lvmSize(sizeBytes)}`;
    if ((await sizeOf(step, edges)) !== null)
      return changeLogicalVolume('lvextend', [size, target], runCommand);
    if (step.mustExist === true) {
      const message = `the logical volume ${target} no longer exists: check whether it was renamed or removed`;
      return { kind: 'failed', message };
    }
    // The volume consists of free space. Old signatures in it would prevent it from being formatted.
    const kind =
      thinPool === undefined
        ? ['--zero=y', size]
        : [`--thinpool=${thinPool}`, `--virtualsize=${lvmSize(sizeBytes)}`];
    return changeLogicalVolume(
      'lvcreate',
      ['--yes', '--wipesignatures=y', `--name=${name}`, ...kind, volumeGroup],
      runCommand,
    );
  },
};

/** Returns the size of the logical volume in bytes; null if it does not exist. */
async function sizeOf({ name, volumeGroup }: ProvideDisk, { runCommand }: StepEdges): Promise<number | null> {
  if (volumeGroup === null) return null;
  const [text] = await readLogicalVolume('lv_size', [`--select=lv_name=${name}`, volumeGroup], runCommand);
  if (text === undefined) return null;
  const sizeBytes = Number(text);
  if (Number.isSafeInteger(sizeBytes)) return sizeBytes;
  throw new MortarError('bad-output', `lvs reports "${text.slice(0, 100)}" as the size of ${name}`);
}
