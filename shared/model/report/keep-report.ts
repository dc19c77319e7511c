// Keeps the known parts of a report from an agent of another release. An unknown volume or peer still exists, so it is listed as unreadable. That
// prevents changes that could affect it.

import { isRecord } from '../../lib/merge-patch.ts';
import { type Fitted, keepFitting } from '../keep-fitting.ts';
import type { Gluster, Unread } from './gluster.ts';
import { Report, sectionSchemas } from './report.ts';
import type { Section } from './section.ts';

type Item = Readonly<Record<string, unknown>>;

/** `report` with the sections that its agent does not collect as failed, so that no other code asks for the release. */
export function withAllSections(report: unknown): unknown {
  if (!isRecord(report) || !isRecord(report.sections)) return report;
  const failed = failedSection(report, 'unsupported', 'this version of the agent does not collect it');
  const all = Object.fromEntries(Object.keys(sectionSchemas).map((name) => [name, failed]));
  return { ...report, sections: { ...all, ...report.sections } };
}

/**
 * Returns the known parts of `report`. A section that cannot be interpreted without its unknown parts counts as failed. Throws an Error
 * with the place of the problem if nothing can be kept.
 */
export function keepFittingReport(sent: unknown): Fitted {
  const report = withAllSections(sent);
  if (!isRecord(report) || !isRecord(report.sections)) return keepFitting(Report, report);
  const lost: string[] = [];
  const entries = Object.entries(report.sections).map(([name, section]) => {
    const schema = sectionSchemas[name];
    if (schema === undefined) return [name, section];
    try {
      const fitted = keepFitting(schema, section, `/sections/${name}`);
      lost.push(...fitted.lost);
      const isPartOfPool = name === 'gluster' && fitted.lost.length > 0;
      return [name, isPartOfPool ? withUnread(section, fitted) : fitted.value];
    } catch (error) {
      const { message: problem } = error as Error;
      lost.push(problem);
      return [
        name,
        failedSection(report, 'bad-message', `this coordinator does not understand it: ${problem}`),
      ];
    }
  });
  const rest = keepFitting(Report, { ...report, sections: Object.fromEntries(entries) });
  return { value: rest.value, lost: [...lost, ...rest.lost] };
}

function failedSection({ sentAt }: Item, code: string, message: string): Item {
  return { kind: 'failed', code, failedAt: sentAt, message: message.slice(0, 2048), lastSeenAt: null };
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
