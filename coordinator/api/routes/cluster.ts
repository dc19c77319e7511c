// Settings of the whole cluster: the default policy of volumes, and the freeze.
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { ClusterIntent, ClusterRequest } from '../../../shared/model/policy/cluster-intent.ts';
import { defaultPolicy } from '../../../shared/model/policy/policy.ts';
import { changedPolicy, PolicyChange } from '../../../shared/model/policy/policy-change.ts';
import { policyProblems } from '../../../shared/model/policy/policy-problems.ts';
import { changedSettings } from '../../../shared/model/policy/policy-settings.ts';
import { Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { AccessQuery, requireAccessConfirmed } from '../confirm-access.ts';
import { ExpiryQuery, requireExpiryConfirmed } from '../confirm-expiry.ts';
import { refuseUnknownPlaces } from '../known-names.ts';
import { type Api, askerOf, routesOf } from '../typed-instance.ts';
import { requireVersion, versionHeaders, withVersion } from '../versions.ts';
import { risksOfPolicy } from '../views/policy-preview-view.ts';
import { PolicyWarning, viewChangeWarning } from '../views/policy-warning.ts';

/** Accepts a response unchanged. `changedAt`, `isRestored`, `maintenance`, `retired` and `warning` are ignored. */
const ClusterBody = Strict({
  defaults: PolicyChange,
  /** Required, because a missing value would lift a freeze by accident. */
  isFrozen: ClusterRequest.properties.isFrozen,
  freezeReason: Type.Optional(ClusterRequest.properties.freezeReason),
  changedAt: Type.Optional(ClusterIntent.properties.changedAt),
  isRestored: ClusterIntent.properties.isRestored,
  maintenance: Type.Optional(ClusterIntent.properties.maintenance),
  retired: ClusterIntent.properties.retired,
  ...PolicyWarning,
});

const ClusterChange = Strict({
  defaults: Type.Optional(PolicyChange),
  isFrozen: Type.Optional(ClusterRequest.properties.isFrozen),
  freezeReason: Type.Optional(ClusterRequest.properties.freezeReason),
});

const querystring = Strict({ ...ExpiryQuery.properties, ...AccessQuery.properties });

const ChangedCluster = Type.Object({ ...ClusterIntent.properties, ...PolicyWarning });

export function addClusterRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'cluster');
  const present = () => coordination.current().state.intent;

  function set(
    request: FastifyRequest<{ Querystring: ExpiryQuery & AccessQuery }>,
    reply: FastifyReply,
    wanted: ClusterRequest,
  ): ClusterIntent {
    requireVersion(request, present());
    refuseUnknownPlaces(request, coordination.current(), {
      before: present().defaults,
      after: wanted.defaults,
    });
    const problems = policyProblems(wanted.defaults);
    if (problems.length > 0) throw new MortarError('bad-input', `defaults: ${problems.join('; ')}`);
    requireExpiryConfirmed(request.query, risksOfPolicy(coordination.current(), null, wanted.defaults));
    if (!wanted.isFrozen) requireAccessConfirmed(request.query, coordination.current().state);
    const { defaults, isFrozen, freezeReason } = present();
    const after = coordination.setCluster(wanted, askerOf(request));
    request.changes = changedSettings({ defaults, isFrozen, freezeReason }, wanted);
    return {
      ...withVersion(reply, after),
      ...viewChangeWarning(defaults, after.defaults, null, coordination.current()),
    };
  }

  return [
    routes.get('/v1/cluster', {
      operationId: 'getCluster',
      role: 'viewer',
      summary: 'Get the default policy, and whether the cluster is frozen',
      response: { 200: ClusterIntent },
      handler: (_, reply) => withVersion(reply, present()),
    }),

    routes.patch('/v1/cluster', {
      operationId: 'changeCluster',
      role: 'operator',
      summary:
        'Change only the given settings, for example the freeze. When this returns, a freeze applies to all orders that are not sent yet',
      querystring,
      headers: versionHeaders,
      body: ClusterChange,
      response: { 200: ChangedCluster },
      handler(request, reply) {
        const { defaults = {}, isFrozen, freezeReason } = request.body;
        const before = present();
        const wanted = {
          defaults: changedPolicy(before.defaults, defaults),
          isFrozen: isFrozen ?? before.isFrozen,
          freezeReason: freezeReason === undefined ? before.freezeReason : freezeReason,
        };
        if (typeof freezeReason === 'string' && !wanted.isFrozen)
          throw new MortarError(
            'bad-input',
            'freezeReason requires a frozen cluster: also set isFrozen to true',
          );
        return set(request, reply, wanted);
      },
    }),

    routes.put('/v1/cluster', {
      operationId: 'setCluster',
      role: 'operator',
      summary:
        'Replace all settings. Missing policy settings get their defaults. To change single settings, use PATCH',
      querystring,
      headers: versionHeaders,
      body: ClusterBody,
      response: { 200: ChangedCluster },
      handler(request, reply) {
        const { defaults, isFrozen, freezeReason = null } = request.body;
        return set(request, reply, {
          defaults: changedPolicy(defaultPolicy, defaults),
          isFrozen,
          freezeReason,
        });
      },
    }),
  ];
}
