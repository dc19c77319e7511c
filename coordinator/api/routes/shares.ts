// Shares: directories of volumes with a size and a list of clients, and their keys for S3 and Swift.

import { randomBytes } from 'node:crypto';
import type { FastifyRequest } from 'fastify';
import { type Static, Type } from 'typebox';
import { didYouMean } from '../../../shared/lib/did-you-mean.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { VolumeName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import { mostShareClients, Share, ShareKey, ShareName } from '../../../shared/model/share/share.ts';
import type { Refusal, ShareChange } from '../../core/declared/change-shares.ts';
import type { Consent } from '../../core/declared/close-for-shares.ts';
import type { SharePreview } from '../../core/declared/preview-share.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { RefusedError } from '../errors.ts';
import { foundBy } from '../known-names.ts';
import { type Access, type Api, askerOf, routesOf } from '../typed-instance.ts';
import { requireVersion, versionHeaders, withVersion } from '../versions.ts';
import { CloseVolume } from '../views/access-view.ts';
import { Page, pageQuery, paginate, passes } from '../views/page.ts';
import { NewShareKeyView, viewNewKey } from '../views/s3-view.ts';
import {
  ChangedShareView,
  SharePreviewView,
  ShareView,
  viewSharePreview,
  viewShares,
} from '../views/share-view.ts';

const params = Strict({ name: ShareName });
const sizeBytes = Type.Integer({
  minimum: 1,
  maximum: Number.MAX_SAFE_INTEGER,
  'x-kind': 'bytes',
  description: 'How much its clients can write.',
});
const allow = Type.Array(Type.String({ minLength: 1, maxLength: 64, 'x-kind': 'network' }), {
  maxItems: mostShareClients,
  description: 'Addresses and networks that may mount it, such as 10.0.5.0/24.',
});
const nfs = Type.Boolean({ description: 'Whether it is exported with NFS, too.' });
const rootSquash = Type.Boolean({
  description: 'Whether root on an NFS client is the user 65534. True by default in a new share.',
});
const s3 = Type.Boolean({
  description: 'Whether it also has objects for S3 and Swift. Cannot change later.',
});

const { name: KeyName } = ShareKey.properties;

const shown = Type.Optional(
  Type.String({
    maxLength: 64,
    'x-kind': 'hash',
    description: 'The `hash` of a preview. The request is refused if its result would differ by now.',
  }),
);

const consent = { shown, closeVolume: CloseVolume };

const Creation = Strict({
  volume: Share.properties.volume,
  sizeBytes,
  allow: Type.Optional(allow),
  nfs: Type.Optional(nfs),
  rootSquash: Type.Optional(rootSquash),
  owner: Share.properties.owner,
  s3: Type.Optional(s3),
  useFiles: Type.Optional(
    Type.Boolean({ description: 'Whether its directory may already have files, which it then contains.' }),
  ),
});
const Change = Strict({
  sizeBytes: Type.Optional(sizeBytes),
  allow: Type.Optional(allow),
  addedClients: Type.Optional(allow),
  nfs: Type.Optional(nfs),
  rootSquash: Type.Optional(rootSquash),
});
const Deletion = Strict({ deleteFiles: Type.Optional(Type.Boolean()) });

function creationOf(name: ShareName, body: Static<typeof Creation>): ShareChange {
  const { volume, sizeBytes, allow = [], nfs = false, s3 = false, useFiles = false, ...ofUsers } = body;
  if (useFiles && ofUsers.owner !== undefined)
    throw new MortarError(
      'bad-input',
      'existing files keep their owners: leave out the owner, and run chown on a GlusterFS mount',
    );
  const share = { name, volume, size: sizeBytes, allow, nfs, ...ofUsers, ...(s3 && { keys: [] }) };
  return { kind: 'create', share, mayHaveFiles: useFiles };
}

function changeOf(name: ShareName, { sizeBytes: size, ...settings }: Static<typeof Change>): ShareChange {
  return { kind: 'change', name, ...settings, ...(size !== undefined && { size }) };
}

function deletionOf(name: ShareName, { deleteFiles = false }: Static<typeof Deletion>): ShareChange {
  return { kind: 'delete', name, deletesFiles: deleteFiles };
}

function accepted(answer: SharePreview | Refusal): SharePreview {
  if (!answer.ok) throw new RefusedError({ code: answer.code, reasons: [answer.sentence] });
  return answer;
}

export function addShareRoutes(api: Api, coordination: Coordination, { now }: Access) {
  const routes = routesOf(api, 'shares');

  function find(name: string): ShareView {
    const all = viewShares(coordination.current());
    const found = all.find((share) => share.name === name);
    if (found !== undefined) return found;
    const names = all.map((share) => share.name);
    throw new MortarError('not-found', `there is no share ${name}${didYouMean(name, names)}`);
  }

  /** Keys have their own operations, so they are not part of the version. */
  function versioned(name: string): object | undefined {
    const share = coordination.current().state.shares.find((each) => each.name === name);
    return share && { ...share, keys: null };
  }

  function requireKnown(request: FastifyRequest, name: string): void {
    requireVersion(request, versioned(name), `the share ${name}`);
  }

  /** Changes a share, or throws why that is refused. */
  function change(wanted: ShareChange, who: string, given?: Consent): Pick<ChangedShareView, 'risks'> {
    const { risks } = accepted(coordination.changeShare(wanted, who, given));
    return risks.length === 0 ? {} : { risks: [...risks] };
  }

  return [
    routes.get('/v1/shares', {
      operationId: 'listShares',
      role: 'viewer',
      summary: 'List shares with their use, their clients and the commands that mount them',
      querystring: Strict({ ...pageQuery, volume: Type.Optional(VolumeName) }),
      response: { 200: Page(ShareView) },
      isShared: true,
      handler(request) {
        const { query } = request;
        const current = coordination.current();
        const wanted = viewShares(current).filter(({ volume }) => passes(volume, query.volume));
        return paginate(foundBy(request, current, wanted), ({ name }) => name, query);
      },
    }),

    routes.get('/v1/shares/:name', {
      operationId: 'getShare',
      role: 'viewer',
      summary: 'Get one share',
      params,
      response: { 200: ShareView },
      isShared: true,
      handler: ({ params: { name } }, reply) => withVersion(reply, find(name), versioned(name)),
    }),

    routes.post('/v1/shares', {
      operationId: 'createShare',
      role: 'operator',
      summary: 'Create a share. Its `state` is `ready` as soon as clients can mount it',
      headers: versionHeaders,
      body: Strict({ name: ShareName, ...Creation.properties, ...consent }),
      response: { 201: ChangedShareView },
      preValidation: coordination.renewClients,
      handler(request, reply) {
        const { name, shown, closeVolume, ...settings } = request.body;
        requireKnown(request, name);
        const harm = change(creationOf(name, settings), askerOf(request), { shown, closeVolume });
        void reply.code(201).header('location', `/v1/shares/${name}`);
        return withVersion(reply, { ...find(name), ...harm }, versioned(name));
      },
    }),

    routes.post('/v1/share-preview', {
      operationId: 'previewShare',
      role: 'operator',
      summary:
        'Preview one of `create`, `change` and `delete` for a share, with the clients that it cuts off. Changes nothing',
      headers: versionHeaders,
      body: Strict({
        name: ShareName,
        create: Type.Optional(Creation),
        change: Type.Optional(Change),
        delete: Type.Optional(Deletion),
      }),
      response: { 200: SharePreviewView },
      preValidation: coordination.renewClients,
      handler(request) {
        request.isQuestion = true;
        const { name, ...body } = request.body;
        requireKnown(request, name);
        const [wanted, ...others] = [
          body.create && creationOf(name, body.create),
          body.change && changeOf(name, body.change),
          body.delete && deletionOf(name, body.delete),
        ].filter((each) => each !== undefined);
        if (wanted === undefined || others.length > 0)
          throw new MortarError('bad-input', 'the body must have exactly one of create, change, delete');
        return viewSharePreview(accepted(coordination.previewShare(wanted)));
      },
    }),

    routes.patch('/v1/shares/:name', {
      operationId: 'changeShare',
      role: 'operator',
      summary:
        'Change the size or the clients of a share. `allow` replaces all clients, `addedClients` are allowed in addition',
      params,
      headers: versionHeaders,
      body: Strict({ ...Change.properties, ...consent }),
      response: { 200: ChangedShareView },
      preValidation: coordination.renewClients,
      handler(request, reply) {
        const { name } = request.params;
        requireKnown(request, name);
        const { shown, closeVolume, ...settings } = request.body;
        const harm = change(changeOf(name, settings), askerOf(request), { shown, closeVolume });
        return withVersion(reply, { ...find(name), ...harm }, versioned(name));
      },
    }),

    routes.delete('/v1/shares/:name', {
      operationId: 'deleteShare',
      role: 'operator',
      summary: 'Delete a share. Its files are kept in its volume unless `deleteFiles` is true',
      params,
      headers: versionHeaders,
      body: Strict({ ...Deletion.properties, shown }),
      response: { 200: ChangedShareView },
      preValidation: coordination.renewClients,
      handler(request) {
        requireKnown(request, request.params.name);
        const share = find(request.params.name);
        return {
          ...share,
          ...change(deletionOf(share.name, request.body), askerOf(request), request.body),
        };
      },
    }),

    routes.post('/v1/shares/:name/keys', {
      operationId: 'createShareKey',
      role: 'operator',
      summary: 'Create a key for S3 and Swift clients. Its secret is only in this response',
      params,
      body: Strict({ name: Type.Optional(KeyName) }),
      response: { 201: NewShareKeyView },
      handler(request, reply) {
        const { name } = request.params;
        const key: ShareKey = {
          name: request.body.name ?? randomBytes(4).toString('hex'),
          secret: randomBytes(30).toString('base64url'),
          createdAt: now(),
          createdBy: askerOf(request),
        };
        const current = coordination.current();
        const share = current.state.shares.find((each) => each.name === name);
        const made = share?.keys === undefined ? null : viewNewKey(current, share, key);
        if (typeof made === 'string') throw new MortarError('conflict', made);
        change({ kind: 'add-key', name, key }, askerOf(request));
        void reply.code(201);
        return made as NewShareKeyView;
      },
    }),

    routes.delete('/v1/shares/:name/keys/:key', {
      operationId: 'revokeShareKey',
      role: 'operator',
      summary: 'Revoke a key of S3 and Swift clients, with effect within seconds',
      params: Strict({ name: ShareName, key: KeyName }),
      response: { 200: ShareView },
      handler(request) {
        const { name, key } = request.params;
        change({ kind: 'revoke-key', name, key }, askerOf(request));
        return find(name);
      },
    }),
  ];
}
