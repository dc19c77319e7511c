// Copies both databases, and the shared settings, through the port between the coordinators. intents.db names its position in the log, so the receiver continues from
// there. cache.db has the usage history, without which a takeover would lose the forecasts.
import { X509Certificate } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { mkdir, mkdtempDisposable, open, rm } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import type { TLSSocket } from 'node:tls';
import { MortarError } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import { type Coordinator, groupDirectory } from '../../store/group.ts';
import { acceptCopies, databaseNames } from '../../store/replace-state.ts';
import { readerOf } from '../../store/stored-json.ts';
import type { LogPosition } from '../../store/writes.ts';
import type { MutualTls } from '../own-member.ts';
import { requestPeer } from '../peer-request.ts';
import { makeOffer, Offer } from '../settings/hand-over.ts';
import type { GroupHost } from './group-host.ts';

const greetingLimitMs = 3_000;
/** For 600 MB at 1 MB/s. */
const downloadLimitMs = 10 * minuteMs;

/** The answers to GET requests of other members, by path. */
export type PeerAnswers = Record<string, () => Promise<string | Readable>>;

export async function serveCopies({ store, config, running }: GroupHost): Promise<PeerAnswers> {
  const copies = join(groupDirectory(config.state_directory), 'copies');
  await rm(copies, { recursive: true, force: true });

  /** The file is deleted while it is open, so its space is free as soon as the download ends in any way. */
  async function stream(copy: (file: string) => Promise<unknown>): Promise<Readable> {
    await mkdir(copies, { recursive: true });
    await using directory = await mkdtempDisposable(`${copies}/`);
    const file = join(directory.path, 'copy.db');
    await copy(file);
    return (await open(file)).createReadStream();
  }

  return {
    '/peer/greeting': async () => '',
    '/peer/position': async () => JSON.stringify(store.sharedLog.position()),
    '/peer/settings': async () => JSON.stringify(await makeOffer(running())),
    '/peer/intents.db': () => stream(store.copyIntents),
    '/peer/cache.db': () => stream(store.copyCache),
  };
}

/** Resolves with the certificate of `peer` if it runs with a database that has the holder of `tls` in its group. */
export async function greetPeer(peer: Coordinator, tls: MutualTls): Promise<string> {
  const response = await get(peer, tls, 'greeting', greetingLimitMs);
  const { raw } = (response.socket as TLSSocket).getPeerCertificate();
  response.resume();
  return new X509Certificate(raw).toString();
}

export async function askPosition(peer: Coordinator, tls: MutualTls): Promise<LogPosition | null> {
  return JSON.parse(await text(await get(peer, tls, 'position', greetingLimitMs)));
}

export async function downloadOffer(peer: Coordinator, tls: MutualTls): Promise<Offer> {
  const response = await get(peer, tls, 'settings', minuteMs);
  return readerOf(Offer)(await text(response), `the settings of ${peer.name}`);
}

export async function downloadDatabases(peer: Coordinator, tls: MutualTls, incoming: string): Promise<void> {
  try {
    for (const name of databaseNames) {
      const response = await get(peer, tls, name, downloadLimitMs);
      await pipeline(response, createWriteStream(join(incoming, name), { mode: 0o600, flush: true }));
    }
    acceptCopies(incoming);
  } catch (cause) {
    throw new MortarError('command-failed', `cannot copy the databases of ${peer.name}`, { cause });
  }
}

async function get(
  { name, host, peerPort: port, fingerprint }: Coordinator,
  tls: MutualTls,
  what: string,
  limitMs: number,
): Promise<IncomingMessage> {
  try {
    const signal = AbortSignal.timeout(limitMs);
    const response = await requestPeer(
      { host, port, tls, fingerprint },
      { method: 'GET', path: `/peer/${what}`, signal },
    );
    if (response.statusCode === 200) return response;
    throw new Error(`status ${response.destroy().statusCode}`);
  } catch (cause) {
    throw new MortarError(
      'command-failed',
      `${name} does not answer at ${host}, port ${port}; check the firewall and its log`,
      { cause },
    );
  }
}
