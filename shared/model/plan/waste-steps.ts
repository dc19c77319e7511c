// The steps that count and free the waste of a brick (report/waste.ts). A repair takes `check-waste` on all bricks of the volume and
// `check-open-files` on the other hosts that mount it, because only each host knows what is open there, and then `free-waste`.
import { Type } from 'typebox';
import { formatBytes } from '../../lib/bytes.ts';
import { counted } from '../../lib/counted.ts';
import { ServerName, VolumeName } from '../names.ts';
import { OpenInodes, SparedGfids, Trash, WasteAmount, WasteId } from '../report/waste.ts';
import { defineStep, type StepIn } from './define-step.ts';
import { onBrick } from './step-fields.ts';

export const wasteSteps = [
  /** A chore. It starts a count, unless one is running. */
  defineStep('count-waste', {
    fields: {
      ...onBrick,
      /** By the coordinator's clock, ms since 1970. */
      askedAt: Type.Integer({ minimum: 0 }),
      /** How many removed files the walk had confirmed then. */
      removed: Type.Integer({ minimum: 0 }),
    },
    describe: ({ server, path }) => `count the space that no file holds on ${server}:${path}`,
    traits: ['isHarmless', 'isChore'],
    changes: ['bricks'],
  }),
  defineStep('check-waste', {
    fields: { ...onBrick, repair: WasteId },
    describe: ({ server, path }) => `find the files without a name that are in use on ${server}:${path}`,
    traits: ['isHarmless'],
    changes: ['bricks'],
  }),
  defineStep('check-open-files', {
    fields: { server: ServerName, volume: VolumeName, repair: WasteId },
    describe: ({ server, volume }) => `find the files of ${volume} that are open on ${server}`,
    traits: ['isHarmless'],
    changes: ['mounts'],
  }),
  defineStep('free-waste', {
    fields: {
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
    },
    describe({ server, path, inodes, bytes, hasDirectories }) {
      const what = [
        inodes > 0 && `up to ${counted(inodes, 'entry', 'entries')} without a name (${formatBytes(bytes)})`,
        hasDirectories && 'the empty directories of .glusterfs',
      ];
      return `delete ${what.filter(Boolean).join(' and ')} from ${server}:${path}`;
    },
  }),
  /** Deletes what was in the trash at `before`, unless that is more than `inodes` files. */
  defineStep('empty-trash', {
    fields: { ...onBrick, ...Trash.properties },
    describe: ({ server, path, inodes }) =>
      `delete up to ${counted(inodes, 'file')} from the trash of ${server}:${path}`,
    traits: ['givesWay'],
  }),
];
export type WasteStep = StepIn<typeof wasteSteps>;
export type BrickWasteStep = Extract<WasteStep, { path: string }>;
