// A directory that looks like a brick, with the attributes and handles that GlusterFS makes. They need root.
import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { closeSync, linkSync, mkdirSync, mkdtempSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { attribute } from '../../../agent/privileged/brick/attributes.ts';
import { bytesOf, type Entry, isDirectory } from '../../../agent/privileged/brick/entry.ts';
import { asDigits, asUuid, gfidLink, handleOf, rootGfid } from '../../../agent/privileged/brick/handles.ts';
import { withPinned } from '../../../agent/privileged/brick/read-entry.ts';
import {
  openAt,
  pathOnly,
  pinnedPath,
  setAttribute,
  workingDirectory,
} from '../../../agent/privileged/brick/system-calls.ts';
import { openTree } from '../../../agent/privileged/brick/tree.ts';

export const canMakeBricks = process.getuid?.() === 0;

export interface MadeBrick {
  readonly path: string;
  readonly volumeId: string;
  /** Runs bash in the brick, as someone who bypasses GlusterFS. */
  sh(script: string): string;
  /** The same as a client: each entry without a gfid then gets one, and its handle. */
  asClient(script: string): void;
  /** Covers an entry with one of a filesystem whose attributes cannot be read. Returns a function that uncovers it. */
  damage(path: string): () => void;
  /** The UUID of an entry. */
  gfidOf(path: string): string;
}

/** It is deleted at the end of the test. */
export function makeBrick(volumeId = '748d9401-d47a-491c-9951-64c83628e3cf'): MadeBrick {
  const path = join(mkdtempSync(join(tmpdir(), 'mortar-brick-')), 'brick');
  onTestFinished(() => void execFileSync('rm', ['-rf', dirname(path)]));
  mkdirSync(join(path, '.glusterfs/indices'), { recursive: true });
  const root = openAt(workingDirectory, path, pathOnly);
  setAttribute(root, attribute.volumeId, asDigits(volumeId));
  setAttribute(root, attribute.gfid, rootGfid);
  closeSync(root);
  const sh = (script: string): string =>
    execFileSync('bash', ['-ec', script], { cwd: path, encoding: 'utf8' });
  const given = new WeakMap<Entry, string>();

  function makeHandle(gfid: string): string {
    mkdirSync(dirname(handleOf(path, gfid)), { recursive: true });
    return handleOf(path, gfid);
  }

  function stamp(entry: Entry, parent: Entry, file: number): void {
    const [gfid, above] = [asDigits(randomUUID()), parent.gfid ?? given.get(parent) ?? ''];
    given.set(entry, gfid);
    setAttribute(file, attribute.gfid, gfid);
    if (isDirectory(entry)) {
      symlinkSync(
        bytesOf(`${gfidLink(above).replace('.glusterfs', '../..')}/${entry.name}`),
        makeHandle(gfid),
      );
      return;
    }
    setAttribute(file, 'trusted.gfid2path.0', bytesOf(`${asUuid(above)}/${entry.name}`).toString('hex'));
    linkSync(bytesOf(`${pinnedPath(entry.directory)}/${entry.name}`), makeHandle(gfid));
  }

  symlinkSync('../../..', makeHandle(rootGfid));
  return {
    path,
    volumeId,
    sh,
    asClient(script) {
      sh(script);
      const inodes = new Set<number>();
      for (const entry of openTree(path).walk({ gfid: true })) {
        const { parent, gfid, status } = entry;
        if (parent === null || gfid !== null || inodes.has(status.inode)) continue;
        inodes.add(status.inode);
        withPinned(entry, (file) => stamp(entry, parent, file));
      }
    },
    damage(entry) {
      sh(`mkdir -p ../ramfs; mount -t ramfs none ../ramfs; cp -dr --preserve=mode ${entry} ../ramfs/cover
        mount --bind ../ramfs/cover ${entry}; umount ../ramfs`);
      const uncover = (): void => void sh(`! mountpoint -q ${entry} || umount ${entry}`);
      onTestFinished(uncover);
      return uncover;
    },
    gfidOf: (entryPath) => asUuid(openTree(path).at(entryPath, { gfid: true }, ({ gfid }) => gfid) ?? ''),
  };
}
