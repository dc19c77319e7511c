// Findings about disks: the slots of online servers, and the filesystems of their bricks and of glusterd's own files.

import { compareText, sortedByText } from '../../../../shared/lib/compare-text.ts';
import { isWithin } from '../../../../shared/lib/mount-table.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { isSilent } from '../../../../shared/model/report/filesystem.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import type { Slot } from '../../../../shared/model/report/slot.ts';
import type { ClusterVolume } from '../../cluster/cluster.ts';
import {
  brickSpec,
  bricksOf,
  type Cluster,
  type ClusterBrick,
  onlineServers,
} from '../../cluster/cluster.ts';
import { offeredDisks } from '../../cluster/disks/disk-supply.ts';
import { lostDiskOf } from '../../cluster/disks/lost-disks.ts';
import type { State } from '../../cluster/state.ts';
import { listBricks, listed } from '../../cluster/wording.ts';
import { describeFullStores, isStoreFull } from '../../gates/glusterd-store.ts';
import { whyDisksUnknown } from '../../gates/unused-disk.ts';
import { runningPlans } from '../../plans/stored-plans.ts';
import { makeFinding } from '../make-finding.ts';

/** One finding for each filesystem, however many bricks are on it. Provided disks have their own findings until they are mounted. */
export function diskFindings(state: State, cluster: Cluster): Finding[] {
  const provided = offeredDisks(state);
  const isAwaited = (server: ServerName, { path, problem }: RefusedSlot): boolean =>
    problem.code === 'disk-refused' &&
    provided.some((disk) => disk.server === server && disk.mountPoint === path);
  const formatted = slotsBeingFormatted(state);
  const online = onlineServers(cluster);
  return [
    ...online
      .filter((server) => server.role === 'server' && isStoreFull(server))
      .map(({ name }) => makeFinding('store-full', name, describeFullStores([name]))),
    ...findReadOnly(cluster.volumes.flatMap(readOnlyIn)),
    ...online.flatMap(({ name, state: { report } }) =>
      refusedSlots(report)
        .filter((slot) => !isAwaited(name, slot) && !slot.isVacant && !formatted.has(`${name}:${slot.path}`))
        .map((slot) => describeRefused(cluster, name, slot)),
    ),
  ];
}

/** While its disk is formatted, a slot is neither blank nor mounted. If that fails, the plan says why. */
function slotsBeingFormatted(state: State): ReadonlySet<string> {
  return new Set(
    runningPlans(state).flatMap(({ plan, steps }) =>
      plan.steps.flatMap((step, index) =>
        step.kind === 'format-disk' && steps[index]?.status === 'ordered'
          ? `${step.server}:${step.mountPoint}`
          : [],
      ),
    ),
  );
}

function readOnlyIn(volume: ClusterVolume): ClusterBrick[] {
  return bricksOf(volume).filter(
    ({ server, filesystem }) => server?.isFresh === true && filesystem?.isReadOnly === true,
  );
}

/** If a disk has both problems, the remedy for hanging writes is the more useful one. */
export function silentDiskFindings(report: Report): Finding[] {
  const hanging = findHangingWrites(report);
  const isOther = ({ subject }: Finding) => !hanging.some((each) => each.subject === subject);
  return [...hanging, ...findSilent(report).filter(isOther)];
}

function findSilent({ server, sections }: Report): Finding[] {
  const silent = (seen(sections.filesystems) ?? []).filter(isSilent);
  return silent.map(({ mountPoint, device, error }) => {
    const subject = `${server}:${mountPoint}`;
    const sentence = `the filesystem ${subject} on ${device} does not respond: ${error}`;
    return makeFinding('disk-not-answering', subject, sentence);
  });
}

function findHangingWrites({ server, sections }: Report): Finding[] {
  const hanging = (seen(sections.bricks) ?? []).filter(({ isDiskHanging }) => isDiskHanging);
  return [...Map.groupBy(hanging, ({ mountPoint, path }) => mountPoint ?? path)].map(([mount, bricks]) => {
    const subject = `${server}:${mount}`;
    const running = bricks.filter(({ isUp }) => isUp !== false);
    const sentence = `writes to the filesystem ${subject} hang`;
    const place = { SERVER: server, MOUNT: mount };
    if (running.length === 0)
      return makeFinding('disk-not-answering', subject, sentence, { ...place, as: 'stopped' });
    const volumes = listed([...new Set(running.map(({ volume }) => volume))].sort(compareText));
    const pids = [...new Set(running.map(({ pid }) => `${pid ?? 'unknown'}`))].sort(compareText);
    const details = { ...place, as: 'writes', NUMBER: pids };
    return makeFinding(
      'disk-not-answering',
      subject,
      `${sentence}, which blocks the clients of ${volumes}`,
      details,
    );
  });
}

function findReadOnly(readOnly: readonly ClusterBrick[]): Finding[] {
  const byDisk = Map.groupBy(
    readOnly,
    ({ server, filesystem }) => `${server?.name}:${filesystem?.mountPoint}`,
  );
  return sortedByText(byDisk, ([subject]) => subject).map(([subject, members]) => {
    const sentence = `the filesystem ${subject} is read-only. Affected bricks: ${listBricks(members)}`;
    const [first] = members;
    return makeFinding('disk-read-only', subject, sentence, {
      as: first?.filesystem?.type === 'xfs' ? 'xfs' : undefined,
      VOLUME: first?.seen?.volume,
      SERVER: first?.server?.name,
      BRICK: first && brickSpec(first.brick),
      MOUNT: first?.filesystem?.mountPoint,
      DEVICE: first?.filesystem?.device,
    });
  });
}

type RefusedSlot = Slot & { readonly problem: NonNullable<Slot['problem']> };

function refusedSlots({ sections }: Report): readonly RefusedSlot[] {
  return (seen(sections.slots) ?? []).filter((slot): slot is RefusedSlot => slot.problem !== null);
}

function describeRefused(cluster: Cluster, server: ServerName, slot: RefusedSlot): Finding {
  const subject = `${server}:${slot.path}`;
  const sentence = `the slot ${subject} cannot be used: ${slot.problem.sentence}`;
  if (slot.problem.code === 'read-only')
    return makeFinding('slot-refused', subject, sentence, { as: 'read-only', SERVER: server });
  const code = slot.problem.code === 'unmounted' ? 'slot-unmounted' : 'slot-refused';
  const isOnSlot = (each: ClusterBrick) =>
    each.server?.name === server && isWithin(each.brick.path, slot.path);
  for (const volume of cluster.volumes) {
    const found = bricksOf(volume).find(isOnSlot);
    if (found === undefined) continue;
    if (code === 'slot-unmounted' && found.seen === null)
      return makeFinding(code, subject, sentence, { as: 'bricks-unknown', SERVER: server });
    const details = {
      as: lostDiskOf(found)?.isDead ? 'dead-disk' : 'with-bricks',
      VOLUME: volume.volume.name,
      BRICK: brickSpec(found.brick),
      SERVER: server,
      MOUNT: slot.mountPoint,
    };
    return makeFinding(code, subject, sentence, details);
  }
  if (slot.problem.code === 'unreadable')
    return makeFinding(code, subject, sentence, { as: 'unreadable', SERVER: server });
  const isInDoubt = code === 'slot-unmounted' && whyDisksUnknown(cluster, server) !== null;
  return makeFinding(code, subject, sentence, isInDoubt ? { as: 'bricks-unknown', SERVER: server } : {});
}
