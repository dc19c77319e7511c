// Which server of Nova is a server of Mortar: the one with its name, else the one from whose name Nova derives its host name.
import { MortarError } from '../../../shared/lib/errors.ts';
import type { Instance } from './volumes.ts';

/** `read` returns the servers whose name contains `part`, or all of them. Throws MortarError('command-failed') unless exactly one fits. */
export async function chooseInstance(
  server: string,
  read: (part?: string) => Promise<readonly Instance[]>,
): Promise<Instance> {
  const found =
    findNamed(server, await read(labelOf(server)), (name) => [name]) ??
    findNamed(server.toLowerCase(), await read(), hostNamesOf);
  if (found !== undefined) return found;
  const advice = 'the project and region of clouds.yaml must contain the server under its host name';
  throw new MortarError('command-failed', `Nova has no server called ${server}: ${advice}`);
}

function findNamed(
  server: string,
  instances: readonly Instance[],
  spellingsOf: (name: string) => readonly string[],
): Instance | undefined {
  const label = labelOf(server);
  const fits: readonly ((name: string) => boolean)[] = [
    (name) => name === server,
    (name) => name === label,
    // Another domain would be another server.
    (name) => server === label && name.startsWith(`${label}.`),
  ];
  for (const isIt of fits) {
    const found = instances.filter(({ name }) => spellingsOf(name).some(isIt));
    if (found.length > 1) {
      const names = [...new Set(found.map(({ name }) => name))].join(', ');
      throw new MortarError('command-failed', `${found.length} servers of the project are called ${names}`);
    }
    if (found[0] !== undefined) return found[0];
  }
  return undefined;
}

/** The host name without its domain. */
function labelOf(server: string): string {
  return server.split('.')[0] ?? server;
}

/** Older versions of Nova keep dots, and newer ones turn them into hyphens. */
function hostNamesOf(name: string): string[] {
  const host = name
    .replace(/[\u0100-\uffff]/g, '')
    .slice(0, 63)
    .replace(/[ _]/g, '-')
    .replace(/[^\w.-]/g, '')
    .replace(/^[.-]+|[.-]+$/g, '')
    .toLowerCase();
  return [host, host.replaceAll('.', '-')];
}
