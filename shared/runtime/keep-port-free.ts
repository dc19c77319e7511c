// Limits the connections of a server, so one client cannot block the others. At the limit, the connection with the oldest request is
// closed.
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Server, Socket } from 'node:net';
import { memoize } from '../lib/memoize.ts';

/** The total size of responses that clients have not read yet. Enough for about a hundred large ones. */
const mostUnreadBytes = 128 * 1024 ** 2;

interface Connection {
  readonly socket: Socket;
  /** The newest response. Null before the first request. */
  response: ServerResponse | null;
  /** Higher for a later connect or request. */
  usedAt: number;
}

const lasting = new WeakSet<ServerResponse>();

/** Protects the connection of `response` until the response ends. For event streams, whose clients send no further requests. */
export function keepConnection(response: ServerResponse): void {
  lasting.add(response);
}

/** Limits the connections of `server` (HTTP or HTTPS) to `most`. */
export function keepPortFree(server: Server, most: number): void {
  const connections = new Map<unknown, Connection>();
  let uses = 0;

  function giveWay(): void {
    let oldest: Connection | undefined;
    for (const connection of connections.values()) {
      const { response, usedAt } = connection;
      if (response !== null && !response.closed && lasting.has(response)) continue;
      if (oldest === undefined || usedAt < oldest.usedAt) oldest = connection;
    }
    oldest?.socket.destroy();
  }

  function cutOffUnread(): void {
    const unread = [...connections.values()].map(({ socket, response }) => ({
      socket,
      bytes: response === null || response.closed ? 0 : response.writableLength,
    }));
    let all = unread.reduce((sum, { bytes }) => sum + bytes, 0);
    for (const { socket, bytes } of unread.sort((a, b) => b.bytes - a.bytes)) {
      if (all <= mostUnreadBytes) return;
      all -= bytes;
      socket.destroy();
    }
  }

  server.on('connection', (socket: Socket) => {
    const key = keyOf(socket);
    connections.set(key, { socket, response: null, usedAt: uses++ });
    socket.once('close', () => connections.delete(key));
    if (connections.size > most) giveWay();
  });
  server.on('request', (request: IncomingMessage, response: ServerResponse) => {
    const connection = connections.get(keyOf(request.socket));
    if (connection === undefined) return;
    connection.response = response;
    connection.usedAt = uses++;
    if (connections.size > most / 10) cutOffUnread();
  });
}

/** Returns a common key for a TCP connection and the TLS socket on it, which are two objects. */
const keyOf = memoize((socket: Socket): unknown =>
  socket.remotePort === undefined ? socket : `${socket.remoteAddress} ${socket.remotePort}`,
);
