// Asks a server as fast as it answers. On bare sockets, because a client that does more than the server would measure itself.
import { createConnection, type Socket } from 'node:net';

/** More than this no server here is any faster. */
const usualConnections = 16;

export type Address = { readonly port: number } | { readonly path: string };

export interface Press {
  readonly path: string;
  readonly token?: string | undefined;
  readonly windowMs: number;
  readonly connections?: number;
}

/** Asks for `path` again and again for `windowMs`, on a few connections at once. Answers with how long each request took, in ms. */
export async function press(
  address: Address,
  { path, token, windowMs, connections = usualConnections }: Press,
): Promise<number[]> {
  const authorization = token === undefined ? [] : [`authorization: Bearer ${token}`];
  const request = [`GET ${path} HTTP/1.1`, 'host: 127.0.0.1', ...authorization, '', ''].join('\r\n');
  const tookMs: number[] = [];
  const endAt = performance.now() + windowMs;
  const sockets = Array.from({ length: connections }, () => createConnection({ ...address, noDelay: true }));
  stayAwake(endAt);
  await Promise.all(sockets.map((socket) => askAgainAndAgain(socket, request, endAt, tookMs)));
  return tookMs;
}

/** Keeps this process from sleeping until `endAt`: to wake it costs a server on a virtual machine more than the answer does. */
function stayAwake(endAt: number): void {
  if (performance.now() < endAt) setImmediate(() => stayAwake(endAt));
}

function askAgainAndAgain(socket: Socket, request: string, endAt: number, tookMs: number[]): Promise<void> {
  return new Promise((resolve, reject) => {
    let askedAt = 0;
    let missingBytes = 0;
    function ask(): void {
      askedAt = performance.now();
      socket.write(request);
    }
    socket.on('connect', ask);
    socket.on('error', reject);
    socket.on('close', () => resolve());
    socket.on('data', (chunk: Buffer) => {
      if (missingBytes > 0) missingBytes -= chunk.length;
      else missingBytes = lengthOf(chunk) - chunk.length;
      if (missingBytes > 0) return;
      const now = performance.now();
      tookMs.push(now - askedAt);
      if (now < endAt) ask();
      else socket.destroy();
    });
  });
}

/** Bytes of the whole answer that begins here; these servers send all headers at once. */
function lengthOf(chunk: Buffer): number {
  const head = chunk.toString('latin1', 0, chunk.indexOf('\r\n\r\n') + 4);
  const [, length] = /\r\ncontent-length: (\d+)\r\n/i.exec(head) ?? [];
  if (length === undefined || !head.startsWith('HTTP/1.1 200'))
    throw new Error(`an answer that was not looked for: ${head}`);
  return head.length + Number(length);
}
