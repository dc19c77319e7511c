// Notification targets: their delivery status, tests, and changes of those that are not in coordinator.toml.
import type { FastifyRequest } from 'fastify';
import { Type } from 'typebox';
import { Value } from 'typebox/value';
import { didYouMean } from '../../../shared/lib/did-you-mean.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { isRecord } from '../../../shared/lib/merge-patch.ts';
import { Tested, targetNameForm } from '../../../shared/model/findings/notification.ts';
import { changedSettings } from '../../../shared/model/policy/policy-settings.ts';
import { Strict } from '../../../shared/model/schema.ts';
import { configProblems } from '../../../shared/runtime/config-problems.ts';
import type { Coordination } from '../../loop/coordination.ts';
import {
  changedSecrets,
  ShownTarget,
  TargetChange,
  type TargetSettings,
  withoutSecrets,
} from '../../notify/target-settings.ts';
import { type Access, type Api, routesOf } from '../typed-instance.ts';
import { requireVersion, versionHeaders, versionOf, withVersion } from '../versions.ts';
import { ListedTarget, listTarget } from '../views/notification-view.ts';

const params = Strict({
  name: Type.String({
    pattern: targetNameForm.source,
    description: 'Name of the target: lower-case letters, digits and “-”',
  }),
});

export function addNotificationRoutes(api: Api, { notifications }: Coordination, { salt = '' }: Access) {
  const routes = routesOf(api, 'health');
  /** Secrets are part of the version. Without the salt, a caller could try out which secret has that version. */
  const versioned = (settings: TargetSettings | undefined) => settings && { settings, salt };

  function requireKnown(request: FastifyRequest, name: string): void {
    requireVersion(request, versioned(notifications.own().get(name)), `the target ${name}`);
  }

  function find(name: string): TargetSettings {
    const settings = notifications.own().get(name);
    if (settings !== undefined) return settings;
    if (notifications.targets().some((target) => target.name === name))
      throw new MortarError('conflict', `${name} is set in /etc/mortar/coordinator.toml: change it there`);
    const known = didYouMean(name, [...notifications.own().keys()]);
    throw new MortarError('not-found', `unknown notification target ${name}${known}`);
  }

  return [
    routes.get('/v1/notifications', {
      operationId: 'listNotified',
      role: 'viewer',
      summary: 'List notification targets and their delivery status',
      response: { 200: Type.Object({ items: Type.Array(ListedTarget) }) },
      handler(_, reply) {
        const items = notifications.targets().map((one) => {
          const own = versioned(notifications.own().get(one.name));
          return { ...listTarget(one, own !== undefined), ...(own && { version: versionOf(own) }) };
        });
        return withVersion(reply, { items });
      },
    }),

    routes.get('/v1/notifications/:name', {
      operationId: 'getNotificationTarget',
      role: 'admin',
      summary: 'Get the settings of a notification target that was added here, without its secrets',
      params,
      response: { 200: ShownTarget },
      handler({ params: { name } }, reply) {
        const settings = find(name);
        return withVersion(reply, withoutSecrets(settings), versioned(settings));
      },
    }),

    routes.put('/v1/notifications/:name', {
      operationId: 'setNotificationTarget',
      role: 'admin',
      summary:
        'Add a notification target, or change it: either `webhook` or `email`. Secrets that are left out stay as they are, including the URL of a webhook',
      params,
      headers: versionHeaders,
      body: TargetChange,
      response: { 200: ShownTarget },
      preValidation: fillIn,
      handler(request, reply) {
        const { name } = request.params;
        const before = notifications.own().get(name) ?? {};
        requireKnown(request, name);
        const settings = withKnownSecrets(request.body, before);
        notifications.setOwn(name, settings);
        request.changes = [
          ...changedSettings(withoutSecrets(before), withoutSecrets(settings)),
          ...changedSecrets(before, settings),
        ];
        return withVersion(reply, withoutSecrets(settings), versioned(settings));
      },
    }),

    routes.delete('/v1/notifications/:name', {
      operationId: 'removeNotificationTarget',
      role: 'admin',
      summary: 'Remove a notification target that was added here, and what waits for it',
      params,
      headers: versionHeaders,
      response: { 200: ShownTarget },
      handler(request) {
        const { name } = request.params;
        requireKnown(request, name);
        const settings = find(name);
        notifications.setOwn(name, null);
        return withoutSecrets(settings);
      },
    }),

    routes.post('/v1/notifications/test', {
      operationId: 'testNotifications',
      role: 'operator',
      summary: 'Send a test notification to one target, or to all, and return the results',
      body: Strict({ name: Type.Optional(Type.String({ minLength: 1, maxLength: 63 })) }),
      response: { 200: Type.Object({ items: Type.Array(Tested) }) },
      async handler(request) {
        const items = await notifications.test(request.body.name ?? null);
        request.changes = items.map(({ name }) => `tested: ${name}`);
        request.failure =
          items.flatMap(({ name, problem }) => (problem ? `${name}: ${problem}` : [])).join('; ') || null;
        return { items };
      },
    }),
  ];
}

/** Missing settings get their defaults, and invalid ones the same errors as in coordinator.toml. */
async function fillIn(request: FastifyRequest): Promise<void> {
  request.body = Value.Default(TargetChange, request.body);
  const problems = isRecord(request.body) ? configProblems(TargetChange, request.body) : [];
  if (problems.length > 0)
    throw new MortarError('bad-input', problems.map(({ sentence }) => sentence).join('; '));
}

/** Completes `change` with the secrets in `before`. Throws MortarError('bad-input') if something is missing or invalid. */
function withKnownSecrets({ webhook, email }: TargetChange, before: TargetSettings): TargetSettings {
  if ((webhook === undefined) === (email === undefined))
    throw new MortarError('bad-input', 'a notification target requires either webhook or email');
  if (email !== undefined) {
    const { password } = before.email ?? {};
    if (password === undefined || email.password !== undefined || email.user === undefined) return { email };
    // Otherwise a change of the server would reveal the password to the new one.
    const isSameServer = (['host', 'port', 'tls', 'user'] as const).every(
      (key) => email[key] === before.email?.[key],
    );
    if (isSameServer) return { email: { ...email, password } };
    throw new MortarError(
      'bad-input',
      'email.password is missing: a changed mail server or user needs it again',
    );
  }
  const { url, secret } = { ...before.webhook, ...webhook };
  if (webhook === undefined || url === undefined)
    throw new MortarError('bad-input', 'webhook.url is missing: a new webhook needs its address');
  if (!URL.canParse(url))
    throw new MortarError('bad-input', 'webhook.url is not a valid address: check its host and port');
  return { webhook: { ...webhook, url, ...(secret !== undefined && { secret }) } };
}
