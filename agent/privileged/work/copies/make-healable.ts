// A dispersed set heals an entry only from enough copies that agree in everything, also in their times and layouts. After a power cut,
// each copy can be from another moment.
import { compareText } from '../../../../shared/lib/compare-text.ts';
import {
  attribute,
  fragmentCounters,
  numberAttribute,
  timesAttribute,
  timesIn,
} from '../../brick/attributes.ts';
import type { Attributes } from '../../brick/entry.ts';
import { attributeOf, setAttribute } from '../../brick/system-calls.ts';
import { chooseTimes } from '../heals/level-times.ts';
import type { KeptName } from './check-lookup.ts';
import { metadataOf } from './executor/compare-copies.ts';
import { type Copy, versionOf, withMounted } from './executor/copy.ts';
import { setOf, type Work } from './executor/work.ts';

interface Held {
  readonly client: string;
  readonly isDirectory: boolean;
  readonly version: string;
  readonly metadata: string;
  readonly own: Attributes;
}

type Change = { readonly client: string; readonly name: string; readonly value: string };

const layoutAttributes = [attribute.layout, attribute.layoutMark];

/** Changes no name, content, owner or permission. */
export async function makeHealable({ path, source }: KeptName, work: Work): Promise<void> {
  const copies: Held[] = [];
  for (const { client } of setOf(work))
    await withMounted(client, { path }, work, (copy) => copies.push(heldBy(client, copy)));
  copies.sort((a, b) => compareText(b.version, a.version));
  // No other copy may gain a majority for its owner and mode.
  const kept = copies.find(({ client }) => client === source.client);
  const alike = copies.filter(({ metadata }) => metadata === kept?.metadata);
  const changes = [...equalVersions(copies, work), ...equalTimes(alike, work), ...equalLayouts(alike)];
  for (const { client, name, value } of changes)
    await withMounted(client, { path }, work, ({ descriptor }) => setAttribute(descriptor, name, value));
}

function heldBy(client: string, copy: Copy): Held {
  const own = [attribute.times, ...layoutAttributes].flatMap((name) => {
    const value = attributeOf(copy.descriptor, name);
    return value === null ? [] : [[name, value]];
  });
  const isDirectory = copy.stats.isDirectory();
  return {
    client,
    isDirectory,
    version: versionOf(copy),
    metadata: metadataOf(copy),
    own: Object.fromEntries(own),
  };
}

/**
 * A directory of which too few bricks have one version cannot even be asked for its heal. That heal merges the names of all bricks, but
 * leaves the second half of the version, which counts changes of metadata.
 */
function equalVersions(copies: readonly Held[], { needed }: Work): Change[] {
  const directories = copies.filter(({ isDirectory }) => isDirectory);
  const groups = [...Map.groupBy(directories, ({ version }) => version).values()];
  if (groups.some(({ length }) => length >= needed)) return [];
  const newest = directories[0]?.version ?? '';
  const metadata = numberAttribute(fragmentCounters(newest).metadata);
  return directories.map(({ client, version }, at) => ({
    client,
    name: attribute.fragmentVersion,
    value: at < needed ? newest : numberAttribute(fragmentCounters(version).data) + metadata,
  }));
}

function equalTimes(copies: readonly Held[], { needed }: Work): Change[] {
  const timed = copies.map(({ client, own, version }) => ({
    root: client,
    times: timesIn(own),
    version: fragmentCounters(version).metadata,
  }));
  return chooseTimes(timed, needed).map(({ root, times }) => ({
    client: root,
    name: attribute.times,
    value: timesAttribute(times),
  }));
}

/** A directory gets its layout after its name. */
function equalLayouts(copies: readonly Held[]): Change[] {
  return layoutAttributes.flatMap((name) => {
    const value = copies.find(({ own }) => name in own)?.own[name];
    return copies.flatMap(({ client, own }) =>
      value === undefined || own[name] === value ? [] : { client, name, value },
    );
  });
}
