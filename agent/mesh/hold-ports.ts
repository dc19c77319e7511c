// Listens on free ports for a moment, so that other hosts can prove that they reach them. Nothing is read or sent.
import { createServer } from 'node:net';

/** Resolves with the function that frees `port` again; null if it is in use. */
export type TcpListen = (port: number) => Promise<(() => void) | null>;

/** All hosts of a cluster may connect at once. */
const backlog = 2_048;

export const listenByTcp: TcpListen = (port) =>
  new Promise((resolve) => {
    // The prober answers with a reset, so no socket keeps the port from glusterd afterwards.
    const server = createServer({ pauseOnConnect: true }, (socket) => socket.destroy());
    server.on('error', () => resolve(null));
    server.unref().listen({ port, backlog }, () => resolve(() => void server.close()));
  });
