// The journal of orders, an append-only file. One line is written before an order starts, and one after it has ended; each is stored
// durably before the next action. A crash in between leaves an order without an end, whose result is checked when the order is repeated. An
// incomplete last line is dropped.

import { dirname, join } from 'node:path';
import { type Static, Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { createInTurn } from '../../../shared/lib/in-turn.ts';
import { Compile } from '../../../shared/model/compile.ts';
import { Outcome } from '../../../shared/model/plan/order.ts';
import { parseIfValid } from '../../../shared/protocol/valid-json.ts';
import { readTextOrNull, writeFileDurably } from '../../../shared/runtime/files.ts';
import type { Filesystem, OpenFile } from '../../../shared/runtime/filesystem.ts';

/** Outcomes kept for repeated orders. A coordinator repeats an order within minutes; the largest plan has 2,000 steps on many servers. */
const maxOutcomes = 1_000;
/** The file is rewritten at this length, which is at most twice the kept content. Rewrites stay rare and the file small. */
const maxLines = 4 * maxOutcomes;
/** All lines at maximum length: an outcome has 4,096 characters of up to 6 bytes each in JSON. */
const maxBytes = maxLines * 32 * 1024;

/** Hash of the order's exact text. */
const PayloadHash = Type.String({ maxLength: 64 });
const Line = Type.Union([
  Type.Object({
    kind: Type.Literal('begin'),
    orderId: Type.String(),
    at: Type.Integer({ minimum: 0 }),
    payloadHash: PayloadHash,
  }),
  Type.Object({ kind: Type.Literal('end'), outcome: Outcome, payloadHash: PayloadHash }),
]);
type Line = Static<typeof Line>;
const validLine = Compile(Line);

export type Recorded =
  | { kind: 'new' }
  | { kind: 'begun'; at: number; payloadHash: string }
  | { kind: 'ended'; outcome: Outcome; payloadHash: string };

export interface Journal {
  find(orderId: string): Recorded;
  /**
   * Resolves when the start is stored durably; only then may the order run. `at` is in ms since 1970, `payloadHash` is the hash of the
   * order's text.
   */
  begin(orderId: string, at: number, payloadHash: string): Promise<void>;
  /** Resolves when the outcome is stored durably; only then may it be sent. */
  end(outcome: Outcome, payloadHash: string): Promise<void>;
  /** Number of unreadable lines when the journal was opened. */
  readonly dropped: number;
  close(): Promise<void>;
}

/** Opens the journal in `directory`. */
export async function openJournal(filesystem: Filesystem, directory: string): Promise<Journal> {
  const path = join(directory, 'journal.jsonl');
  const begun = new Map<string, Begin>();
  const ended = new Map<string, End>();
  const { lines, dropped } = await readLines(filesystem, path);
  for (const line of lines) remember(begun, ended, line);
  // Rewritten at each start, so an incomplete line never remains in the middle.
  await writeFileDurably(filesystem, path, textOf(begun, ended), { mode: 0o600 });
  let file = await openToAppend(filesystem, path);
  let lineCount = begun.size + ended.size;

  /** Orders of different lanes run at the same time. */
  const inTurn = createInTurn();
  const append = (line: Line): Promise<void> => inTurn(() => write(line));

  async function write(line: Line): Promise<void> {
    if (lineCount >= maxLines) {
      // The old file stays complete until the new one replaces it, so a crash loses nothing.
      await writeFileDurably(filesystem, path, textOf(begun, ended), { mode: 0o600 });
      await file.close();
      file = await openToAppend(filesystem, path);
      lineCount = begun.size + ended.size;
    }
    const countAfter = lineCount + 1;
    // Keeps this value if the write fails, so the next append rewrites the file and does not continue an incomplete line.
    lineCount = maxLines;
    await file.appendFile(`${JSON.stringify(line)}\n`);
    await file.datasync();
    lineCount = countAfter;
    remember(begun, ended, line);
  }

  return {
    dropped,
    find(orderId) {
      const end = ended.get(orderId);
      if (end) return { ...end, kind: 'ended' };
      const begin = begun.get(orderId);
      if (begin === undefined) return { kind: 'new' };
      const { orderId: _, ...recorded } = begin;
      return { ...recorded, kind: 'begun' };
    },
    begin: (orderId, at, payloadHash) => append({ kind: 'begin', orderId, at, payloadHash }),
    end: (outcome, payloadHash) => append({ kind: 'end', outcome, payloadHash }),
    close: () => file.close(),
  };
}

type Begin = Line & { kind: 'begin' };
type End = Line & { kind: 'end' };

async function readLines(filesystem: Filesystem, path: string): Promise<{ lines: Line[]; dropped: number }> {
  const text = (await readTextOrNull(filesystem, path, maxBytes)) ?? '';
  const written = text.split('\n').filter((line) => line !== '');
  const lines = written.flatMap((line) => parseIfValid(validLine, line) ?? []);
  return { lines, dropped: written.length - lines.length };
}

function remember(begun: Map<string, Begin>, ended: Map<string, End>, line: Line): void {
  if (line.kind === 'begin') {
    begun.set(line.orderId, line);
    dropOldest(begun);
  } else {
    begun.delete(line.outcome.orderId);
    ended.set(line.outcome.orderId, line);
    dropOldest(ended);
  }
}

function dropOldest(entries: Map<string, unknown>): void {
  if (entries.size <= maxOutcomes) return;
  const [oldest] = entries.keys();
  if (oldest !== undefined) entries.delete(oldest);
}

function textOf(begun: Map<string, Begin>, ended: Map<string, End>): string {
  return [...ended.values(), ...begun.values()].map((line) => `${JSON.stringify(line)}\n`).join('');
}

async function openToAppend(filesystem: Filesystem, path: string): Promise<OpenFile> {
  try {
    return await filesystem.open(path, 'a', 0o600);
  } catch (error) {
    throw new MortarError('bad-input', `cannot write the journal in ${dirname(path)}`, { cause: error });
  }
}
