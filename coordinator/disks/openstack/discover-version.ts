// Finds the address of an API if its endpoint names no version, or another one. Services behind a proxy often link to their internal
// address, so only the last part of a link is used, and the token stays at the host in the catalogue.
import { Type } from 'typebox';
import { Compile } from '../../../shared/model/compile.ts';

/** Returns the body of the response to a GET. */
export type ReadDocument = (address: string) => Promise<unknown>;

const Link = Type.Object({ rel: Type.String(), href: Type.String() });
const Versions = Type.Array(Type.Object({ id: Type.String(), links: Type.Array(Link) }));

/** Returns the address of the newest version that fits `wanted`, or `endpoint` itself if the service lists none. */
export async function discoverVersion(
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
