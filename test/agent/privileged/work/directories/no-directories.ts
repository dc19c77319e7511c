// The guard for tests whose volumes have no bricks on this machine.
import type { DirectoryGuard } from '../../../../../agent/privileged/work/directories/directory-guard.ts';

export const noDirectories: DirectoryGuard = {
  resume: async () => {},
  mark: async () => null,
  record: async () => null,
  during: (_, add) => add(),
  withJobs: (gluster) => gluster,
};
