// Keeps 127.0.0.1 usable for tunnels and local monitoring while the API listens on another address, or on all with TLS. Its connections
// go to the server of that port, so they have the same roles and limits.
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import type { Server } from 'node:tls';
import { present } from '../../shared/lib/assert.ts';
import { isLoopbackAddress } from '../../shared/lib/ip-address.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { Api } from './typed-instance.ts';

const loopback = '127.0.0.1';
/** The first byte of every TLS connection, and of no HTTP request. */
const handshakeByte = 0x16;
/** As long as the API waits for a handshake or for headers. */
const firstByteLimitMs = 15_000;

/** Opens the port of the listening `api` on the loopback too. Returns the function that closes it. */
export async function listenOnLoopback(api: Api, log: Log): Promise<() => void> {
  const addresses = api.addresses() as AddressInfo[];
  if (addresses.some(({ address }) => [loopback, '0.0.0.0', '::'].includes(address))) return () => {};
  const { port } = present(addresses[0], 'the address of the API');
  const server = createServer({ noDelay: true }, (socket) => api.server.emit('connection', socket));
  server.on('error', (error) => log.warn({ error }, `the API cannot listen on ${loopback}:${port}`));
  // The configuration does not ask for this address, so another program may have it.
  await once(server.listen(port, loopback), 'listening').catch(() => {});
  return () => void server.close();
}

/** Lets the HTTPS `server` also answer plain HTTP, but only on connections that begin and end on the loopback. */
export function allowPlainOnLoopback(server: Server): void {
  // Node's own listener is the first. After the handshake, it emits `secureConnection`, where HTTP begins.
  const shakeHands = server.listeners('connection')[0] as (socket: Socket) => void;
  server.off('connection', shakeHands);
  server.on('connection', (socket: Socket) => {
    const { localAddress = '', remoteAddress = '' } = socket;
    if (![localAddress, remoteAddress].every(isLoopbackAddress)) return shakeHands.call(server, socket);
    peek(socket, (byte) => {
      if (byte === handshakeByte) return shakeHands.call(server, socket);
      server.emit('secureConnection', socket);
      socket.resume();
    });
  });
}

/** Calls `use` with the first byte, which stays in the paused `socket`. */
function peek(socket: Socket, use: (byte: number | undefined) => void): void {
  const drop = () => socket.destroy();
  socket.on('error', drop).setTimeout(firstByteLimitMs, drop);
  socket.once('data', (chunk: Buffer) => {
    socket.setTimeout(0, drop).pause().unshift(chunk);
    use(chunk[0]);
  });
}
