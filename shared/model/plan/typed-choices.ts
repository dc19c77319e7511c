// The choices of a repair as people type them, in the command and on the page. It loads no schema, so the command starts quickly.

import { parseBytes } from '../../lib/bytes.ts';
import { MortarError } from '../../lib/errors.ts';

export const choiceNames = [
  'keep',
  'paths',
  'discard',
  'onto',
  'device',
  'add',
  'sizeBytes',
  'files',
] as const;

interface TypedChoice {
  readonly option: string;
  /** What follows the option in the help. */
  readonly value: string;
  readonly label: string;
  /** The value for the API, which validates it. `before` is that of an earlier use of the option. Throws MortarError('bad-input'). */
  read(text: string, before?: unknown): unknown;
}

export const typedChoices: { readonly [K in (typeof choiceNames)[number]]: TypedChoice } = {
  keep: { option: 'keep', value: 'copy', label: 'Copy to keep', read: String },
  paths: {
    option: 'path',
    value: 'path',
    label: 'Only this file',
    read: (text, before = []) => [before, text].flat(),
  },
  discard: {
    option: 'discard',
    value: 'path',
    label: 'Let this leave the volume',
    read: (text, before = []) => [before, text].flat(),
  },
  onto: { option: 'onto', value: 'server[:slot]', label: 'Place for new bricks', read: placeIn },
  device: { option: 'device', value: 'device', label: 'New disk', read: String },
  add: { option: 'add', value: 'arbiter|copy', label: 'Kind of the new bricks', read: String },
  sizeBytes: { option: 'size', value: 'size', label: 'New limit', read: (text) => parseBytes(text) },
  files: { option: 'files', value: 'number', label: 'New limit of files', read: countIn },
};

function countIn(text: string): number {
  if (/^\d+$/.test(text)) return Number(text);
  throw new MortarError('bad-input', `${JSON.stringify(text)} is not a number of files, such as 100000`);
}

/** Reads `SERVER` or `SERVER:SLOT`. */
export function placeIn(text: string): { server: string; slot?: string } {
  const [server = '', ...rest] = text.split(':');
  return rest.length === 0 ? { server } : { server, slot: rest.join(':') };
}
