// Which server of Nova is a server of Mortar. Nova names it as its creator did: with its host name, with or without the domain.
import { MortarError } from '../../../shared/lib/errors.ts';
import type { Instance } from './volumes.ts';

/** The host name without its domain. */
export function labelOf(server: string): string {
  return server.split('.')[0] ?? server;
}

export function chooseInstance(server: string, instances: readonly Instance[]): Instance {
  const label = labelOf(server);
  const fits: readonly ((name: string) => boolean)[] = [
    (name) => name === server,
    (name) => name === label,
    // Another domain would be another server.
    (name) => server === label && name.startsWith(`${label}.`),
  ];
  for (const isIt of fits) {
    const found = instances.filter(({ name }) => isIt(name));
    if (found.length > 1) {
      const names = [...new Set(found.map(({ name }) => name))].join(', ');
      throw new MortarError('command-failed', `${found.length} servers of the project are called ${names}`);
    }
    if (found[0] !== undefined) return found[0];
  }
  const advice = 'the project of clouds.yaml must contain the server under its host name';
  throw new MortarError('command-failed', `Nova has no server called ${server}: ${advice}`);
}
