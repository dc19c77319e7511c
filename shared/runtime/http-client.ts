// Node's HTTP client, loaded when it is first used. An import of `node:http` would also load all of fetch and WebSocket, because it reads
// every export of the module. That takes 7 MiB of memory and twice as long as the start of an empty program.
import type { IncomingMessage, RequestOptions } from 'node:http';

/** Resolves when the response begins. Rejects with the error of the connection. */
export function requestOverHttp(options: RequestOptions, body?: string): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    process.getBuiltinModule('node:http').request(options, resolve).on('error', reject).end(body);
  });
}
