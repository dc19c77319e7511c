// Limits the connections of a server, so one client cannot block the others. At the limit, the connection with the oldest request is
// closed.
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Server, Socket } from 'node:net';

/** The total size of responses that clients have not read yet. Enough for about a hundred large ones. */
const mostUnreadBytes = 128 * 1024 ** 2;

interface Connection {
  readonly socket: Socket;
  /** The newest response. Null before the first request. */
  readonly response: ServerResponse | null;
}

const lasting = new WeakSet<ServerResponse>();

/** Protects the connection of `response` until the response ends. For event streams, whose clients send no further requests. */
export function keepConnection(response: ServerResponse): void {
  lasting.add(response);
}

/** Limits the connections of `server` (HTTP or HTTPS) to `most`. */
export function keepPortFree(server: Server, most: number): void {
  /** Ordered by the time of the last request. */
  const connections = new Map<unknown, Connection>();

  function giveWay(): void {
    for (const { socket, response } of connections.values()) {
      if (response !== null && !response.closed && lasting.has(response)) continue;
      return void socket.destroy();
    }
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
    connections.set(key, { socket, response: null });
    socket.once('close', () => connections.delete(key));
    if (connections.size > most) giveWay();
  });
  server.on('request', (request: IncomingMessage, response: ServerResponse) => {
    const key = keyOf(request.socket);
    const known = connections.get(key);
    if (known === undefined) return;
    connections.delete(key);
    connections.set(key, { ...known, response });
    if (connections.size > most / 10) cutOffUnread();
  });
}

/** Returns a common key for a TCP connection and the TLS socket on it, which are two objects. */
function keyOf(socket: Socket): unknown {
  return socket.remotePort === undefined ? socket : `${socket.remoteAddress} ${socket.remotePort}`;
}
