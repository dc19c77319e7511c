// The columns of the lists of a census.
import type { SQLInputValue } from 'node:sqlite';
import { bytesOf, type Entry } from '../../../brick/entry.ts';
import type { Change } from './changelog.ts';

export interface Name {
  readonly entry: Entry;
  /** As clients see it. */
  readonly size: number | bigint;
  readonly extras: string;
}

export interface ListFormat<Row> {
  readonly columns: string;
  readonly placeholders: string;
  valuesOf(row: Row): SQLInputValue[];
}

export const namesList: ListFormat<Name> = {
  columns: 'parent, name, gfid, mode INTEGER, uid INTEGER, gid INTEGER, size INTEGER, extras',
  placeholders: 'unhex(?), ?, unhex(?), ?, ?, ?, ?, unhex(?)',
  valuesOf: ({ entry: { parent, name, gfid, status }, size, extras }) => [
    parent?.gfid ?? '',
    bytesOf(name),
    gfid,
    status.mode,
    status.uid,
    status.gid,
    size,
    extras,
  ],
};

export const changesList: ListFormat<Change> = {
  columns: 'kind, gfid, parent, name',
  placeholders: '?, unhex(?), unhex(?), ?',
  valuesOf: ({ kind, gfid, parent = null, name }) => [kind, gfid, parent, name ? bytesOf(name) : null],
};
