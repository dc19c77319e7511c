// What a helper can see and do in its pool: send files to all peers, read their answers, and see whether the bricks have changed.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { MortarError } from '../../../../../shared/lib/errors.ts';
import { delay } from '../../../../../shared/runtime/delay.ts';
import { tryOrNull } from '../../../../../shared/runtime/failures.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { nameOf } from '../../../gluster/brick-sets.ts';
import { runGluster } from '../../../gluster/gluster-cli.ts';
import { findBrickProcess } from '../../../gluster/gluster-processes.ts';
import { parseGlusterdInfo } from '../../../gluster/parse-store.ts';
import { readGraph, type WholeGraph } from '../../../mount/volume-graph.ts';
import { type Answer, type HoldFiles, openHoldFiles, type Request } from '../files.ts';
import type { Helper } from '../start-helper.ts';
import type { Directory } from './directory.ts';

export const pollMs = 20;
/** The leader and the others write every few seconds while they work. */
export const beatMs = 5_000;
/** glusterd copies at most 1 MiB. */
const pieceBytes = 900_000;
const sendLimitMs = 30_000;

/** What the leader tells the others, in order. Each signal is answered. */
export type Message =
  | Directory
  | { readonly removed: string; readonly gfid: string }
  | { readonly signal: 'sync' | 'drain' | 'publish' | 'release' }
  | { readonly signal: 'keep'; readonly sparesOpenFiles: boolean }
  /** `roots` are the directories that clients have mounted. */
  | {
      readonly signal: 'arm';
      readonly roots: readonly string[];
      readonly limitMs: number;
      readonly isHeld: boolean;
    };

export interface Pool extends Helper {
  readonly files: HoldFiles;
  readonly request: Request;
}

export function filesOf(helper: Helper): HoldFiles {
  return openHoldFiles({ ...helper, filesystem: systemFilesystem }, helper.volumeId);
}

/** Has glusterd copy one of its files to all connected peers. It copies one at a time in the whole pool, and refuses others meanwhile. */
export async function send(path: string): Promise<void> {
  for (const giveUpAt = performance.now() + sendLimitMs; ; await delay(10 + 60 * Math.random())) {
    const args = ['system::', 'copy', 'file', `/${basename(path)}`];
    const { code, stderr, stdout } = await runGluster(args, sendLimitMs, { runCommand, command: 'gluster' });
    if (code === 0) return;
    if (performance.now() > giveUpAt)
      throw new MortarError(
        'command-failed',
        `glusterd cannot reach its peers: ${(stderr || stdout).trim()}`,
      );
  }
}

/** Polls until `look` returns something else than null or false. Null after `limitMs`. */
export async function poll<T>(
  limitMs: number,
  look: () => Promise<T | null | false> | T | null | false,
  everyMs = pollMs,
): Promise<T | null> {
  for (const giveUpAt = performance.now() + limitMs; ; await delay(everyMs)) {
    const found = await look();
    if (found !== null && found !== false) return found;
    if (performance.now() > giveUpAt) return null;
  }
}

function piecePath({ storeDirectory, files, request }: Pool, number: number): string {
  return join(storeDirectory, `${files.prefix}piece.${request.id}.${number}`);
}

export interface Outbox {
  /** Sends the messages so far if they are many, or if the others have not heard from the leader for a while. */
  add(...messages: Message[]): Promise<void>;
  /** Sends them now. Returns the number of all pieces. */
  flush(): Promise<number>;
}

/** The messages are lines of JSON, cut into numbered pieces. */
export function openOutbox(pool: Pool): Outbox {
  let [text, pieces, sentAt] = ['', 0, performance.now()];

  async function flush(): Promise<number> {
    let bytes = Buffer.from(text);
    text = '';
    do {
      const path = piecePath(pool, pieces);
      writeFileSync(path, gzipSync(bytes.subarray(0, pieceBytes), { level: 1 }), { mode: 0o600 });
      await send(path);
      pieces += 1;
      bytes = bytes.subarray(pieceBytes);
    } while (bytes.length > 0);
    sentAt = performance.now();
    return pieces;
  }

  return {
    flush,
    async add(...messages) {
      for (const message of messages) text += `${JSON.stringify(message)}\n`;
      if (text.length > pieceBytes / 2 || performance.now() - sentAt > beatMs) await flush();
    },
  };
}

/** Returns a function that returns the messages of the next piece, or null while that has not arrived completely. */
export function openInbox(pool: Pool): () => Message[] | null {
  let [rest, next] = [Buffer.alloc(0), 0];
  return () => {
    const piece = tryOrNull(() => gunzipSync(readFileSync(piecePath(pool, next))));
    if (piece === null) return null;
    // The leader may still be sending this one.
    rmSync(piecePath(pool, next - 1), { force: true });
    next += 1;
    const bytes = Buffer.concat([rest, piece]);
    const end = bytes.lastIndexOf('\n') + 1;
    rest = bytes.subarray(end);
    return bytes
      .toString('utf8', 0, end)
      .split('\n')
      .slice(0, -1)
      .map((line): Message => JSON.parse(line));
  };
}

/** Also those of earlier requests, which the leader may have sent after this server had given up. */
export async function removePieces({ storeDirectory, files, request }: Pool): Promise<void> {
  const names = readdirSync(storeDirectory).filter((name) => name.startsWith(`${files.prefix}piece.`));
  const { id } = (await files.request.read()) ?? {};
  for (const name of names)
    if (name.includes(request.id) || (id !== undefined && !name.includes(id)))
      rmSync(join(storeDirectory, name), { force: true });
}

/** The answers to this request, by server. */
export async function readAnswers({ storeDirectory, files, request }: Pool): Promise<Map<string, Answer>> {
  const start = `${files.prefix}answer.`;
  const answers = new Map<string, Answer>();
  for (const name of readdirSync(storeDirectory).filter((each) => each.startsWith(start))) {
    const answer = await files.answerOf(name.slice(start.length)).read();
    if (answer?.id === request.id) answers.set(name.slice(start.length), answer);
  }
  return answers;
}

export function graphOf({ request, storeDirectory }: Pool): Promise<WholeGraph> {
  return readGraph(request.volume, { filesystem: systemFilesystem, storeDirectory });
}

/** glusterd writes the volfile when all servers have started the new bricks, and then tells its clients. */
export async function hasSwitched(pool: Pool): Promise<boolean> {
  const graph = await graphOf(pool).catch(() => null);
  const arriving = nameOf(pool.request.arriving).toLowerCase();
  return graph?.bricks.some(({ spec }) => spec.toLowerCase() === arriving) ?? false;
}

/** Whether this server's glusterd has stored the new bricks, which it does before it starts them. */
export function hasBrickFiles({ storeDirectory, request: { volume, arriving } }: Pool): boolean {
  const name = nameOf(arriving).replaceAll('/', '-').toLowerCase();
  const names = tryOrNull(() => readdirSync(join(storeDirectory, 'vols', volume, 'bricks'))) ?? [];
  return names.some((each) => each.toLowerCase() === name);
}

/** Whether another change of the volume has begun. */
export async function isReplaced({ files, request }: Pool): Promise<boolean> {
  return ((await files.request.read()) ?? request).id !== request.id;
}

/** The bricks of `request.staying` on this server. */
export function ownBricksOf({ request, storeDirectory }: Pool): Request['staying'] {
  const { uuid } = parseGlusterdInfo(readFileSync(join(storeDirectory, 'glusterd.info'), 'utf8'));
  return request.staying.filter(({ hostUuid }) => hostUuid === uuid);
}

export async function processOf(
  { request }: Pool,
  brick: Request['staying'][number],
): Promise<number | null> {
  const edges = { filesystem: systemFilesystem, runDirectory: '/run/gluster', procDirectory: '/proc' };
  return (await findBrickProcess({ ...brick, volume: request.volume }, false, edges))?.pid ?? null;
}

/** Repeats `attempt` every ten seconds while it fails, and throws its last error. */
export async function patiently<T>(mostAttempts: number, attempt: () => Promise<T>): Promise<T> {
  for (let left = mostAttempts; left > 1; left -= 1) {
    const result = await attempt().then(
      (value) => ({ value }),
      () => null,
    );
    if (result !== null) return result.value;
    await delay(10_000);
  }
  return attempt();
}
