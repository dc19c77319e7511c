// The reader's tasks for directories.
import {
  copyRootAttributes,
  fixFamilies,
  fixLayouts,
  markDirectories,
  markRoot,
  putBack,
  renewCommitHash,
  visitDirectories,
} from './change-directories.ts';
import { listDirectories, listFamilies, readRootShare, sampleEntries } from './read-directories.ts';

export const directoryTasks = {
  'sample-entries': sampleEntries,
  'read-root-share': readRootShare,
  'list-directories': listDirectories,
  'list-families': listFamilies,
  'mark-root': markRoot,
  'mark-directories': markDirectories,
  'visit-directories': visitDirectories,
  'fix-layouts': fixLayouts,
  'fix-families': fixFamilies,
  'put-back': putBack,
  'renew-commit-hash': renewCommitHash,
  'copy-root-attributes': copyRootAttributes,
};
