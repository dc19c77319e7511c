// Examples of the step that changes a logical volume.
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { self } from './crash-world.ts';
import type { VerbExample } from './verb-example.ts';

const logicalVolume = (sizeBytes: number | null): StepOf<'provide-disk'> => ({
  ...{ kind: 'provide-disk', server: self, name: 'mortar-1', volumeGroup: 'data' },
  ...{ mountPoint: '/bricks/mortar-1' as AbsolutePath, sizeBytes },
});

export const logicalVolumeExamples: readonly VerbExample<'provide-disk'>[] = [
  { name: 'create a logical volume', prepare: () => logicalVolume(100 * 1024 ** 3) },
  {
    name: 'remove a logical volume',
    async prepare({ pool, pass }) {
      const command = { file: 'lvcreate', args: ['--name=mortar-1', '--size=100m', 'data'] };
      void pool.server(self).runCommand({ ...command, timeoutMs: 1000, maxOutputBytes: 1000 });
      await pass(1000);
      return logicalVolume(null);
    },
  },
];
