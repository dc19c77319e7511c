// The steps that count and free the waste of a brick (report/waste.ts). A repair takes `check-waste` on all bricks of the volume and
// `check-open-files` on the other hosts that mount it, because only each host knows what is open there, and then `free-waste`.
import { type Static, Type } from 'typebox';
import { formatBytes } from '../../lib/bytes.ts';
import { counted } from '../../lib/counted.ts';
import { AbsolutePath, ServerName, VolumeId, VolumeName } from '../names.ts';
import { OpenInodes, SparedGfids, WasteAmount, WasteId } from '../report/waste.ts';

const onBrick = { server: ServerName, volume: VolumeName, volumeId: VolumeId, path: AbsolutePath };

export const wasteSteps = [
  /** A chore. It starts a count, unless one is running. */
  Type.Object({
    kind: Type.Literal('count-waste'),
    ...onBrick,
    /** By the coordinator's clock, ms since 1970. */
    askedAt: Type.Integer({ minimum: 0 }),
    /** How many removed files the walk had confirmed then. */
    removed: Type.Integer({ minimum: 0 }),
  }),
  Type.Object({ kind: Type.Literal('check-waste'), ...onBrick, repair: WasteId }),
  Type.Object({
    kind: Type.Literal('check-open-files'),
    server: ServerName,
    volume: VolumeName,
    repair: WasteId,
  }),
  Type.Object({
    kind: Type.Literal('free-waste'),
    ...onBrick,
    repair: WasteId,
    /** The list of a count, and its size. */
    list: WasteId,
    ...WasteAmount.properties,
    /** Whether the empty directories of `.glusterfs` are removed, too. */
    hasDirectories: Type.Boolean(),
    /** What the checks of all bricks have found. Set when it is ordered. */
    spared: Type.Optional(SparedGfids),
    /** The hosts that take `check-open-files`. */
    hosts: Type.Optional(Type.Array(ServerName, { maxItems: 1_000 })),
    /** What they have found. Set when it is ordered. */
    open: Type.Optional(OpenInodes),
  }),
] as const;
export type WasteStep = Static<(typeof wasteSteps)[number]>;
export type BrickWasteStep = Extract<WasteStep, { path: string }>;

export function describeWasteStep(step: WasteStep): string {
  if (step.kind === 'check-open-files')
    return `find the files of ${step.volume} that are open on ${step.server}`;
  const brick = `${step.server}:${step.path}`;
  if (step.kind === 'count-waste') return `count the space that no file holds on ${brick}`;
  if (step.kind === 'check-waste') return `find the files without a name that are in use on ${brick}`;
  const what = [
    step.inodes > 0 &&
      `up to ${counted(step.inodes, 'entry', 'entries')} without a name (${formatBytes(step.bytes)})`,
    step.hasDirectories && 'the empty directories of .glusterfs',
  ];
  return `delete ${what.filter(Boolean).join(' and ')} from ${brick}`;
}
