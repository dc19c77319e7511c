// Searches for inherited ACLs once in each pass of the scan that sees a default ACL, and repairs them on an order. The first brick of each
// added subvolume does that for its set. Results are stored, so that a restart does not end the finding.
import { type Static, Type } from 'typebox';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { InheritedAcls } from '../../../../shared/model/report/inherited-acls.ts';
import type { WithReader } from '../../brick/run-task.ts';
import { readStore } from '../../gluster/read-store.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { openStateFile } from '../../host/state-file.ts';
import { patienceMs, type WithRunner } from '../../jobs/runner.ts';
import { readGraph } from '../../mount/volume-graph.ts';
import { type BrickKey, keyOfBrick } from '../scan/own-bricks.ts';
import { refused, type Verb } from '../verb.ts';
import { volumeOfStep } from '../volume-of-step.ts';
import type { AclProgress, AclTask } from './compare-acls.ts';

const Found = Type.Object({ key: Type.String(), found: InheritedAcls });

interface Search extends BrickKey {
  readonly volume: string;
  readonly isRepair: boolean;
  /** The last complete pass of the scan. */
  readonly pass: number | null;
}

export interface AclSearches {
  /** Resolves when the repair has ended, or after a moment. */
  repair(brick: Omit<Search, 'isRepair' | 'pass'>): Promise<unknown>;
  /** Starts the searches that are due, whose results a later call returns. */
  withAcls(bricks: Brick[]): Brick[];
}

/** A turn ends long before its mounts do. A search then rests as long. */
const turnMs = minuteMs;
const retryMs = 10 * minuteMs;

export const restoreAcls: Verb<'restore-acls', { acls: AclSearches }> = {
  isDone: () => Promise.resolve(false),
  async apply(step, edges) {
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    await edges.acls.repair(step);
    return { kind: 'begun', message: `began to restore the ACLs of ${step.path}` };
  },
};

export async function openAclSearches(edges: HostEdges & WithReader & WithRunner): Promise<AclSearches> {
  const searches = await edges.runner.addStored<Search, Static<typeof Found>>(
    {
      failure: 'cannot compare the ACLs of a brick',
      keyOf: keyOfBrick,
      async run(search, { runTask, pause }) {
        const { volumeId, path: brick, isRepair } = search;
        const place = await placeOf(search, edges);
        if (place === null) return undefined;
        const task = { ...place, brick, volumeId, isRepair, mostMs: turnMs };
        let before: AclProgress = { after: null, count: 0, examples: [] };
        do {
          if (before.after !== null && !isRepair) await pause(turnMs);
          before = await runTask('compare-acls', { ...task, before }, { timeoutMs: retryMs });
        } while (before.after !== null);
        const { count, examples } = before;
        return count === 0 ? undefined : { key: keyOfBrick(search), found: { count, examples } };
      },
      restMs({ status, input }, next) {
        if (status === 'failed') return retryMs;
        return input.pass === next.pass ? Infinity : 0;
      },
    },
    openStateFile(edges, { name: 'inherited-acls.json', schema: Type.Array(Found), ifDamaged: 'ignore' }),
    ({ key }) => key,
  );

  function withFound(brick: Brick): Brick {
    const { volume, volumeId, path, walk, isUp } = brick;
    const key = keyOfBrick(brick);
    const found = searches.resultOf(key)?.found;
    if (isUp && walk && (walk.hasDefaultAcls || found))
      searches.startIfDue({ volume, volumeId, path, isRepair: false, pass: walk.passedFrom });
    const job = searches.of(key);
    const isRepairing = job?.status === 'running' && job.input.isRepair;
    return found === undefined ? brick : { ...brick, inheritedAcls: { ...found, isRepairing } };
  }

  return {
    repair({ volume, volumeId, path }) {
      searches.start({ volume, volumeId, path, isRepair: true, pass: null });
      return searches.waitFor(keyOfBrick({ volumeId, path }), patienceMs);
    },
    withAcls(bricks) {
      searches.keepOnly(bricks.map(keyOfBrick));
      return bricks.map(withFound);
    },
  };
}

/** Null unless it is the first brick of a later subvolume. */
async function placeOf(
  { volume, volumeId, path }: Search,
  edges: HostEdges,
): Promise<Pick<AclTask, 'graph' | 'subvolume'> | null> {
  const { uuid, volumes } = await readStore(edges, edges.storeDirectory);
  const bricks = volumes.find(({ id }) => id === volumeId)?.bricks ?? [];
  const at = bricks.findIndex((brick) => brick.peer === uuid && brick.path === path);
  const graph = await readGraph(volume, edges);
  const own = graph.bricks[at];
  if (own === undefined || !own.spec.endsWith(`:${path}`))
    throw new MortarError('not-found', `${path} is no brick of ${volume}`);
  return at > 0 && graph.bricks[at - 1]?.subvolume !== own.subvolume
    ? { graph, subvolume: own.subvolume }
    : null;
}
