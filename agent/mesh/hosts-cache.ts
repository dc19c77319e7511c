// Remembers the addresses that come from the hosts file, because the mesh resolves five names a second, which costs as much as its
// connections. The kernel reports each change of the file, so a wrong entry is noticed as early as without a cache. Other names are resolved
// each time.
import { type FSWatcher, watch } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { Clock } from '../../shared/runtime/clock.ts';
import { tryOrNull } from '../../shared/runtime/failures.ts';
import type { Resolver } from '../observe/names.ts';

/** The interval of the reports. A change of the resolver's configuration is noticed after this time. */
const keptMs = 30_000;

/** What is known of one version of the hosts file. */
interface Version {
  readonly watcher: FSWatcher;
  /** A time of `clock.elapsed`. */
  readonly since: number;
  readonly listed: Promise<ReadonlyMap<string, readonly string[]>>;
  readonly resolved: Map<string, string[]>;
}

/** Returns `resolver` with a cache for the names in the file at `path`. Nothing is cached if the file cannot be watched. */
export function withHostsCache(resolver: Resolver, clock: Clock, path = '/etc/hosts'): Resolver {
  let current: Version | null = null;

  function forget(): void {
    current?.watcher.close();
    current = null;
  }

  function watchFile(): Version | null {
    const watcher = tryOrNull(() => watch(path, { persistent: false }, forget).on('error', forget));
    if (watcher === null) return null;
    const listed = readFile(path, 'utf8').then(parseHosts, () => new Map());
    return { watcher, since: clock.elapsed(), listed, resolved: new Map() };
  }

  return {
    ...resolver,
    async lookup(name) {
      if (current !== null && clock.elapsed() - current.since >= keptMs) forget();
      current ??= watchFile();
      const version = current;
      const known = version?.resolved.get(name);
      if (known !== undefined) return known;
      const addresses = await resolver.lookup(name);
      const listed = (await version?.listed)?.get(name);
      if (addresses.every((address) => listed?.includes(address))) version?.resolved.set(name, addresses);
      return addresses;
    },
  };
}

/** Returns the addresses of each name (hosts(5)). */
function parseHosts(text: string): Map<string, string[]> {
  const listed = new Map<string, string[]>();
  for (const line of text.split('\n')) {
    const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    for (const name of names) listed.set(name, [...(listed.get(name) ?? []), address]);
  }
  return listed;
}
