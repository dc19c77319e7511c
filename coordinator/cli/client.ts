// A client of the API. It turns every failure into one sentence for the user: no connection, not a coordinator, or the error from the
// coordinator. Responses have the types of the API's views.
import { isErrorCode, MortarError } from '../../shared/lib/errors.ts';
import { pathOf } from '../../shared/lib/json-pointer.ts';
import type { AnswerOf, BodyOf, ChangeMethod, ItemOf, PathOf } from '../api/contract.ts';
import type { Problem } from '../api/errors.ts';
import { type Answered, exchange, openExchange, type Request } from './exchange.ts';
import { readAddress, readFingerprint, readToken } from './read-access.ts';
import { isOnThisMachine, whyUnreachable } from './why-unreachable.ts';

/** Requests take a few ms. After this time the coordinator is considered hanging. */
const usualTimeoutMs = 30_000;
/** The maximum page size of the API. The limit on pages (100,000 items in all) ends a list even if the server never does. */
export const pageLimit = 500;
const maxPages = 200;
/** A coordinator sends an event at least every five seconds. */
const silenceMs = 15_000;

const emptyToken =
  'the token (MORTAR_TOKEN) is empty; to create one, run on the coordinator host: mortar token create NAME';

export type Query = Record<string, string | number | undefined>;

/** One page of a list. */
export interface Page<T> {
  readonly items: T[];
  readonly next: string | null;
}

export interface Client {
  get<Path extends PathOf<'GET'>>(path: Path, query?: Query): Promise<AnswerOf<'GET', Path>>;
  /** Returns the items of all pages. */
  list<Path extends PathOf<'GET'>>(path: Path, query?: Query): Promise<ItemOf<Path>[]>;
  send<M extends ChangeMethod, Path extends PathOf<M>>(
    method: M,
    path: Path,
    body: NoInfer<BodyOf<M, Path>>,
    query?: Query,
  ): Promise<AnswerOf<M, Path>>;
  /**
   * Calls `hear` for each change, and every few seconds as a sign of life. Resolves when the coordinator ends the stream, and rejects if
   * the connection fails. `signal` ends it.
   */
  listen(hear: () => void, signal: AbortSignal): Promise<void>;
  /** Returns a client whose requests all fail once `limitMs` have passed from now. */
  within(limitMs: number): Client;
}

export interface SingleClient extends Client {
  /** Whether the coordinator can make changes. Rejects if none answers. */
  isReady(signal: AbortSignal): Promise<boolean>;
  within(limitMs: number): SingleClient;
}

/** Token and fingerprint are missing on the coordinator's own host. */
export interface Credentials extends Pick<Request, 'token' | 'fingerprint' | 'isStrict'> {
  /** Called with a warning if there is no certificate to compare with the fingerprint. Without it, that is an error. */
  readonly warn?: ((sentence: string) => void) | undefined;
  /** Called with a warning for each answer that is not from the leader of a group. */
  readonly warnOfNoLeader?: (sentence: string) => void;
  /** Called with the URLs of the group after each answer of a leader or a single coordinator that has shown its certificate. */
  readonly learn?: ((urls: readonly string[]) => Promise<void>) | undefined;
  /** What to say if there is no coordinator at the address, instead of how the connection failed. */
  readonly absence?: string | undefined;
  /** Returns what the user has typed for a field of a request, such as `--reason`. Null if errors should name the field. */
  readonly optionOf?: (field: string) => string | null;
}

/** Returns a client of the coordinator at `address`. Throws MortarError('bad-input') for an invalid address. */
export function createClient(address: string, settings: Credentials = {}, limitMs?: number): SingleClient {
  const { token, fingerprint, warn, isStrict = false, absence, optionOf = () => null } = settings;
  const endsAt = limitMs === undefined ? null : Date.now() + limitMs;
  const url = readAddress(address);
  const credentials = { token: readToken(token), fingerprint: readFingerprint(fingerprint), isStrict };
  const base = url.href.replace(/\/+$/, '');
  // Connections on this host have no certificate either, but no other host can take their place.
  if (credentials.fingerprint !== undefined && url.protocol === 'http:' && !isOnThisMachine(url)) {
    const wanted = base.replace(/^http/, 'https');
    const problem = `${base} has no certificate to compare with the fingerprint; write ${wanted}, or leave out the fingerprint`;
    if (warn === undefined) throw new MortarError('bad-input', problem);
    warn(problem);
  }
  /** The coordinator may be below a path of a proxy. */
  const prefix = url.protocol === 'unix:' ? '' : url.pathname.replace(/\/+$/, '');

  async function ask(method: string, path: string, body?: unknown, signal?: AbortSignal): Promise<Answered> {
    const timeoutMs = endsAt === null ? usualTimeoutMs : Math.max(0, endsAt - Date.now());
    const wanted = { method, path: prefix + path, body, ...credentials, timeoutMs, signal };
    return await exchange(url, wanted).catch(async (error) => {
      if (error instanceof MortarError || signal?.aborted) throw error;
      const why = absence ?? (await whyUnreachable(url, base, error, limitMs ?? timeoutMs, method !== 'GET'));
      throw new MortarError('command-failed', why, { cause: error });
    });
  }

  let caller: Promise<Answered> | undefined;
  /** Any program may answer with JSON. A coordinator names itself, but proxies replace the name. Throws if it is unclear. */
  async function isCoordinator({ server }: Answered): Promise<boolean> {
    if (server === 'mortar') return true;
    caller ??= ask('GET', '/v1/caller');
    const answered = await caller;
    if (answered.status >= 500) throw foreign(base, answered);
    const { name, role, code } = (parse(base, answered) ?? {}) as Record<string, unknown>;
    return (typeof name === 'string' && typeof role === 'string') || isErrorCode(code);
  }

  async function request<T>(method: string, path: string, body?: unknown): Promise<T> {
    const answered = await ask(method, path, body);
    const value = parse(base, answered);
    if (answered.status === 401 && token !== undefined && credentials.token === undefined)
      throw new MortarError('unauthenticated', emptyToken);
    if (answered.status >= 300) {
      const refusal = refusalOf(base, answered, value, optionOf);
      const isAnonymous = credentials.token === undefined && url.protocol !== 'unix:';
      if (!isAnonymous || ![401, 403].includes(answered.status) || !isOnThisMachine(url)) throw refusal;
      throw new MortarError(refusal.code, `${refusal.message}\n${onSocket(base)}`);
    }
    const isKnown = await isCoordinator(answered).catch((error) => {
      // The change has been made, and its answer may contain a secret that is only shown once.
      if (method !== 'GET') return true;
      throw error;
    });
    if (!isKnown) throw foreign(base, answered);
    if (answered.follower !== undefined)
      settings.warnOfNoLeader?.(`no leader answers; the data of ${answered.follower} may be out of date`);
    // The last coordinator of a group names no members, and may itself be a learned one.
    else if (url.protocol === 'https:')
      await settings.learn?.([...new Set([...(answered.members ?? []), url.href.replace(/\/$/, '')])].sort());
    return value as T;
  }

  const get = <T>(path: string, query: Query = {}) => request<T>('GET', withQuery(path, query));

  return {
    get,
    async list<T>(path: string, query: Query = {}): Promise<T[]> {
      const items: T[] = [];
      let cursor: string | undefined;
      for (let count = 0; count < maxPages; count += 1) {
        const { items: more, next } = await get<Page<T>>(path, { ...query, limit: pageLimit, cursor });
        items.push(...more);
        if (next === null) break;
        cursor = next;
      }
      return items;
    },
    send: (method, path, body, query = {}) => request(method, withQuery(path, query), body),
    async isReady(signal) {
      const answered = await ask('GET', '/readyz', undefined, signal);
      const { status, code } = (parse(base, answered) ?? {}) as Record<string, unknown>;
      if (status !== 'ready' && status !== 'not-ready' && !isErrorCode(code)) throw foreign(base, answered);
      return status === 'ready';
    },
    within: (ms) => createClient(address, settings, ms),
    async listen(hear, signal) {
      const wanted = { method: 'GET', path: `${prefix}/v1/events`, ...credentials };
      const response = await openExchange(url, wanted, signal);
      if (response.statusCode !== 200) response.destroy(new Error(`status ${response.statusCode}`));
      response.setTimeout(silenceMs, () => response.destroy(new Error('silence')));
      for await (const _ of response) hear();
    },
  };
}

function parse(base: string, answered: Answered): unknown {
  try {
    return JSON.parse(answered.text);
  } catch (error) {
    throw foreign(base, answered, error);
  }
}

function refusalOf(
  base: string,
  answered: Answered,
  value: unknown,
  optionOf: (field: string) => string | null,
): MortarError {
  const { code, detail, reasons = [], errors = [] } = (value ?? {}) as Partial<Problem>;
  if (typeof detail !== 'string' || !isErrorCode(code)) {
    return foreign(base, answered);
  }
  const typed = errors.reduce((text, { pointer, detail: problem }) => {
    const [field = ''] = pathOf(pointer);
    return text.replace(`${field} ${problem}`, () => `${optionOf(field) ?? field} ${problem}`);
  }, detail);
  return new MortarError(code, reasons.length > 0 ? reasons.join('\n') : typed);
}

/** On the coordinator host, the port requires a token, but the socket does not. */
function onSocket(base: string): string {
  return `You are connected to ${base} without a token. On the coordinator host, use its socket, which needs none: export MORTAR_URL=unix:/run/mortar-coordinator/api.sock`;
}

/** Returns the error for an answer that no coordinator has sent. */
function foreign(base: string, { status, server }: Answered, cause?: unknown): MortarError {
  const program = server === undefined ? '' : ` (${server.slice(0, 60)})`;
  const sentence = [502, 503, 504].includes(status)
    ? `the proxy${program} at ${base} cannot reach the coordinator: it returned status ${status}; see: systemctl status mortar-coordinator`
    : `${base} is not a coordinator: another program${program} answered with status ${status}; check --url, MORTAR_URL or your context`;
  return new MortarError('bad-output', sentence, { cause });
}

function withQuery(path: string, query: Query): string {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(query))
    if (value !== undefined) parameters.set(name, String(value));
  return parameters.size === 0 ? path : `${path}?${parameters}`;
}
