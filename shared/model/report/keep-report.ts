// Keeps the known parts of a report from an agent of another release. An unknown volume or peer still exists, so it is listed as unreadable. That
// prevents changes that could affect it.

import { type Fitted, keepFitting } from '../keep-fitting.ts';
import type { Gluster, Unread } from './gluster.ts';
import { Report, ReportedSections, type SectionName } from './report.ts';
import type { Section } from './section.ts';

type Item = Readonly<Record<string, unknown>>;

/**
 * Returns the known parts of `report`. A section that cannot be interpreted without its unknown parts counts as failed. Throws an Error
 * with the place of the problem if nothing can be kept.
 */
export function keepFittingReport(report: unknown): Fitted {
  const lost: string[] = [];
  const { sections, ...others } = (report ?? {}) as { sections?: object; sentAt?: number };
  if (sections === undefined) return keepFitting(Report, report);
  const entries = Object.entries(sections).map(([name, section]: [string, unknown]) => {
    const schema = ReportedSections.properties[name as SectionName];
    if (schema === undefined) return [name, section];
    try {
      const fitted = keepFitting(schema, section, `/sections/${name}`);
      lost.push(...fitted.lost);
      const isPartOfPool = name === 'gluster' && fitted.lost.length > 0;
      return [name, isPartOfPool ? withUnread(section, fitted) : fitted.value];
    } catch (error) {
      const { message: problem } = error as Error;
      lost.push(problem);
      const message = `this coordinator does not understand it: ${problem}`.slice(0, 2048);
      return [
        name,
        { kind: 'failed', code: 'bad-message', failedAt: others.sentAt, message, lastSeenAt: null },
      ];
    }
  });
  const rest = keepFitting(Report, { ...others, sections: Object.fromEntries(entries) });
  return { value: rest.value, lost: [...lost, ...rest.lost] };
}

/** Lists the removed items of the section as unreadable. */
function withUnread(section: unknown, { value, lost }: Fitted): unknown {
  const kept = value as Section<Gluster>;
  if (kept.kind !== 'seen') return kept;
  const before = (section as { value: { volumes: Item[]; peers: Item[] } }).value;
  const unreadIn = (
    kind: 'volume' | 'peer',
    list: 'volumes' | 'peers',
    idField: string,
    nameOf: (item: Item) => unknown,
  ): Unread[] =>
    missing(before[list], kept.value[list], idField).map((item) => {
      const place = `/sections/gluster/value/${list}/${before[list].indexOf(item)}/`;
      const why = lost.find((each) => each.startsWith(place)) ?? lost[0];
      const problem = `the coordinator does not know all of its form: ${why}`.slice(0, 512);
      return { kind, name: textOf(nameOf(item), 255), id: textOf(item[idField], 64), problem };
    });
  const unread = [
    ...unreadIn('volume', 'volumes', 'id', ({ name }) => name),
    ...unreadIn('peer', 'peers', 'uuid', ({ hostNames }) => [hostNames].flat()[0]),
  ];
  if (unread.length === 0) return kept;
  return { ...kept, value: { ...kept.value, unread: [...(kept.value.unread ?? []), ...unread] } };
}

function missing(before: readonly Item[], kept: readonly object[], idField: string): readonly Item[] {
  const known = new Set(kept.map((item) => (item as Item)[idField]));
  return before.filter((item) => !known.has(item[idField]));
}

function textOf(value: unknown, longest: number): string | null {
  return typeof value === 'string' && value !== '' ? value.slice(0, longest) : null;
}
