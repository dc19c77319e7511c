// Real files of which the paths begin in a temporary directory, for code with fixed paths.
import { join } from 'node:path';
import { type Filesystem, systemFilesystem } from '../../../shared/runtime/filesystem.ts';

export function createRootedFilesystem(root: string): Filesystem {
  const at = (path: string) => join(root, path);
  return {
    ...systemFilesystem,
    open: (path, flags, mode) => systemFilesystem.open(at(path), flags, mode),
    readdir: (path) => systemFilesystem.readdir(at(path)),
    lstat: (path) => systemFilesystem.lstat(at(path)),
    mkdir: (path, options) => systemFilesystem.mkdir(at(path), options),
    rename: (from, to) => systemFilesystem.rename(at(from), at(to)),
    rm: (path, options) => systemFilesystem.rm(at(path), options),
  };
}
