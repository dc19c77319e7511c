// The side of mortar-privileged in a hold (README.md): it surrounds the command of an order, starts this server's helper when glusterd has
// delivered a request, and reports the work.
import { join } from 'node:path';
import { describeError } from '../../../../shared/lib/errors.ts';
import { dayMs, minuteMs } from '../../../../shared/lib/time.ts';
import type { VolumeId } from '../../../../shared/model/names.ts';
import { type NewBrick, placeOf } from '../../../../shared/model/plan/brick-name.ts';
import type { DirectoryJob } from '../../../../shared/model/report/directory-job.ts';
import { type Gluster, mostEntries } from '../../../../shared/model/report/gluster.ts';
import { subvolumeSize } from '../../../../shared/model/volume/volume.ts';
import { warnOfFailure } from '../../../../shared/runtime/failures.ts';
import { gfidLink, isUuid } from '../../brick/handles.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { Applied, StepEdges } from '../verb.ts';
import { holdPrefix, openHoldFiles } from './files.ts';
import { startHelper } from './start-helper.ts';

/** After this time, the next order tests the lock again. */
const unheldMs = 5 * minuteMs;
/** They count towards the longest run of an order. */
export const holdLimitsMs = { arm: 160_000, end: 20_000 };

export interface Change {
  readonly server: string;
  /** With the bricks that stay and whose servers can answer. */
  readonly volume: VolumeInfo;
  /** The bricks of new subvolumes, or one that joins an existing subvolume. */
  readonly bricks: readonly NewBrick[];
  readonly isExpansion?: true;
  readonly fixesLayout?: boolean | undefined;
  readonly sparesOpenFiles?: boolean | undefined;
  readonly mayGoUnheld?: boolean | undefined;
}

/** Runs `command`, which makes all clients switch to other bricks. An expansion waits until they can be held; any other change does not. */
export async function withHold(
  { server, volume, bricks, isExpansion, ...wishes }: Change,
  { runTask, storeDirectory, stateDirectory }: StepEdges,
  command: () => Promise<Applied>,
): Promise<Applied> {
  const helper = { server, volumeId: volume.id, storeDirectory, stateDirectory };
  const places = bricks.map((brick) => ({ host: brick.host, path: brick.path, server: placeOf(brick).host }));
  const request = {
    leader: server,
    volume: volume.name,
    volumeId: volume.id,
    setSize: subvolumeSize(volume),
    isDispersed: volume.disperseCount > 0,
    staying: volume.bricks,
    added: isExpansion ? places : [],
    arriving: places[0] ?? { host: '', path: '/' },
    mayGoUnheld: wishes.mayGoUnheld === true,
  };
  const wish = { fixesLayout: wishes.fixesLayout === true, sparesOpenFiles: wishes.sparesOpenFiles === true };
  const obstacle = await runTask(
    'arm-hold',
    { helper, request, wish },
    { timeoutMs: holdLimitsMs.arm },
  ).catch(describeError);
  if (obstacle !== null && isExpansion) return { kind: 'busy', message: obstacle };
  let applied: Applied | undefined;
  try {
    applied = await command();
  } finally {
    const isRefused = applied?.kind !== 'applied' && applied?.kind !== 'unknown';
    // If this fails, the leader gives up after its time limit.
    await runTask('end-hold', { helper, isRefused }, { timeoutMs: holdLimitsMs.end }).catch(() => null);
  }
  if (applied.kind !== 'applied' || obstacle === null) return applied;
  return {
    ...applied,
    message: `${applied.message}; deleted files that were open were not kept: ${obstacle}`,
  };
}

/** Their paths are relative to a brick. */
export async function readKeptHandles(edges: HostEdges, volumeId: string): Promise<Set<string>> {
  const kept = (await openHoldFiles(edges, volumeId).kept.read()) ?? [];
  return new Set(kept.map(({ gfid }) => gfidLink(gfid)));
}

/** Returns a function that adds `directoryJobs` to a look. It comes after that look, so no report shows new bricks without their job. */
export function watchHolds(edges: HostEdges, server: string): (gluster: Gluster) => Promise<Gluster> {
  const { filesystem, storeDirectory, stateDirectory, clock, log } = edges;

  async function jobsOf(volumeId: string, names: readonly string[]): Promise<DirectoryJob[]> {
    const files = openHoldFiles(edges, volumeId);
    const [request, lead, part] = await Promise.all([
      files.request.read(),
      files.lead.read(),
      files.part.read(),
    ]);
    const isOver = part === null ? request === null : part.phase === 'ended';
    if (!isOver || (request !== null && request.id !== part?.request.id))
      await startHelper({ server, volumeId, storeDirectory, stateDirectory }, edges.runCommand);
    const paths = names.map((name) => join(storeDirectory, name));
    const stats = isOver ? await filesystem.lstat(part === null ? (paths[0] ?? '') : files.part.path) : null;
    const ageMs = clock.now() - (stats?.mtimeMs ?? clock.now());
    if (ageMs > dayMs && (request === null || request.id === part?.request.id)) {
      // Alone, it would count as new.
      await files.request.remove();
      for (const path of paths) await filesystem.rm(path, { force: true });
      return [];
    }
    return [lead?.id === request?.id ? lead?.job : null, part?.job].flatMap((job) =>
      job == null || (job.fault === 'unheld' && ageMs > unheldMs)
        ? []
        : { ...job, volumeId: volumeId as VolumeId },
    );
  }

  return async (gluster) => {
    const names = (await filesystem.readdir(storeDirectory)).filter((name) => name.startsWith(holdPrefix));
    const jobs: DirectoryJob[] = [];
    for (const [volumeId, own] of Map.groupBy(names, (name) => name.split('.')[1] ?? ''))
      if (isUuid(volumeId))
        jobs.push(...((await jobsOf(volumeId, own).catch(warnOfFailure(log, 'cannot follow a hold'))) ?? []));
    return jobs.length === 0 ? gluster : { ...gluster, directoryJobs: jobs.slice(0, mostEntries) };
  };
}
