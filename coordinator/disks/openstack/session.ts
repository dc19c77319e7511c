// A login at Keystone: the token, and the addresses of the other services.
import { MortarError } from '../../../shared/lib/errors.ts';
import { checkAnswer } from '../provider.ts';
import type { Cloud } from './clouds-file.ts';
import { discoverVersion, type ReadDocument } from './discover-version.ts';
import { Catalog, findEndpoint, type Service, services } from './find-endpoint.ts';
import type { JsonResponse } from './request-json.ts';

export interface Session {
  readonly token: string;
  /** Returns the address of the API of the service. Throws as `findEndpoint` and `read` do. */
  addressOf(service: Service, read: ReadDocument): Promise<string>;
}

interface Answer {
  readonly token?: { readonly catalog?: unknown; readonly project?: { readonly id?: string } };
}

/** Reads the answer of Keystone to a request for a token. */
export function openSession({ headers, body }: JsonResponse, cloud: Cloud): Session {
  const token = headers['x-subject-token'];
  const { catalog, project } = (body as Answer | null)?.token ?? {};
  if (typeof token !== 'string' || !Array.isArray(catalog)) {
    const advice = 'check auth_url and project_name, and that the user has a role in the project';
    throw new MortarError('bad-output', `${cloud.authUrl} returned no token with a catalogue: ${advice}`);
  }
  const entries = checkAnswer(Catalog, catalog, 'Keystone');
  const addresses: Partial<Record<Service, string>> = {};
  return {
    token,
    async addressOf(service, read) {
      const endpoint = findEndpoint(service, entries, cloud.endpoints[service]);
      const wanted = services[service].version;
      addresses[service] ??= await discoverVersion({ endpoint, projectId: project?.id ?? '', wanted }, read);
      return addresses[service];
    },
  };
}
