// Serves the files of the dashboard, which are read once at the start. The API never opens a file by a name from a request.

import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { extname, join } from 'node:path';
import { MortarError, systemCodeOf } from '../../shared/lib/errors.ts';
import type { Api } from './typed-instance.ts';

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
};

export interface DashboardFile {
  /** The URL path: `/` or `/main.js`. */
  readonly path: string;
  readonly type: string;
  readonly body: Buffer;
  /** Changes only with the body. */
  readonly etag: string;
}

/**
 * Returns the dashboard that was built into `directory`, or an empty list if it was never built, as in a fresh clone. Throws
 * MortarError('bad-config') for an unexpected file.
 */
export async function readDashboard(directory: string): Promise<DashboardFile[]> {
  const names = await readdir(directory).catch((error) => {
    if (systemCodeOf(error) === 'ENOENT') return [];
    throw error;
  });
  return Promise.all(
    names.map(async (name) => {
      const type = types[extname(name)];
      if (type === undefined)
        throw new MortarError('bad-config', `${join(directory, name)} is not a valid file of the dashboard`);
      const body = await readFile(join(directory, name));
      const etag = `"${createHash('sha256').update(body).digest('base64url')}"`;
      return { path: name === 'index.html' ? '/' : `/${name}`, type, body, etag };
    }),
  );
}

/** The files need no token, because they are the same in every installation. The page asks for one when the API requires it. */
export function addDashboardRoutes(api: Api, files: readonly DashboardFile[]): void {
  for (const { path, type, body, etag } of files) {
    api.get(
      path,
      { schema: { hide: true, operationId: 'getDashboard' }, config: { neededRole: null } },
      (request, reply) => {
        // Browsers revalidate the files at each visit, and download them only after an update of Mortar.
        void reply.headers({ 'cache-control': 'no-cache', etag });
        if (request.headers['if-none-match'] === etag) return reply.code(304).send();
        return reply.type(type).send(body);
      },
    );
  }
}
