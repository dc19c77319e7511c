// Marks what has recently changed on a surviving brick, so that GlusterFS heals the crashed bricks of its set. It may be ended at any line,
// and then starts from the beginning.

import { counted } from '../../../../shared/lib/counted.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { WithReader } from '../../brick/run-task.ts';
import { partnersOf } from '../../gluster/parse-client-graph.ts';
import { readStore } from '../../gluster/read-store.ts';
import { withMounts } from '../../mount/fresh-mounts.ts';
import { readGraph } from '../../mount/volume-graph.ts';
import type { StepEdges } from '../verb.ts';
import { volumeToRearrange } from '../volume-of-step.ts';
import { type Blame, type BlameEdges, blameBricks, mostMarks } from './blame-bricks.ts';
import type { CrashWatch } from './crash-watch.ts';
import type { Change, ChangePage } from './list-changes.ts';
import type { MarkStep, MarkWork } from './markings.ts';

type CrashEdges = StepEdges & { crashes: CrashWatch };

/** Before each attempt for an entry. A rename can hide it for a moment, and a pending heal of the crashed brick takes seconds. */
const pausesMs = [0, 1_000, 5_000, 15_000];
const isDeleted = /^(No such file or directory|Stale file handle)$/;

/** Throws MortarError if an entry remains without its marks; all others have them by then. */
export async function markChanges(step: MarkStep, work: MarkWork, edges: CrashEdges): Promise<void> {
  const { path: brick, volumeId, since } = step;
  let after: ChangePage['next'] = null;
  let unmarked = 0;
  let example = '';
  do {
    const input = { brick, volumeId, since, after, most: mostMarks };
    const page: ChangePage = await edges.runTask('list-changes', input, { timeoutMs: 30 * minuteMs });
    const failed = await markPage(step, page.changes, work, edges);
    for (const [gfid, error] of failed) example = `the gfid ${gfid}: ${error}`;
    unmarked += failed.size;
    work.count(page.changes.length - failed.size);
    after = page.next;
  } while (after !== null);
  if (unmarked > 0)
    throw new MortarError(
      'command-failed',
      `cannot mark ${counted(unmarked, 'entry', 'entries')}, such as ${example}`,
    );
}

/** Its result is ignored: GlusterFS reports a failure while any brick of the volume is down, and heals the others. */
export function requestHeal({ volume }: MarkStep, { gluster }: StepEdges): Promise<unknown> {
  return gluster.change(['volume', 'heal', volume]);
}

async function markPage(
  step: MarkStep,
  changes: readonly Change[],
  work: MarkWork,
  edges: CrashEdges,
): Promise<Map<string, string>> {
  let failed = new Map<string, string>();
  let left = changes;
  for (const pauseMs of pausesMs) {
    if (left.length === 0) break;
    await work.pause(pauseMs);
    await work.awaitOrder();
    const { blame, graph } = await checkSet(step, edges);
    const { ahead, missing } = await askCrashed(blame, left, { ...edges, graph });
    // GlusterFS 11 cannot create a symbolic link that has a mark (gluster/glusterfs#4064). That of its directory is enough.
    const free = left.filter(
      ({ gfid, kind }) => !ahead.has(gfid) && !(kind === 'other' && missing.has(gfid)),
    );
    const gfidsOf = (...kinds: Change['kind'][]) =>
      free.flatMap(({ gfid, kind }) => (kinds.includes(kind) ? gfid : []));
    const marks = {
      content: gfidsOf('file'),
      metadata: gfidsOf('file', 'other'),
      names: gfidsOf('directory'),
    };
    const errors = [...ahead, ...(await blameBricks(blame, marks, { ...edges, graph }))];
    failed = new Map(errors.filter(([, error]) => pauseMs === 0 || !isDeleted.test(error)));
    left = left.filter(({ gfid }) => failed.has(gfid));
    await requestHeal(step, edges);
  }
  return failed;
}

/** Throws MortarError unless the brick of the step is a data brick without a crash, and the crashed ones are its partners. */
export async function checkSet(step: MarkStep, edges: CrashEdges) {
  const found = await volumeToRearrange(step, edges);
  if (!found.ok) throw new MortarError('order-refused', found.sentence);
  const { volume } = found;
  const { uuid } = await readStore(edges, edges.storeDirectory);
  const graph = await readGraph(step.volume, edges, volume);
  const own =
    graph.bricks[volume.bricks.findIndex((each) => each.hostUuid === uuid && each.path === step.path)];
  if (own === undefined || own.isArbiter)
    throw new MortarError('order-refused', `${step.path} is no data brick of ${step.volume}`);
  const noted = edges.crashes.of(step);
  if (noted === undefined || noted.crash !== undefined || noted.hasFailed)
    throw new MortarError('order-refused', `${step.path} may have crashed itself`);
  const specs = step.crashed.map(({ host, path }) => `${host}:${path}`);
  const blamed = partnersOf(graph, own).filter(({ spec }) => specs.includes(spec));
  if (blamed.length !== specs.length)
    throw new MortarError('order-refused', `${step.path} is not in one subvolume with ${specs.join(', ')}`);
  return { graph, blame: { blamed, isDispersed: volume.disperseCount > 0 } };
}

/**
 * `ahead` are the entries for which a crashed replica blames a survivor, or may do so. It may have their only copy, and a mark against it
 * would be a split-brain. A dispersed set needs no such care, because it refuses to change a file without enough good fragments.
 */
async function askCrashed(
  { blamed, isDispersed }: Blame,
  changes: readonly Change[],
  edges: BlameEdges & WithReader,
): Promise<{ ahead: Map<string, string>; missing: Set<string> }> {
  const gfids = changes.map(({ gfid }) => gfid);
  const ahead = new Map<string, string>();
  const missing = new Set<string>();
  for (const brick of isDispersed ? [] : blamed) {
    const survivors = partnersOf(edges.graph, brick).flatMap((other) =>
      blamed.includes(other) ? [] : other.client,
    );
    const blames = await withMounts(edges, async ({ rootOf }) =>
      edges.runTask(
        'read-blames',
        { root: await rootOf(brick.client), gfids, survivors },
        { timeoutMs: 4 * minuteMs },
      ),
    );
    if (blames === null) throw new MortarError('command-failed', `${brick.spec} does not respond`);
    for (const gfid of blames.missing) missing.add(gfid);
    for (const gfid of blames.blaming) ahead.set(gfid, `${brick.spec} has a pending heal of it`);
    for (const { gfid, error } of blames.unreadable)
      ahead.set(gfid, `${brick.spec} cannot read it: ${error}`);
  }
  return { ahead, missing };
}
