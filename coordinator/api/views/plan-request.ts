// Request bodies for new plans, PURE. All goals share one flat object, so errors can name a misspelt or missing field. The functions here
// check which fields a goal needs.

import { type Static, Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { PlacedProblem } from '../../../shared/lib/json-pointer.ts';
import {
  DeclaredVolume,
  optionProblems,
  volumeProblems,
} from '../../../shared/model/declared/declared-volumes.ts';
import { AbsolutePath, ServerName, VolumeId, type VolumeName } from '../../../shared/model/names.ts';
import { BrickName } from '../../../shared/model/plan/brick-name.ts';
import type { PlanRequest } from '../../../shared/model/plan/goal.ts';
import { ReplicaTarget } from '../../../shared/model/report/replication.ts';
import { OneOf, Strict } from '../../../shared/model/schema.ts';
import { AllowedClient, mostAllowedClients } from '../../../shared/model/volume/allowed-clients.ts';
import { throttles } from '../../../shared/model/volume/throttles.ts';
import { longestOptionValue } from '../../../shared/model/volume/volume-options.ts';
import { whyNoSnapshotName } from '../../../shared/model/volume/volume-snapshot.ts';

const propose = Type.Optional(Type.Boolean({ description: 'Create the plan, pending approval' }));
const confirm = Type.Optional(
  Type.String({ maxLength: 1_000, description: 'The name of the volume again; required with `propose`' }),
);
const Options = Type.Record(Type.String(), Type.String({ maxLength: longestOptionValue }), {
  maxProperties: 100,
  description: 'Options of `gluster volume set`, with their values',
});

const Clients = (description: string) =>
  Type.Optional(Type.Array(AllowedClient, { maxItems: mostAllowedClients, description }));

export const PlanRequestBody = Strict({
  goal: OneOf(
    [
      'grow',
      'replace-brick',
      'shrink',
      'rebalance',
      'geo-replicate',
      'create-snapshot',
      'delete-snapshot',
      'change-options',
      'reset-options',
      'change-access',
      'start-volume',
      'stop-volume',
      'delete-volume',
    ] as const,
    {
      description:
        '`replace-brick` requires `brick` and accepts `onto`, the place for the new brick; `shrink` accepts `subvolume` and `moveBusy`; `rebalance` accepts `layoutOnly` or `throttle`; `geo-replicate` requires `target` and accepts `from`; `create-snapshot` accepts `snapshot`, and `delete-snapshot` requires it; `change-options` requires `options`; `reset-options` requires `resetOptions`; `change-access` requires one of `allow`, `addedClients` and `removedClients`; `delete-volume` requires `confirm` and the role admin',
    },
  ),
  brick: Type.Optional(BrickName),
  onto: Type.Optional(Strict({ server: ServerName, slot: Type.Optional(AbsolutePath) })),
  subvolume: Type.Optional(Type.Integer({ minimum: 0, description: 'Index of a subvolume, from 0' })),
  moveBusy: Type.Optional(
    Type.Boolean({ description: 'Also move files that are being written, which can repeat or lose writes' }),
  ),
  layoutOnly: Type.Optional(
    Type.Boolean({ description: 'Fix the layout of directories without moving files' }),
  ),
  throttle: Type.Optional(
    OneOf(throttles, { description: 'Speed of the rebalance; default: longWork.throttle of the policy' }),
  ),
  target: Type.Optional(Strict(ReplicaTarget.properties)),
  from: Type.Optional(ServerName),
  snapshot: Type.Optional(Type.String({ maxLength: 255, description: 'Name of the snapshot' })),
  options: Type.Optional(Options),
  resetOptions: Type.Optional(
    Type.Array(Type.String({ maxLength: 128 }), {
      minItems: 1,
      maxItems: 100,
      description: 'Options that get their default again',
    }),
  ),
  allow: Clients(
    'All clients of the volume besides its servers and the hosts of its declared mounts; `*` opens it to all hosts',
  ),
  addedClients: Clients('Clients to allow in addition'),
  removedClients: Clients('Clients to remove'),
  confirm,
  propose,
});
export type PlanRequestBody = Static<typeof PlanRequestBody>;

/** Returns the request for a volume. Throws MortarError('bad-input') for a missing field or one of another goal. */
export function planRequestIn(
  volume: VolumeName,
  { goal, propose: _, ...fields }: PlanRequestBody,
): PlanRequest {
  const { brick, onto, subvolume, layoutOnly, throttle, target, from, snapshot, options = {} } = fields;
  switch (goal) {
    case 'delete-volume':
      refuse(goal, { ...fields, confirm: undefined });
      return { kind: goal, volume };
    case 'change-options':
      refuse(goal, { ...fields, options: undefined });
      if (Object.keys(options).length === 0)
        throw new MortarError('bad-input', 'the goal change-options requires options');
      refuseProblems(optionProblems({ name: volume, options }, ''));
      return { kind: goal, volume, options };
    case 'reset-options': {
      const { resetOptions, ...others } = fields;
      refuse(goal, others);
      if (resetOptions === undefined)
        throw new MortarError('bad-input', 'the goal reset-options requires resetOptions');
      return { kind: goal, volume, options: resetOptions };
    }
    case 'change-access': {
      const { allow, addedClients, removedClients, ...others } = fields;
      refuse(goal, others);
      const [clients, ...more] = [allow, addedClients, removedClients].filter((each) => each !== undefined);
      if (clients === undefined || more.length > 0)
        throw new MortarError(
          'bad-input',
          'the goal change-access requires one of allow, addedClients, removedClients',
        );
      return { kind: goal, volume, change: allow ? 'only' : addedClients ? 'add' : 'remove', clients };
    }
    case 'start-volume':
    case 'stop-volume':
    case 'grow':
      refuse(goal, fields);
      return { kind: goal, volume };
    case 'shrink':
      refuse(goal, { ...fields, subvolume: undefined, moveBusy: undefined });
      return {
        kind: goal,
        volume,
        subvolume: subvolume ?? null,
        ...(fields.moveBusy && { takesBusy: true }),
      };
    case 'rebalance':
      refuse(goal, { ...fields, layoutOnly: undefined, throttle: undefined });
      if (layoutOnly === true && throttle !== undefined)
        throw new MortarError('bad-input', 'throttle cannot be used with layoutOnly, which moves no files');
      return { kind: goal, volume, isLayoutOnly: layoutOnly === true, throttle: throttle ?? null };
    case 'geo-replicate':
      refuse(goal, { ...fields, target: undefined, from: undefined });
      if (target === undefined) throw new MortarError('bad-input', 'the goal geo-replicate requires target');
      return { kind: goal, volume, target, from: from ?? null };
    case 'create-snapshot': {
      refuse(goal, { ...fields, snapshot: undefined });
      const why = snapshot === undefined ? null : whyNoSnapshotName(snapshot);
      if (why !== null) throw new MortarError('bad-input', `invalid snapshot name "${snapshot}": ${why}`);
      return { kind: goal, volume, snapshot: snapshot ?? null };
    }
    case 'delete-snapshot':
      refuse(goal, { ...fields, snapshot: undefined });
      if (snapshot === undefined)
        throw new MortarError('bad-input', 'the goal delete-snapshot requires snapshot');
      return { kind: goal, volume, snapshot };
    case 'replace-brick':
      refuse(goal, { ...fields, brick: undefined, onto: undefined });
      if (brick === undefined) throw new MortarError('bad-input', 'the goal replace-brick requires brick');
      return {
        kind: goal,
        volume,
        brick,
        onto: onto === undefined ? null : { server: onto.server, slot: onto.slot ?? null },
      };
  }
}

const declared = DeclaredVolume.properties;

export const CreationBody = Strict({
  name: declared.name,
  type: declared.type,
  size: declared.size,
  subvolumes: declared.subvolumes,
  tags: Type.Optional(declared.tags),
  allow: declared.allow,
  options: Type.Optional(Options),
  propose,
});

/** Returns the request for a new volume. Throws MortarError('bad-input') if it could not be declared. */
export function creationIn({ propose: _, ...fields }: Static<typeof CreationBody>): PlanRequest {
  const requested = { tags: [], options: {}, ...(fields.size === undefined && { subvolumes: 1 }), ...fields };
  // The preview checks the clients, because it knows the declared names.
  refuseProblems(volumeProblems([{ ...requested, ...(requested.allow && { allow: [] }) }], new Set()));
  return { kind: 'create-volume', volume: requested.name, requested };
}

export const PurgeBody = Strict({
  goal: OneOf(['purge-volume'] as const),
  id: Type.Optional(VolumeId),
  confirm,
  propose,
});

export const ServerPlanRequestBody = Strict({
  goal: OneOf(['retire', 'prepare-disk', 'enlarge-disk', 'remove-disk'] as const, {
    description:
      '`prepare-disk` formats a declared disk now, or mounts it again; it requires `mount`. `enlarge-disk` and `remove-disk` change a disk that Mortar has created; they require `mount`, and `enlarge-disk` also `sizeBytes`',
  }),
  mount: Type.Optional(AbsolutePath),
  sizeBytes: Type.Optional(Type.Integer({ minimum: 1, description: 'New size of the disk' })),
  propose,
});
export type ServerPlanRequestBody = Static<typeof ServerPlanRequestBody>;

/** Returns the request for a server. Throws MortarError('bad-input') as planRequestIn does. */
export function serverPlanRequestIn(
  server: ServerName,
  { goal, mount, sizeBytes }: ServerPlanRequestBody,
): PlanRequest {
  if (goal !== 'enlarge-disk') refuse(goal, { sizeBytes });
  switch (goal) {
    case 'retire':
      refuse(goal, { mount });
      return { kind: goal, server };
    case 'prepare-disk':
      if (mount === undefined) throw new MortarError('bad-input', 'the goal prepare-disk requires mount');
      return { kind: goal, server, mountPoint: mount };
    case 'enlarge-disk':
      if (mount === undefined || sizeBytes === undefined)
        throw new MortarError('bad-input', 'the goal enlarge-disk requires mount and sizeBytes');
      return { kind: 'change-disk', server, mountPoint: mount, sizeBytes };
    case 'remove-disk':
      if (mount === undefined) throw new MortarError('bad-input', 'the goal remove-disk requires mount');
      return { kind: 'change-disk', server, mountPoint: mount, sizeBytes: null };
  }
}

function refuse(goal: string, fields: Record<string, unknown>): void {
  const [field] = Object.entries(fields).flatMap(([name, value]) => (value === undefined ? [] : [name]));
  if (field !== undefined) throw new MortarError('bad-input', `the goal ${goal} does not accept ${field}`);
}

function refuseProblems(problems: readonly PlacedProblem[]): void {
  if (problems.length > 0)
    throw new MortarError('bad-input', problems.map(({ sentence }) => sentence).join('; '));
}
