// Server-sent events that name the changed topics. They contain no data: each client requests only what it shows.
import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { callerNetwork } from '../../../shared/lib/ip-network.ts';
import type { Change } from '../../../shared/model/change.ts';
import { settlesWithin } from '../../../shared/runtime/delay.ts';
import { keepConnection } from '../../../shared/runtime/keep-port-free.ts';
import type { Coordination } from '../../loop/coordination.ts';
import type { Caller } from '../callers.ts';
import { type Api, callerOf, routesOf } from '../typed-instance.ts';

/** A tenth of the maximum number of connections. */
const maxListeners = 100;
/** Enough for several minutes of events, besides the buffer of the connection. A client that is further behind has stopped reading. */
const maxWaitingBytes = 16 * 1024;

/** Time limit for clients to finish reading when the API closes. */
const endLimitMs = 1_000;

interface Listener {
  readonly who: string;
  readonly answer: ServerResponse;
}

const description = `\`event: changed\` is sent at most once per second, with \`data: {"revision": 17, "topics": ["servers"]}\`: the topics that have changed since the last event. The first event has all topics. Request the new data from the operations of these topics.

\`event: alive\` is sent every five seconds. After fifteen seconds without an event, the connection is lost: connect again.`;

const Events = Type.Unsafe<Readable>({ type: 'string' });

export function addEventRoutes(api: Api, { changes }: Coordination) {
  const routes = routesOf(api, 'health');

  /** Oldest first. */
  const streams = new Map<Readable, Listener>();
  const end = (stream: Readable) => {
    if (streams.delete(stream)) stream.push(null);
  };
  // Open event streams would keep the API from closing.
  api.addHook('preClose', async () => {
    const answers = [...streams.values()].map(({ answer }) => once(answer, 'close'));
    for (const stream of streams.keys()) end(stream);
    // Closing the connection now would cut off the end of a response.
    await settlesWithin(Promise.all(answers), endLimitMs);
  });

  /**
   * Makes room for `who` by closing the oldest stream of the caller with the most streams. Throws if that caller has no larger share than
   * `who`.
   */
  function makeRoom(who: string): void {
    const byListener = Map.groupBy(streams, ([, listener]) => listener.who);
    const [most = []] = [...byListener.values()].sort((a, b) => b.length - a.length);
    const own = byListener.get(who)?.length ?? 0;
    const [oldest] = most;
    if (oldest === undefined || most.length <= own + 1) {
      const problem = `the limit of ${maxListeners} open event streams is reached: close some, for example unused pages`;
      throw new MortarError('rate-limited', problem);
    }
    end(oldest[0]);
  }

  return [
    routes.get('/v1/events', {
      operationId: 'followEvents',
      role: 'viewer',
      summary: 'Stream notices of changed data as server-sent events',
      description,
      response: { 200: { description: 'Events', content: { 'text/event-stream': { schema: Events } } } },
      exposeHeadRoute: false,
      handler(request, reply) {
        const who = listenerOf(callerOf(request));
        if (streams.size >= maxListeners) makeRoom(who);
        const stream = new Readable({ highWaterMark: maxWaitingBytes, read() {} });
        streams.set(stream, { who, answer: reply.raw });
        keepConnection(reply.raw);
        const leave = changes.follow((change) => {
          if (!streams.has(stream)) return;
          if (!request.isStillAllowed()) end(stream);
          else if (!stream.push(eventOf(change))) stream.destroy();
        });
        stream.once('close', () => {
          streams.delete(stream);
          leave();
        });
        void reply.headers({ 'content-type': 'text/event-stream', connection: 'close' });
        // Disables the buffering of nginx, which would delay events.
        void reply.header('x-accel-buffering', 'no');
        return stream;
      },
    }),
  ];
}

/** Anonymous callers from one network share an identity. */
function listenerOf({ name, address, isAnonymous }: Caller): string {
  return isAnonymous === true ? `? ${callerNetwork(address ?? '')}` : name;
}

function eventOf(change: Change | null): string {
  return change === null ? 'event: alive\ndata:\n\n' : `event: changed\ndata: ${JSON.stringify(change)}\n\n`;
}
