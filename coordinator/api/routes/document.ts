// The API reference: OpenAPI for programs and a page for users. It needs no token, because it is the same in every installation.
import type { OpenApi } from '../document.ts';
import type { Api } from '../typed-instance.ts';
import { renderDocs } from '../views/docs-page.ts';

interface Reference {
  readonly document: Buffer;
  readonly page: Buffer;
}

/** Shared by the socket and the port, which have the same routes. */
let reference: Reference | undefined;

function referenceOf(api: Api): Reference {
  if (reference !== undefined) return reference;
  const document = api.swagger();
  reference = {
    document: Buffer.from(JSON.stringify(document)),
    page: Buffer.from(renderDocs(document as unknown as OpenApi)),
  };
  return reference;
}

export function addDocumentRoutes(api: Api): void {
  // The routes are complete once the API listens. The reference is created then, because that takes longer than a request may.
  api.addHook('onListen', (done) => {
    referenceOf(api);
    done();
  });
  api.get(
    '/openapi.json',
    { schema: { hide: true, operationId: 'getDocument' }, config: { neededRole: null } },
    (_, reply) => reply.type('application/json; charset=utf-8').send(referenceOf(api).document),
  );
  api.get(
    '/docs',
    { schema: { hide: true, operationId: 'readDocumentation' }, config: { neededRole: null } },
    (_, reply) => reply.type('text/html; charset=utf-8').send(referenceOf(api).page),
  );
}
