// The reader's tasks for saved copies. A step of a restore works through two mounts, and runs in a unit, because it gives files away.
import { describeError, MortarError } from '../../../../shared/lib/errors.ts';
import { savedRoot } from '../../../../shared/model/plan/saved-copies.ts';
import type { RestoreStep } from '../../../../shared/model/plan/saved-steps.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { type Attributes, textOf } from '../../brick/entry.ts';
import { openTree } from '../../brick/tree.ts';
import { asGluster, type MountSpec, openMounts } from '../../mount/mount.ts';
import { restore } from './restore.ts';
import { clearWorkDirectory, type Places, stageParts } from './work-directory.ts';

export const savedTasks = {
  'restore-step': restoreStep,
  'paths-of-file': ({ brick, attributes }: { brick: string; attributes: Attributes }) =>
    openTree(brick).pathsOfFile(attributes).map(textOf).sort(),
};

/** Returns the message of the step. `isSquashed` says whether the bricks would take the rights of root away. */
async function restoreStep({
  step,
  isSquashed,
}: {
  step: RestoreStep;
  isSquashed: boolean;
}): Promise<string> {
  const spec: MountSpec = {
    source: { volume: step.volume },
    // Only where it is needed, because bricks let such a client pass their reserve and quotas.
    options: isSquashed ? ['--acl', asGluster] : ['--acl'],
    bricks: step.kind === 'clear-restore' ? 'awaited' : 'required',
  };
  await using mounts = openMounts(runCommand);
  const [first, second] = [await mounts.add(spec), await mounts.add(spec)];
  try {
    return await carryOut(step, { mount: first.root, freshMount: second.root, savedRoot });
  } catch (error) {
    throw new MortarError('command-failed', forOperators(describeError(error)));
  }
}

export function carryOut(step: RestoreStep, at: Places): Promise<string> {
  if (step.kind === 'stage-saved') return stageParts(step, at);
  return step.kind === 'restore-saved' ? restore(step, at) : clearWorkDirectory(step, at);
}

/** Node has no name for EDQUOT, and the paths of descriptors and mounts mean nothing outside of this process. */
function forOperators(message: string): string {
  if (/system error -122\b/.test(message)) return 'the restored files would exceed a quota';
  return message.replaceAll(/\/proc\/\d+\/(fd\/\d+|root\/run\/mortar-mount\/mount)\/?/g, '');
}
