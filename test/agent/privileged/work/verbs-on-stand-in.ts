// What verbs run on in their tests: Gluster's stand-in and a real CLI over it, with whatever else a test puts in their place.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createGlusterCli } from '../../../../agent/privileged/gluster/gluster-cli.ts';
import type { VerbEdges } from '../../../../agent/privileged/orders/table.ts';
import { createMountTable } from '../../../../shared/lib/mount-table.ts';
import { systemClock } from '../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { runTaskWithoutHolds } from '../../../support/agent/run-task.ts';
import { noDisks } from '../disks/no-disks.ts';
import { createGlusterStandIn, type GlusterStandIn } from '../gluster-stand-in.ts';
import { noAcls } from './acls/no-acls.ts';
import { noCrashes } from './crash/no-crashes.ts';
import { noMoves } from './moves/no-moves.ts';
import { noScrubs } from './scrub/no-scrubs.ts';
import { noWaste } from './waste/no-waste.ts';

export interface VerbsOnStandIn {
  readonly gluster: GlusterStandIn;
  readonly edges: VerbEdges;
  /** Takes away what was made for them. */
  close(): Promise<void>;
}

/** `files` are what the stand-in answers, `others` the edges that a test has of its own. Without them mounts cannot be requested. */
export async function openVerbs(
  files: Parameters<typeof createGlusterStandIn>[0] = {},
  others: Partial<VerbEdges> = {},
): Promise<VerbsOnStandIn> {
  const gluster = createGlusterStandIn(files);
  const workDirectory = await mkdtemp(join(tmpdir(), 'mortar-work-'));
  const cli = {
    ...{ runCommand, command: gluster.command, filesystem: systemFilesystem },
    ...{ workDirectory, storeDirectory: workDirectory },
  };
  return {
    gluster,
    edges: {
      gluster: createGlusterCli(cli),
      readMounts: () => Promise.reject(new Error('not asked for')),
      runCommand,
      filesystem: systemFilesystem,
      storeDirectory: workDirectory,
      disks: noDisks,
      runTask: runTaskWithoutHolds,
      stateDirectory: '/nonexistent',
      moves: noMoves,
      scrubs: noScrubs,
      waste: noWaste,
      acls: noAcls,
      ...noCrashes,
      runDirectory: '/nonexistent',
      procDirectory: '/nonexistent',
      slots: () => [],
      clock: systemClock,
      ...others,
    },
    async close() {
      gluster.remove();
      await rm(workDirectory, { recursive: true });
    },
  };
}

/** A server's mounts: its root, and a disk at `mountPoint`. */
export async function diskAt(mountPoint: string): ReturnType<VerbEdges['readMounts']> {
  const lines = ['1 0 8:0 / / rw - xfs /dev/vda rw', `2 1 8:1 / ${mountPoint} rw - xfs /dev/vdb rw`, ''];
  return createMountTable(lines.join('\n'));
}
