// Client of the privileged process: one JSON object per line over a unix socket. It connects on the first request and stays connected.
// After a disconnect the next request reconnects.
import { once } from 'node:events';
import { createConnection, type Socket } from 'node:net';
import type { TSchema } from 'typebox';
import { isErrorCode, MortarError } from '../shared/lib/errors.ts';
import { Compile } from '../shared/model/compile.ts';
import type { Outcome } from '../shared/model/plan/order.ts';
import type { HealInquiry } from '../shared/model/report/heal-entries.ts';
import type { SignedBundle, SignedOrder } from '../shared/protocol/messages.ts';
import {
  type LookName,
  type LookValue,
  lookValues,
  type PrivilegedRequest,
  PrivilegedResponse,
} from '../shared/protocol/privileged.ts';
import { describeMismatch, parseIfValid } from '../shared/protocol/valid-json.ts';
import type { Clock, Timer } from '../shared/runtime/clock.ts';

export interface PrivilegedClient {
  /**
   * Returns the section `name` as root sees it. Throws MortarError: 'privileged-unavailable' if the process is unavailable or too slow,
   * 'bad-output' if the response does not match the schema, else the code in the response.
   */
  look<K extends LookName>(name: K): Promise<LookValue<K>>;
  /**
   * The ticket to name in the next order, from the newest look. Undefined while the process is unavailable.
   */
  ticket(): string | undefined;
  /** Passes on a signed order and returns its outcome. Throws as `look` does; the result of the order is unknown then. */
  order(order: SignedOrder): Promise<Outcome>;
  /** Passes on a signed bundle; resolves when it was accepted. Throws as `look` does. */
  configure(bundle: SignedBundle): Promise<void>;
  /** Keeps the firewall rules of `generation`, which are on trial. Throws as `look` does. */
  confirm(generation: number): Promise<void>;
  /** Resolves when the next look at the bricks has the answer. Throws as `look` does. */
  inspect(inquiry: HealInquiry): Promise<void>;
  close(): void;
}

/** A healthy glusterd may not respond for 10 s while it starts a rebalance. */
const lookLimitMs = 30_000;
/** Most orders take 225 s at most (150 s for the gluster command and three looks of 25 s), and may wait for two others. */
const orderLimitMs = 660_000;
/** Above the normal maximum of ten looks and eight orders at a time. */
const maxInFlight = 20;
/** In characters; larger than any section that fits in a report. */
const maxLineLength = 4 * 1024 * 1024;

const validResponse = Compile(PrivilegedResponse);

type Answer = Exclude<PrivilegedResponse, { kind: 'error' }>;

interface Waiting {
  resolve(answer: Answer): void;
  reject(error: MortarError): void;
  timer: Timer;
}

/** The part of a socket that is used. */
export interface Connection {
  setEncoding(encoding: 'utf8'): unknown;
  on(event: 'data', handler: (text: string) => void): unknown;
  on(event: 'error' | 'close', handler: () => void): unknown;
  write(text: string): unknown;
  destroy(): unknown;
}

/** Creates a client of the process that listens at `socketPath`. Does no I/O before the first request. */
export function createPrivilegedClient(
  socketPath: string,
  clock: Clock,
  open: (path: string) => Promise<Connection> = openSocket,
): PrivilegedClient {
  const waiting = new Map<number, Waiting>();
  let connecting: Promise<Connection> | null = null;
  let connected: Connection | null = null;
  let nextId = 0;
  let ticket: string | undefined;

  function connect(): Promise<Connection> {
    connecting ??= open(socketPath).then((socket) => {
      connected = socket;
      let rest = '';
      socket.setEncoding('utf8');
      socket.on('data', (text: string) => {
        const lines = (rest + text).split('\n');
        rest = lines.pop() ?? '';
        for (const line of lines) receive(line);
        // A peer that never ends its line is not the privileged process; pending calls fail on close.
        if (rest.length > maxLineLength) socket.destroy();
      });
      socket.on('error', () => socket.destroy());
      socket.on('close', () => forget(unavailable('the privileged process closed the connection')));
      return socket;
    });
    connecting.catch((cause: unknown) => forget(unavailable(`no response at ${socketPath}`, cause)));
    return connecting;
  }

  function forget(reason: MortarError): void {
    connecting = null;
    connected = null;
    ticket = undefined;
    for (const each of waiting.values()) each.reject(reason);
  }

  function receive(line: string): void {
    const response = parseIfValid(validResponse, line);
    if (response?.kind === 'seen') ticket = response.ticket;
    const asker = response && waiting.get(response.id);
    // The caller may have stopped waiting. An invalid line has no caller.
    if (!asker) return;
    if (response.kind === 'error')
      asker.reject(
        new MortarError(isErrorCode(response.code) ? response.code : 'internal', response.message),
      );
    else asker.resolve(response);
  }

  async function ask(request: Request, limitMs: number): Promise<Answer> {
    if (waiting.size >= maxInFlight)
      throw unavailable(`the limit of ${maxInFlight} pending requests is reached`);
    const id = nextId++;
    const answer = new Promise<Answer>((resolve, reject) => {
      const timer = clock.after(limitMs, () =>
        reject(unavailable(`no response from the privileged process within ${limitMs / 1000}s`)),
      );
      waiting.set(id, { resolve, reject, timer });
    });
    connect().then(
      (socket) => socket.write(`${JSON.stringify({ id, ...request })}\n`),
      // All callers were already notified.
      () => {},
    );
    try {
      return await answer;
    } finally {
      waiting.get(id)?.timer.cancel();
      waiting.delete(id);
    }
  }

  async function askFor<K extends Answer['kind']>(kind: K, request: Request, limitMs = lookLimitMs) {
    const answer = await ask(request, limitMs);
    if (answer.kind === kind) return answer as Answer & { kind: K };
    const sentence = `unexpected response "${answer.kind}" of the privileged process to "${request.kind}"`;
    throw new MortarError('bad-output', sentence);
  }

  return {
    look: async (name) => checkLook(name, await ask({ kind: 'look', look: name }, lookLimitMs)),
    ticket: () => ticket,
    order: async (order) => (await askFor('outcome', { kind: 'order', order }, orderLimitMs)).outcome,
    configure: async (bundle) => void (await askFor('taken', { kind: 'bundle', bundle })),
    confirm: async (generation) => void (await askFor('taken', { kind: 'confirm', generation })),
    inspect: async (inquiry) => void (await askFor('taken', { kind: 'inspect', inquiry })),
    close: () => connected?.destroy(),
  };
}

/** Without its ID. */
type Request<R = PrivilegedRequest> = R extends unknown ? Omit<R, 'id'> : never;

async function openSocket(path: string): Promise<Socket> {
  const socket = createConnection(path);
  await once(socket, 'connect');
  return socket;
}

function checkLook<K extends LookName>(name: K, answer: Answer): LookValue<K> {
  const validator = Compile(lookValues[name] as TSchema);
  if (answer.kind === 'seen' && validator.Check(answer.value)) return answer.value as LookValue<K>;
  const value = answer.kind === 'seen' ? answer.value : answer;
  const sentence = describeMismatch(`what the privileged process saw as ${name}`, validator, value);
  throw new MortarError('bad-output', sentence);
}

function unavailable(message: string, cause?: unknown): MortarError {
  return new MortarError('privileged-unavailable', message, cause === undefined ? {} : { cause });
}
