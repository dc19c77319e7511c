// The unix socket, the only way to reach this process. The kernel restricts access to root and one group (mode 0660). Size and number of
// requests are limited, so a faulty agent cannot exhaust the machine.
import { once } from 'node:events';
import { chmod, chown, stat } from 'node:fs/promises';
import { createServer, type Socket } from 'node:net';
import { MortarError } from '../../../../shared/lib/errors.ts';
import type { PrivilegedResponse } from '../../../../shared/protocol/privileged.ts';
import type { Log } from '../../../../shared/runtime/log.ts';
import { type Answers, answerRequest, parseRequest } from './answer-request.ts';
import { createLineReader } from './read-lines.ts';

/** An order with 1,000 bricks is about 150 KiB, and its text is escaped once more in the request. */
const maxLineBytes = 512 * 1024;
/** An agent uses one connection, or two during a restart. The rest is for manual debugging. */
const maxConnections = 4;
/**
 * Looks and orders have separate limits, so hanging looks cannot block orders. Looks: ten from the agent, and some from the doctor.
 * Orders: twice the number that may wait, so the excess gets a specific error. Bundles: the number that may wait. Confirmations: one at a
 * time. More requests mean that a caller does not wait for responses.
 */
const maxInFlight = { look: 12, order: 16, bundle: 4, confirm: 2, inspect: 2 };
/** Limit for unread responses to a slow client: a few of the largest. */
const maxUnreadBytes = 16 * 1024 * 1024;

export interface SocketEdges {
  path: string;
  /** The group that may connect; the owner is the user of this process. */
  groupId: number;
  log: Log;
  answers: Answers;
}

/** Listens on the socket until the returned function is called. Throws MortarError('conflict') if the path is in use. */
export async function serveSocket(edges: SocketEdges): Promise<() => Promise<void>> {
  const connections = new Set<Socket>();
  const inFlight = { look: 0, order: 0, bundle: 0, confirm: 0, inspect: 0 };

  function accept(socket: Socket): void {
    if (connections.size >= maxConnections) {
      refuse(edges.log, socket, 'too-large', `the limit of ${maxConnections} connections is reached`);
      return;
    }
    connections.add(socket);
    const lines = createLineReader(maxLineBytes);
    socket.on('close', () => connections.delete(socket));
    socket.on('error', (error) => edges.log.warn({ error }, 'connection to the socket failed'));
    socket.on('data', (chunk: Buffer) => {
      const read = lines.push(chunk);
      for (const line of read ?? []) {
        if (socket.writableEnded) return;
        handle(socket, line);
      }
      if (read === null)
        refuse(edges.log, socket, 'too-large', `a line is longer than ${maxLineBytes} bytes`);
    });
  }

  function handle(socket: Socket, line: string): void {
    const request = parseRequest(line);
    if (!request) {
      refuse(edges.log, socket, 'bad-message', 'not a request');
      return;
    }
    const { id, kind } = request;
    if (inFlight[kind] >= maxInFlight[kind]) {
      const message = `the limit of ${maxInFlight[kind]} pending ${kind}s is reached`;
      send(socket, { id, kind: 'error', code: 'too-large', message });
      return;
    }
    inFlight[kind] += 1;
    void answerRequest(request, edges.answers).then((response) => {
      inFlight[kind] -= 1;
      if (response.kind === 'error') {
        edges.log.warn({ code: response.code, request: kind }, response.message);
      }
      send(socket, response);
    });
  }

  const server = createServer(accept).listen(edges.path);
  await once(server, 'listening').catch((cause: unknown) => {
    throw new MortarError('conflict', `cannot listen on ${edges.path}`, { cause });
  });
  // Until here only the owner can connect, because the umask removes write access for others. In a normal installation the directory passes
  // its group on to new files, and this process is not allowed to change the group.
  if ((await stat(edges.path)).gid !== edges.groupId) {
    await chown(edges.path, process.getuid?.() ?? 0, edges.groupId);
  }
  await chmod(edges.path, 0o660);
  server.on('error', (error) => edges.log.error({ error }, 'the socket failed'));

  return async () => {
    const closed = new Promise<void>((resolve) => server.close(() => resolve()));
    for (const socket of connections) socket.destroy();
    await closed;
  };
}

function send(socket: Socket, response: PrivilegedResponse): void {
  if (socket.destroyed || socket.writableEnded) return;
  if (socket.writableLength > maxUnreadBytes) {
    socket.destroy();
    return;
  }
  socket.write(`${JSON.stringify(response)}\n`);
}

/** Sends the reason and closes the connection. There is no request ID, so it is 0. */
function refuse(log: Log, socket: Socket, code: string, message: string): void {
  // Data received before the close may cause a second call.
  if (socket.writableEnded) return;
  log.warn({ code }, `closed a connection to the socket: ${message}`);
  const response: PrivilegedResponse = { id: 0, kind: 'error', code, message };
  socket.on('error', () => socket.destroy());
  socket.end(`${JSON.stringify(response)}\n`, () => socket.destroy());
}
