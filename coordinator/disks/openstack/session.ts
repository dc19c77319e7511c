// A login at Keystone: the token, and the addresses of the other services.

import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { Compile } from '../../../shared/model/compile.ts';
import { checkAnswer } from '../provider.ts';
import type { Cloud } from './clouds-file.ts';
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

/** Returns the body of the response to a GET. */
type ReadDocument = (address: string) => Promise<unknown>;

const Link = Type.Object({ rel: Type.String(), href: Type.String() });
const Versions = Type.Array(Type.Object({ id: Type.String(), links: Type.Array(Link) }));

/**
 * Finds the address of an API if its endpoint names no version, or another one. Services behind a proxy often link to their internal
 * address, so only the last part of a link is used, and the token stays at the host in the catalogue. Returns the address of the newest
 * version that fits `wanted`, or `endpoint` itself if the service lists none.
 */
async function discoverVersion(
  { endpoint, projectId, wanted }: { endpoint: string; projectId: string; wanted: RegExp },
  read: ReadDocument,
): Promise<string> {
  const address = endpoint.replace(/[%$]\((project|tenant)_id\)s/g, projectId).replace(/\/+$/, '');
  if (new URL(address).pathname.split('/').some((part) => wanted.test(part))) return address;
  const project = address.endsWith(`/${projectId}`) ? `/${projectId}` : '';
  const root = address.slice(0, address.length - project.length).replace(/\/v\d[\d.]*$/, '');
  // Web servers redirect one form to the other.
  const version = versionIn(await read(root), wanted) ?? versionIn(await read(`${root}/`), wanted);
  return version === undefined ? address : `${root}/${version}${project}`;
}

function versionIn(document: unknown, wanted: RegExp): string | undefined {
  const { versions } = (document ?? {}) as { versions?: { values?: unknown } | null };
  const list: unknown = Array.isArray(versions) ? versions : versions?.values;
  if (!Compile(Versions).Check(list)) return undefined;
  const fitting = list.filter(({ id }) => wanted.test(id));
  const [newest] = fitting.sort((one, other) => (one.id < other.id ? 1 : -1));
  const link = newest?.links.find(({ rel }) => rel === 'self');
  return link?.href.split('/').findLast((part) => wanted.test(part));
}
