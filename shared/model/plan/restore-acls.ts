// The step that starts to restore the ACLs of directories on the subvolume of a brick. Only the reports show its end.
import { defineStep } from './define-step.ts';
import { onBrick } from './step-fields.ts';

export const restoreAcls = defineStep('restore-acls', {
  fields: onBrick,
  describe: ({ server, path }) => `restore the ACLs of directories on the subvolume of ${server}:${path}`,
  traits: ['isHarmless'],
});
