// Reports the disks that are declared as slots: blank and ready to be formatted, or the reason why not. It reads the kernel's data, and the
// first and last sectors of unmounted disks; it writes nothing. A disk that hangs does not affect the others.
import { describeError, MortarError } from '../../../shared/lib/errors.ts';
import { mountUnitName } from '../../../shared/lib/mount-unit-name.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { LookValue } from '../../../shared/protocol/privileged.ts';
import { mapAtMost } from '../../../shared/runtime/map-at-most.ts';
import type { OneAtATime } from '../../../shared/runtime/one-at-a-time.ts';
import type { DeclaredDisk, DiskEdges } from '../disks/disk-edges.ts';
import { type DiskJudgement, judgeDisk } from '../disks/judge-disk.ts';

type SeenDisk = LookValue<'disks'>[number];

/** Three programs with a limit of 10 s each may read one disk; on healthy disks they take some ms. */
const diskLimitMs = 12_000;
/** Each look uses at most one thread and two programs. */
const maxAtOnce = 4;

/** Returns the current state of every declared disk, in the order of the configuration. */
export function lookAtDisks(edges: DiskEdges, oneAtATime: OneAtATime): Promise<SeenDisk[]> {
  return mapAtMost(maxAtOnce, edges.declared(), async (declared): Promise<SeenDisk> => {
    const { mountPoint, device, hasPartition } = declared;
    const disk = { mountPoint, hasPartition };
    try {
      const judgement = await oneAtATime.run(`the disk for ${mountPoint}`, diskLimitMs, () =>
        judgeDisk(declared, edges),
      );
      return { ...disk, ...describe(judgement, declared) };
    } catch (error) {
      if (!(error instanceof MortarError) && !(error instanceof Error && 'code' in error)) throw error;
      const sentence = `cannot check its content: ${describeError(error)}`.slice(0, 1024);
      return {
        ...disk,
        device,
        state: 'refused',
        sentence,
        deviceNumber: null,
        sizeBytes: null,
        serial: null,
      };
    }
  });
}

function describe(
  judgement: DiskJudgement,
  declared: DeclaredDisk,
): Omit<SeenDisk, 'mountPoint' | 'hasPartition'> {
  const { device } = judgement;
  return {
    device: declared.device ?? (device === null ? null : (device.path as AbsolutePath)),
    state: stateOf(judgement),
    sentence: sentenceOf(judgement, declared).slice(0, 1024),
    ...(judgement.kind === 'refused' && judgement.isMissing && { isMissing: true }),
    deviceNumber: device?.number ?? null,
    sizeBytes: device?.sizeBytes ?? null,
    serial: declared.serial ?? device?.serials[0] ?? null,
    ...(device?.sectorBytes && { sectorBytes: device.sectorBytes }),
  };
}

function stateOf(judgement: DiskJudgement): SeenDisk['state'] {
  return judgement.kind === 'begun' && judgement.filesystem === 'made' ? 'unmounted' : judgement.kind;
}

function sentenceOf(judgement: DiskJudgement, { mountPoint }: DeclaredDisk): string {
  if (judgement.kind === 'refused') return judgement.sentence;
  const { path } = judgement.device;
  switch (judgement.kind) {
    case 'mounted':
      return `${path} is mounted on ${mountPoint}`;
    case 'blank':
      return `${path} is blank and may be formatted`;
    case 'begun':
      return judgement.filesystem === 'made'
        ? `Mortar has formatted ${path}, but it is not mounted; to mount it: systemctl enable --now '${mountUnitName(mountPoint)}'`
        : `Mortar has started to format ${path}, but not finished`;
  }
}
