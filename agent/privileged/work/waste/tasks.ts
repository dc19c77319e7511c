// The rows of this folder in the reader's table.
import { deleteRemains, removeEmptyDirectories } from './delete-remains.ts';
import { findSpared } from './find-in-use.ts';
import { findRemains, findShardOwners } from './find-remains.ts';
import { findLibraryUsers, findOpenOfVolumes } from './open-inodes.ts';
import { countTrash, emptyTrash } from './trash.ts';

export const wasteTasks = {
  'waste-owners': findShardOwners,
  'waste-find': findRemains,
  'waste-spared': findSpared,
  'waste-open': findOpenOfVolumes,
  'waste-unseen': findLibraryUsers,
  'waste-delete': deleteRemains,
  'waste-directories': removeEmptyDirectories,
  'trash-count': countTrash,
  'trash-empty': emptyTrash,
};
