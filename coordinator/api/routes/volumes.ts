// Volumes with their type, space, policy and current decision.

import type { FastifyReply, FastifyRequest } from 'fastify';
import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { VolumeName } from '../../../shared/model/names.ts';
import { defaultPolicy, type Policy } from '../../../shared/model/policy/policy.ts';
import { changedPolicy, PolicyChange } from '../../../shared/model/policy/policy-change.ts';
import { policyProblems } from '../../../shared/model/policy/policy-problems.ts';
import { changedSettings } from '../../../shared/model/policy/policy-settings.ts';
import { OneOf, Strict } from '../../../shared/model/schema.ts';
import { decisionKinds, volumeKinds } from '../../../shared/model/volume/volume-words.ts';
import type { ClusterVolume } from '../../core/cluster/cluster.ts';
import { noSuchVolume } from '../../core/cluster/unknown-names.ts';
import type { Coordination } from '../../loop/coordination.ts';
import type { Current } from '../../loop/current.ts';
import { ExpiryQuery, requireExpiryConfirmed } from '../confirm-expiry.ts';
import { refuseUnknownPlaces } from '../known-names.ts';
import { type Api, askerOf, routesOf } from '../typed-instance.ts';
import { requireVersion, versionHeaders, withVersion } from '../versions.ts';
import { outOfSpaceAt } from '../views/forecast-view.ts';
import { isLike, keyOfParts, nameKey, Page, pageQuery, paginate, passes, searchText } from '../views/page.ts';
import { risksOfPolicy } from '../views/policy-preview-view.ts';
import { PolicyWarning, viewChangeWarning } from '../views/policy-warning.ts';
import { isFull } from '../views/volume-standing.ts';
import {
  decisionOn,
  PolicyView,
  summarizeVolume,
  VolumeSummary,
  VolumeView,
  viewPolicy,
  viewVolume,
} from '../views/volume-view.ts';

const orders = ['name', 'fullest', 'full-in', 'out-of-space'] as const;

const params = Strict({ name: VolumeName });

const ChangedPolicy = Type.Object({ ...PolicyView.properties, ...PolicyWarning });

export function addVolumeRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'volumes');

  function present(name: VolumeName): PolicyView {
    const current = coordination.current();
    return viewPolicy(current, knownName(current, name));
  }

  function setPolicy(
    request: FastifyRequest<{ Params: { name: VolumeName }; Querystring: ExpiryQuery }>,
    reply: FastifyReply,
    own: Policy | null,
  ): PolicyView {
    const policy = own ?? coordination.current().state.intent.defaults;
    const before = present(request.params.name);
    requireVersion(request, before);
    refuseUnknownPlaces(request, coordination.current(), { before: before.policy, after: policy });
    const problems = policyProblems(policy);
    if (problems.length > 0) throw new MortarError('bad-input', problems.join('; '));
    requireExpiryConfirmed(request.query, risksOfPolicy(coordination.current(), before.volume, policy));
    coordination.setPolicy(before.volume, own, askerOf(request));
    request.changes = changedSettings(before.policy, policy);
    const after = withVersion(reply, { volume: before.volume, policy, isDefault: own === null });
    return { ...after, ...viewChangeWarning(before.policy, policy, before.volume, coordination.current()) };
  }

  return [
    routes.get('/v1/volumes', {
      operationId: 'listVolumes',
      role: 'viewer',
      summary: 'List volumes by name',
      querystring: Strict({
        ...pageQuery,
        kind: Type.Optional(OneOf(volumeKinds, { description: 'Kind of the volumes.' })),
        decision: Type.Optional(OneOf(decisionKinds, { description: 'Current decision.' })),
        search: Type.Optional(searchText),
        order: Type.Optional(
          OneOf(orders, {
            description:
              '`fullest`: by the free space of the fullest subvolume in percent, least first; `full-in`: by the forecast time until the volume is full, then as `fullest`; `out-of-space`: the same',
          }),
        ),
      }),
      response: { 200: Page(VolumeSummary) },
      isShared: true,
      handler({ query }) {
        const current = coordination.current();
        const wanted = current.cluster.volumes.filter(
          ({ volume }) =>
            passes(volume.kind, query.kind) &&
            isLike(volume.name, query.search) &&
            (query.decision === undefined || decisionOn(current, volume.name)?.kind === query.decision),
        );
        const keyOf = (volume: ClusterVolume) => sortKey(current, volume, query.order ?? 'name');
        const { items, next } = paginate(wanted, keyOf, query);
        return { items: items.map((volume) => summarizeVolume(current, volume)), next };
      },
    }),

    routes.get('/v1/volumes/:name', {
      operationId: 'getVolume',
      role: 'viewer',
      summary:
        'Get one volume: its subvolumes (fullest first), its policy, and the decision with all slots considered',
      params,
      response: { 200: VolumeView },
      isShared: true,
      handler(request) {
        const current = coordination.current();
        return viewVolume(current, findVolume(current, request.params.name));
      },
    }),

    routes.get('/v1/volumes/:name/policy', {
      operationId: 'getPolicy',
      role: 'viewer',
      summary: 'Get the policy of a volume',
      params,
      response: { 200: PolicyView },
      handler: (request, reply) => withVersion(reply, present(request.params.name)),
    }),

    routes.patch('/v1/volumes/:name/policy', {
      operationId: 'changePolicy',
      role: 'operator',
      summary:
        'Change only the given settings of the policy; null means "none". The change is saved when this returns',
      params,
      querystring: ExpiryQuery,
      headers: versionHeaders,
      body: PolicyChange,
      response: { 200: ChangedPolicy },
      handler(request, reply) {
        const { policy } = present(request.params.name);
        return setPolicy(request, reply, changedPolicy(policy, request.body));
      },
    }),

    routes.put('/v1/volumes/:name/policy', {
      operationId: 'setPolicy',
      role: 'operator',
      summary:
        'Replace the whole policy. Missing settings get their defaults. The change is saved when this returns. To change single settings, use PATCH',
      params,
      querystring: ExpiryQuery,
      headers: versionHeaders,
      body: PolicyChange,
      response: { 200: ChangedPolicy },
      handler: (request, reply) => setPolicy(request, reply, changedPolicy(defaultPolicy, request.body)),
    }),

    routes.delete('/v1/volumes/:name/policy', {
      operationId: 'resetPolicy',
      role: 'operator',
      summary: 'Return a volume to the default policy, which it then follows',
      params,
      querystring: ExpiryQuery,
      headers: versionHeaders,
      body: Strict({}),
      response: { 200: ChangedPolicy },
      handler: (request, reply) => setPolicy(request, reply, null),
    }),
  ];
}

function sortKey(current: Current, volume: ClusterVolume, order: (typeof orders)[number]): string {
  if (order === 'name') return byName(volume);
  if (order === 'fullest') return fullestFirst(volume);
  const at = isFull(current, volume) ? 0 : (outOfSpaceAt(current, volume)?.likely ?? 8.64e15);
  return keyOfParts(String(at).padStart(16, '0'), fullestFirst(volume));
}

function byName({ volume: { name, id } }: ClusterVolume): string {
  return nameKey(name, id);
}

/** Volumes with unknown usage come first. */
function fullestFirst(volume: ClusterVolume): string {
  const percent = volume.fullest?.freePercent ?? null;
  return keyOfParts(percent === null ? '' : percent.toFixed(6).padStart(10, '0'), byName(volume));
}

/** Returns the volume called `name`. Throws MortarError('not-found') if no server reports it. */
export function findVolume({ cluster }: Current, name: VolumeName): ClusterVolume {
  const found = cluster.volumes.find(({ volume }) => volume.name === name);
  if (found === undefined) throw new MortarError('not-found', noSuchVolume(cluster, name));
  return found;
}

/** A volume with a policy is accepted even if no server reports it, so its policy can still be read and changed. */
function knownName(current: Current, name: VolumeName): VolumeName {
  return current.state.policies.has(name) ? name : findVolume(current, name).volume.name;
}
