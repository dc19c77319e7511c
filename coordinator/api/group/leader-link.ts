// A follower's connection to the leader. Every request ends soon if the leader hangs or loses its lease.
import type { IncomingMessage } from 'node:http';
import { Agent } from 'node:https';
import type { Clock, Timer } from '../../../shared/runtime/clock.ts';
import type { Leadership } from '../../loop/leadership.ts';
import type { OwnMember } from '../../standby/own-member.ts';
import { type PeerRequest, requestPeer } from '../../standby/peer-request.ts';

export interface GroupEdges {
  readonly member: Pick<OwnMember, 'self' | 'tls' | 'coordinators'>;
  readonly leadership: Pick<Leadership, 'isLeading' | 'group'>;
}

/** The status with which a coordinator refuses a request of another one without acting on it. */
export const misdirected = 421;

export type LeaderAnswer =
  /** `body` is null for an event stream, which is still to be read from `response`. */
  | { readonly kind: 'answered'; readonly response: IncomingMessage; readonly body: Buffer | null }
  /** After `unsent`, the leader has certainly not acted. After `lost`, it may have. */
  | { readonly kind: 'unsent' | 'lost'; readonly why: string };

export interface LeaderLink {
  ask(request: Pick<PeerRequest, 'method' | 'path' | 'headers' | 'body'>): Promise<LeaderAnswer>;
  /** Calls `act` once the current leader has been replaced or lost, or a missing one is there. */
  afterChange(act: () => void): Timer;
  close(): void;
}

/**
 * How long the leader may be silent, in ms. A read may wait 5 s for reports, and a stream as long for an event. Prometheus gives up after 10 s,
 * and the command after 30 s.
 */
const silenceMs = { connection: 4_000, read: 8_000, change: 25_000 };
const lookEveryMs = 500;
/** For the last answers of a leader that steps down. */
const graceMs = 1_000;
/** Shorter than the time for which the leader keeps an idle connection. */
const idleMs = 30_000;

export function isRead(method: string): boolean {
  return method === 'GET' || method === 'HEAD';
}

export function createLeaderLink({ member, leadership }: GroupEdges, clock: Clock): LeaderLink {
  const pool = new Agent({ keepAlive: true, maxFreeSockets: 16, timeout: idleMs });

  function afterChange(act: () => void): Timer {
    const { leader } = leadership.group();
    let timer = clock.after(lookEveryMs, function look(): void {
      timer =
        leadership.group().leader === leader ? clock.after(lookEveryMs, look) : clock.after(graceMs, act);
    });
    return { cancel: () => timer.cancel() };
  }

  function createWatchdog() {
    const ended = new AbortController();
    const end = (): void => ended.abort();
    const change = afterChange(end);
    let silence = clock.after(silenceMs.connection, end);
    return {
      signal: ended.signal,
      allow(ms: number): void {
        silence.cancel();
        silence = clock.after(ms, end);
      },
      cancel(): void {
        for (const timer of [change, silence]) timer.cancel();
      },
    };
  }

  return {
    afterChange,
    close: () => pool.destroy(),
    async ask(request) {
      const leader = member.coordinators().find(({ name }) => name === leadership.group().leader);
      if (leader === undefined) return { kind: 'unsent', why: 'the coordinators have no leader' };
      const watchdog = createWatchdog();
      // Only a new connection shows that a change has not reached a dead leader.
      const [agent, limitMs] = isRead(request.method)
        ? [pool, silenceMs.read]
        : [undefined, silenceMs.change];
      let failure: 'unsent' | 'lost' = 'unsent';
      const onSend = (): void => {
        failure = 'lost';
        watchdog.allow(limitMs);
      };
      try {
        const peer = { ...leader, port: leader.peerPort, tls: member.tls };
        const response = await requestPeer(peer, { ...request, agent, onSend, signal: watchdog.signal });
        response.once('close', watchdog.cancel);
        if (response.headers['content-type'] === 'text/event-stream') {
          response.pause().on('data', () => watchdog.allow(limitMs));
          return { kind: 'answered', response, body: null };
        }
        const { socket } = response;
        const body = Buffer.concat(await response.toArray());
        // A refused body may never be sent completely.
        if (agent === undefined) socket.destroy();
        if (response.statusCode === misdirected) return { kind: 'unsent', why: body.toString() };
        return { kind: 'answered', response, body };
      } catch {
        watchdog.cancel();
        return { kind: failure, why: `the leader ${leader.name} does not answer on port ${leader.peerPort}` };
      }
    },
  };
}
