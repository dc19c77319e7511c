// test/lab/disks/own-kernel.test.ts runs the verb on a real volume group.
import { expect, test } from 'vitest';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import type { AbsolutePath, ServerName } from '../../../../../shared/model/names.ts';
import type { Command } from '../../../../../shared/runtime/run-command.ts';

const mebibyte = 1024 ** 2;

test('a logical volume that has vanished is not created by an enlargement', async () => {
  const programs = new Set<string>();
  const runWithoutVolumes = async ({ file }: Command) => {
    programs.add(file);
    return { code: 0, stdout: '', stderr: '', isTimedOut: false };
  };
  const outcome = await runStep(
    {
      ...{ kind: 'provide-disk', server: 'any' as ServerName, name: 'mortar-any-1', volumeGroup: 'bricks' },
      ...{ mountPoint: '/bricks/mortar-1' as AbsolutePath, sizeBytes: 100 * mebibyte, mustExist: true },
    },
    { runCommand: runWithoutVolumes } as unknown as VerbEdges,
  );
  expect([...programs]).toEqual(['/usr/sbin/lvs']);
  expect(outcome).toEqual({
    kind: 'failed',
    message:
      'the logical volume bricks/mortar-any-1 no longer exists: check whether it was renamed or removed',
  });
});
