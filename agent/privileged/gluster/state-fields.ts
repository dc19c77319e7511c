// Splits `get-state` into sections: `[Section]`, then `Key: value`. Other lines are skipped, for example those of a multi-line snapshot
// description. Parsers therefore request each key they need. A duplicate key is an error on request, because it is unknown which value is
// right.
import { badOutput } from './strict-text.ts';

/** The sections of every `get-state` file, in order. The last one shows that the file is complete. */
const sectionNames = ['Global', 'Global options', 'Peers', 'Volumes', 'Services', 'Misc'] as const;
export type SectionName = (typeof sectionNames)[number];

/** `key → values`, and their location for error messages. */
export type StateFields = { where: string; values: Map<string, string[]> };

/** Returns the sections of a complete `get-state` file. Throws `bad-output` if one is missing, duplicate or out of order. */
export function readSections(text: string): Record<SectionName, StateFields> {
  if (!text.endsWith('\n')) throw badOutput('get-state does not end with a whole line');
  const sections: StateFields[] = [];
  for (const line of text.split('\n')) {
    const header = /^\[([^\]]*)\]$/.exec(line)?.[1];
    if (header !== undefined) {
      if (header !== sectionNames[sections.length]) throw badOutput(`get-state has [${header}] out of order`);
      sections.push({ where: `[${header}]`, values: new Map() });
    } else {
      addLine(sections.at(-1), line);
    }
  }
  const missing = sectionNames[sections.length];
  if (missing) throw badOutput(`get-state ends before [${missing}]`);
  return Object.fromEntries(sectionNames.map((name, at) => [name, sections[at]])) as Record<
    SectionName,
    StateFields
  >;
}

function addLine(section: StateFields | undefined, line: string): void {
  const colon = line.indexOf(': ');
  if (colon < 1) return;
  if (!section) throw badOutput('get-state has lines before its first section');
  const key = line.slice(0, colon);
  const value = line.slice(colon + 2);
  const values = section.values.get(key);
  if (values) values.push(value);
  else section.values.set(key, [value]);
}

/** Returns the value of `key`, parsed by `parse`, whose errors name the location. A missing or duplicate key is an error. */
export function need<T>(fields: StateFields, key: string, parse: (text: string, where: string) => T): T {
  const values = fields.values.get(key) ?? [];
  const where = `${key} in ${fields.where}`;
  if (values.length !== 1) throw badOutput(`get-state has ${values.length} lines for ${where}, expected one`);
  return parse(values[0] as string, where);
}

/** Returns the first value of `key` without validation; undefined if there is none. */
export function firstOf(fields: StateFields, key: string): string | undefined {
  return fields.values.get(key)?.[0];
}

/**
 * Returns the fields `prefix1.…`, `prefix2.…` as one item per number, with the prefix removed from the keys. The numbers must have no gap.
 */
export function numbered(fields: StateFields, prefix: string): StateFields[] {
  const items = itemsOf(fields, prefix);
  return Array.from({ length: items.size }, (_, at) => {
    const item = items.get(at + 1);
    if (!item)
      throw badOutput(
        `get-state has ${items.size} of ${prefix}N in ${fields.where}, but not number ${at + 1}`,
      );
    return item;
  });
}

/** The same, with an empty item for each missing number. */
export function numberedOrEmpty(fields: StateFields, prefix: string): StateFields[] {
  const items = itemsOf(fields, prefix);
  const { size } = items;
  for (let index = 1; index <= size; index += 1) {
    if (!items.has(index)) items.set(index, emptyItem(fields, prefix, index));
  }
  return [...items].sort(([one], [other]) => one - other).map(([, item]) => item);
}

function emptyItem({ where }: StateFields, prefix: string, index: number): StateFields {
  return { where: `${prefix}${index} of ${where}`, values: new Map() };
}

function itemsOf(fields: StateFields, prefix: string): Map<number, StateFields> {
  const items = new Map<number, StateFields>();
  const pattern = new RegExp(`^${prefix}([1-9][0-9]{0,6})\\.(.+)$`);
  for (const [key, values] of fields.values) {
    const [, digits, rest] = pattern.exec(key) ?? [];
    if (!digits || !rest) continue;
    const index = Number(digits);
    const item = items.getOrInsertComputed(index, () => emptyItem(fields, prefix, index));
    item.values.set(rest, values);
  }
  return items;
}

/** Returns the fields whose keys start with `prefix`, without the prefix; each must occur once. */
export function fieldsUnder(fields: StateFields, prefix: string): Record<string, string> {
  const keys = [...fields.values.keys()].filter(
    (key) => key.startsWith(prefix) && key.length > prefix.length,
  );
  return Object.fromEntries(keys.map((key) => [key.slice(prefix.length), need(fields, key, (text) => text)]));
}
