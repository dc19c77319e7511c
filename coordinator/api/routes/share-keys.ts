// The keys of S3 and Swift clients. A secret is only in the response that creates its key.
import { randomBytes } from 'node:crypto';
import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { ShareKey, ShareName } from '../../../shared/model/share.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Access, type Api, askerOf, routesOf, Strict } from '../typed-instance.ts';
import { NewShareKeyView, viewNewKey } from '../views/s3-view.ts';
import { ShareView, viewShares } from '../views/share-view.ts';
import { changeShare } from './shares.ts';

const { name: KeyName } = ShareKey.properties;

export function addShareKeyRoutes(api: Api, coordination: Coordination, { now }: Access): void {
  const routes = routesOf(api, 'shares');

  routes.post('/v1/shares/:name/keys', {
    operationId: 'createShareKey',
    summary: 'Create a key for S3 and Swift clients. Its secret is only in this response',
    params: Strict({ name: ShareName }),
    body: Strict({ name: Type.Optional(KeyName) }),
    response: { 201: NewShareKeyView },
    handler(request, reply) {
      const { name } = request.params;
      const key: ShareKey = {
        name: request.body.name ?? randomBytes(4).toString('hex'),
        secret: randomBytes(30).toString('base64url'),
        ...{ createdAt: now(), createdBy: askerOf(request) },
      };
      const snapshot = coordination.snapshot();
      const share = snapshot.state.shares.find((each) => each.name === name);
      const made = share?.keys === undefined ? null : viewNewKey(snapshot, share, key);
      if (typeof made === 'string') throw new MortarError('conflict', made);
      changeShare(coordination, { kind: 'add-key', name, key }, askerOf(request));
      void reply.code(201);
      return made as NewShareKeyView;
    },
  });

  routes.delete('/v1/shares/:name/keys/:key', {
    operationId: 'revokeShareKey',
    summary: 'Revoke a key of S3 and Swift clients, with effect within seconds',
    params: Strict({ name: ShareName, key: KeyName }),
    response: { 200: ShareView },
    handler(request) {
      const { name, key } = request.params;
      changeShare(coordination, { kind: 'revoke-key', name, key }, askerOf(request));
      return viewShares(coordination.snapshot()).find((each) => each.name === name) as ShareView;
    },
  });
}
