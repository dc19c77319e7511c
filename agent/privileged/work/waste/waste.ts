// Counts and frees the waste of a brick of this server.

import { AssertionError } from '../../../../shared/lib/assert.ts';
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import { describeError, errorCodeOf, MortarError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { BrickWasteStep, WasteStep } from '../../../../shared/model/plan/waste-steps.ts';
import { mostOpenInodes, mostSpared, sumWaste } from '../../../../shared/model/report/waste.ts';
import { expectBrick } from '../../brick/read-brick-attributes.ts';
import { readStore } from '../../gluster/read-store.ts';
import { readGraph } from '../../mount/volume-graph.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';
import { volumeToRearrange } from '../volume-of-step.ts';
import { deleteLimits, deleteTrash, deleteWaste, type WasteWork } from './judge-waste.ts';
import type { WasteKeeper } from './waste-keeper.ts';
import { filesWithInodes, noWaste, type WasteBrick } from './waste-list.ts';

type Own = { waste: WasteKeeper };

/** So many entries are judged, and then deleted. */
const batchLength = 5_000;
/** No batch begins later, so that it ends before the order. */
const lastBatchMs = 6 * minuteMs;

/** The names of a slower brick cannot be searched within an order. */
const quickCountMs = minuteMs;
const checkLimits = { timeoutMs: 5 * minuteMs };

const isDone = () => Promise.resolve(false);

export const wasteVerbs: { [K in WasteStep['kind']]: Verb<K, Own> } = {
  'count-waste': {
    isDone,
    async apply(step, edges) {
      await edges.waste.count(await workFor(step, edges), step.askedAt);
      return { kind: 'begun', message: `began to count the space that no file holds on ${step.path}` };
    },
  },

  'check-waste': {
    isDone,
    async apply(step, edges) {
      const place = placeOf(step, edges);
      edges.waste.stop(place);
      await workFor(step, edges);
      const { list, count } = edges.waste.lastOf(place);
      const remains = list === undefined ? [] : [...list.entries, ...list.open];
      const mayBeOpen = remains.some(({ files }) => files.length > 0);
      const unseen = mayBeOpen ? await whyFilesUnseen(step.server, edges) : null;
      if (unseen !== null) return refused(unseen);
      const isSmall = (count?.tookMs ?? 0) < quickCountMs;
      const spared = await edges.runTask('waste-spared', { ...place, remains, isSmall }, checkLimits);
      if (spared.length > mostSpared)
        return refused(
          `more than ${mostSpared} files of ${step.path} are deleted but open, or lack their gfid link`,
        );
      edges.waste.noteCheck(place, { repair: step.repair, spared });
      return { kind: 'begun', message: `${counted(spared.length, 'file')} must stay` };
    },
  },

  'check-open-files': {
    isDone,
    async apply({ server, volume, repair }, { procDirectory, runTask, waste }) {
      const unseen = await whyFilesUnseen(server, { procDirectory, runTask });
      if (unseen !== null) return refused(unseen);
      const inodes = await runTask('waste-open', { procDirectory }, checkLimits);
      if (inodes.length > mostOpenInodes)
        return refused(`more than ${mostOpenInodes} files of volumes are open on ${server}; close some`);
      waste.noteOpen(volume, { repair, inodes });
      return { kind: 'begun', message: `found ${counted(inodes.length, 'open file')}` };
    },
  },

  'free-waste': { isDone, apply: (step, edges) => freeWaste(step, edges).catch(asUnfinished) },
  'empty-trash': { isDone, apply: (step, edges) => emptyTrash(step, edges).catch(asUnfinished) },
};

async function whyFilesUnseen(
  server: string,
  { procDirectory, runTask }: Pick<StepEdges, 'procDirectory' | 'runTask'>,
): Promise<string | null> {
  const users = await runTask('waste-unseen', { procDirectory }, checkLimits);
  return users.length === 0
    ? null
    : `${users.join(', ')} on ${server} can have deleted files open through libgfapi, which Mortar cannot see; stop it for the repair`;
}

/** A part may be deleted by then. The next attempt continues with the rest. */
function asUnfinished(error: unknown): Applied {
  if (error instanceof AssertionError || errorCodeOf(error) === 'order-refused') throw error;
  return { kind: 'busy', message: `not finished: ${describeError(error)}` };
}

async function emptyTrash(step: StepOf<'empty-trash'>, edges: StepEdges & Own): Promise<Applied> {
  const { waste, runTask, withdrawal } = edges;
  const work = await workFor(step, edges);
  waste.stop(work.place);
  const left = await deleteTrash(step, { ...work, ...(withdrawal && { signal: withdrawal }) });
  if (left === null)
    return refused(`the trash of ${step.path} has more files than were approved; repeat the repair`);
  if (left > 0) return { kind: 'busy', message: `${counted(left, 'file')} left for the next attempt` };
  const { list } = waste.lastOf(work.place);
  if (list)
    waste.reduce(work.place, { ...list, trash: await runTask('trash-count', work.place, deleteLimits) });
  return { kind: 'begun', message: `emptied the trash of ${step.path}` };
}

async function freeWaste(step: StepOf<'free-waste'>, edges: StepEdges & Own): Promise<Applied> {
  const { waste, clock } = edges;
  const beganAt = clock.elapsed();
  const place = placeOf(step, edges);
  waste.stop(place);
  const work = await workFor(step, edges);
  const { list, count } = waste.lastOf(place);
  if (!list || count?.list !== step.list || list.entries.length > step.inodes || step.spared === undefined)
    return refused(`${step.path} was counted again since the plan was created; repeat the repair`);
  const spared = [...step.spared, ...filesWithInodes(list.entries, new Set(step.open))];
  let freed = noWaste;
  for (let at = 0; at < list.entries.length; at += batchLength) {
    if (clock.elapsed() - beganAt > lastBatchMs)
      return { kind: 'busy', message: `${list.entries.length - at} entries are left for the next attempt` };
    freed = sumWaste([freed, await deleteWaste(list.entries.slice(at, at + batchLength), spared, work)]);
    waste.reduce(place, { ...list, entries: list.entries.slice(at + batchLength) });
  }
  const directories = step.hasDirectories ? await edges.runTask('waste-directories', place, deleteLimits) : 0;
  waste.reduce(place, { ...list, entries: [], ...(step.hasDirectories && { directories: noWaste }) });
  if (list.unlisted.inodes > 0) void waste.count(work, count.askedAt);
  const left = list.entries.length - freed.inodes;
  const message = [
    `deleted ${counted(freed.inodes, 'entry', 'entries')} (${formatBytes(freed.bytes)})`,
    directories > 0 && ` and ${counted(directories, 'empty directory', 'empty directories')}`,
    left > 0 && `; left ${left} that had a name, were in use or were gone`,
  ];
  return { kind: 'begun', message: message.filter(Boolean).join('') };
}

function placeOf({ path, volumeId }: BrickWasteStep, { procDirectory }: StepEdges): WasteBrick {
  return { brick: path, volumeId, procDirectory };
}

/** Throws unless the step names a brick of this server whose volume may be changed. */
async function workFor(step: BrickWasteStep, edges: StepEdges): Promise<WasteWork> {
  const { runCommand, runTask } = edges;
  const found = await volumeToRearrange(step, edges);
  if (!found.ok) throw new MortarError('order-refused', found.sentence);
  await expectBrick(step, runCommand);
  const { uuid } = await readStore(edges, edges.storeDirectory);
  const position = found.volume.bricks.findIndex(
    ({ hostUuid, path }) => hostUuid === uuid && path === step.path,
  );
  if (position < 0) throw new MortarError('order-refused', `${step.path} is no brick of ${step.volume}`);
  const graph = await readGraph(step.volume, edges, found.volume);
  return { place: placeOf(step, edges), position, graph, runCommand, runTask };
}
