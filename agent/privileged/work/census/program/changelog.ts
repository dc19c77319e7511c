// Reads what clients have done on a brick. GlusterFS leaves the process that moves files out of its changelog.

import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { MortarError } from '../../../../../shared/lib/errors.ts';
import { asDigits } from '../../../brick/handles.ts';
import { bookkeepingPaths } from '../../../brick/own-entries.ts';
import { unlessGone } from '../../../brick/system-calls.ts';

export interface Change {
  readonly kind: 'written' | 'attributes' | 'created' | 'deleted' | 'renamed-from' | 'renamed-to';
  readonly gfid: string;
  readonly parent?: string;
  readonly name?: string;
}

/** The numbers of GlusterFS for unlink, rmdir and rename. */
const deletions = ['5', '6'];
const rename = '8';

/** Each field ends with a zero byte. A record has its type and gfid, the number of the operation, and its arguments. */
const uuid = '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}';
const recordField = new RegExp(`^([DME])(${uuid})$`);
const nameField = new RegExp(`^(${uuid})/([^/]+)$`);
const longestHeading = 100;
const chunk = Buffer.alloc(16_384);

/** It exists while the changelog is on, and is renamed every 15 seconds. */
export function liveFile(brick: string): string {
  return `${brick}/${bookkeepingPaths.changelogs}/CHANGELOG`;
}

export function timeIn(path: string): number {
  return Number(path.slice(path.lastIndexOf('.') + 1));
}

/** Each time that the changelog was turned on, in seconds since 1970, oldest first. */
export function turnedOnAt(brick: string): number[] {
  return pathsIn(`${brick}/${bookkeepingPaths.changelogs}/htime`, /^HTIME\.\d+$/)
    .map(timeIn)
    .sort((a, b) => a - b);
}

export function* finishedFiles(brick: string, since: number): Generator<string> {
  const below = (directory: string): string[] => pathsIn(directory, /^\d+$/);
  for (const day of below(`${brick}/${bookkeepingPaths.changelogs}`).flatMap(below).flatMap(below)) {
    // Geo-replication keeps the files of years. The times of files come from a coarser clock.
    if (statSync(day).mtimeMs / 1000 >= since - 1)
      yield* pathsIn(day, /^CHANGELOG\.\d+$/).filter((path) => timeIn(path) >= since);
  }
}

function pathsIn(directory: string, pattern: RegExp): string[] {
  const names = unlessGone(() => readdirSync(directory)) ?? [];
  return names.filter((name) => pattern.test(name)).map((name) => join(directory, name));
}

/** In no order, and some twice. The live file comes first, so that it is not missed if it is renamed meanwhile. */
export function* readChanges(brick: string, since: number): Generator<Change> {
  const live = unlessGone(() => openSync(liveFile(brick), 'r'));
  if (live !== null) yield* readAndClose(live);
  for (const path of finishedFiles(brick, since)) yield* readAndClose(openSync(path, 'r'));
}

function* readAndClose(file: number): Generator<Change> {
  try {
    const start = readText(file, 0, longestHeading);
    const heading = start.slice(0, start.indexOf('\n') + 1) || start;
    if (heading.endsWith('encoding : 1\n'))
      throw new MortarError('command-failed', 'changelog.encoding is not ascii');
    yield* parse(fieldsOf(file, heading.length));
  } finally {
    closeSync(file);
  }
}

function* fieldsOf(file: number, start: number): Generator<string, undefined> {
  let rest = '';
  for (let at = start, text = readText(file, at); text !== ''; text = readText(file, at)) {
    at += text.length;
    const fields = (rest + text).split('\0');
    rest = fields.pop() ?? '';
    yield* fields;
  }
}

function readText(file: number, at: number, bytes = chunk.length): string {
  return chunk.toString('latin1', 0, readSync(file, chunk, 0, bytes, at));
}

/** Skips what it does not know, such as the zeros that a crash leaves. */
function* parse(fields: Generator<string, undefined>): Generator<Change> {
  const next = (): string => fields.next().value ?? '';
  function named(kind: Change['kind'], gfid: string): Change[] {
    const [, parent, name] = nameField.exec(next()) ?? [];
    return parent && name ? [{ kind, gfid, parent: asDigits(parent), name }] : [];
  }
  for (const field of fields) {
    const [, type, id] = recordField.exec(field) ?? [];
    if (id === undefined) continue;
    const gfid = asDigits(id);
    const operation = type === 'E' ? next() : null;
    if (operation === null) yield { kind: type === 'D' ? 'written' : 'attributes', gfid };
    else if (operation === rename) yield* [...named('renamed-from', gfid), ...named('renamed-to', gfid)];
    else if (deletions.includes(operation)) {
      yield* named('deleted', gfid);
      // A path can follow, which may look like a record.
      next();
    } else yield { kind: 'created', gfid };
  }
}
