// The API reference: OpenAPI for programs and a page for users. It needs no token, because it is the same in every installation.
import type { OpenApi } from '../document.ts';
import type { Api } from '../typed-instance.ts';
import { renderDocs } from '../views/docs-page.ts';

/** Shared by the socket and the port, which have the same routes. */
let reference: { readonly document: Buffer; readonly page: Buffer } | undefined;

function read(api: Api): NonNullable<typeof reference> {
  reference ??= {
    document: Buffer.from(JSON.stringify(api.swagger())),
    page: Buffer.from(renderDocs(api.swagger() as unknown as OpenApi)),
  };
  return reference;
}

export function addDocumentRoutes(api: Api): void {
  // The routes are complete once the API listens. The reference is created then, because that takes longer than a request may.
  api.addHook('onListen', (done) => {
    read(api);
    done();
  });
  api.get('/openapi.json', { schema: { hide: true, operationId: 'getDocument' } }, (_, reply) =>
    reply.type('application/json; charset=utf-8').send(read(api).document),
  );
  api.get('/docs', { schema: { hide: true, operationId: 'readDocumentation' } }, (_, reply) =>
    reply.type('text/html; charset=utf-8').send(read(api).page),
  );
}
