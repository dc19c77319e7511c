// A server on the loopback in front of OpenStack's services. It adds the faults of networks and proxies to their answers, wherever these
// come from.
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface Exchange {
  /** Such as `POST /8776/v3/…/volumes`: the port of the service comes first. */
  readonly request: string;
  readonly sent: unknown;
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: unknown;
}

/** Answers a request. Addresses of services in the answer begin with `cloudAddress`. */
export type Services = (
  request: string,
  sent: unknown,
  token: string | undefined,
) => Exchange | Promise<Exchange>;

/** Stands for the address of the server, with the port of the service as the first part of the path. */
export const cloudAddress = 'http://cloud.invalid';

/** lost: the service acts, and its answer is lost. twice: a proxy sends the request again. expired: its token is no longer valid. */
export type CloudFault = 'lost' | 'twice' | 'expired';

export interface CloudServer {
  readonly url: string;
  /** The exchanges so far. */
  readonly exchanges: readonly Exchange[];
  /** The next request whose description fits `request` has the fault. */
  fail(request: RegExp, fault: CloudFault): void;
  /** Errors of `services`. */
  readonly problems: readonly string[];
  close(): void;
}

export async function startCloudServer(services: Services): Promise<CloudServer> {
  const exchanges: Exchange[] = [];
  const faults: { request: RegExp; fault: CloudFault }[] = [];
  const problems: string[] = [];

  async function serve(incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
    let text = '';
    for await (const chunk of incoming) text += chunk;
    const request = `${incoming.method} ${incoming.url}`;
    const sent = text === '' ? null : JSON.parse(text);
    const at = faults.findIndex((each) => each.request.test(request));
    const fault = at < 0 ? undefined : faults.splice(at, 1)[0]?.fault;
    const token = fault === 'expired' ? fault : incoming.headers['x-auth-token']?.toString();
    if (fault === 'twice') exchanges.push(await services(request, sent, token));
    const exchange = await services(request, sent, token);
    exchanges.push(exchange);
    if (fault === 'lost') return void outgoing.destroy();
    const { status, headers, body } = exchange;
    outgoing.writeHead(status, headers);
    outgoing.end(body === null ? '' : JSON.stringify(body).replaceAll(cloudAddress, url));
  }

  const server = createServer((incoming, outgoing) => {
    serve(incoming, outgoing).catch((error: unknown) => {
      problems.push(String(error));
      outgoing.destroy();
    });
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    ...{ url, exchanges, problems },
    fail: (request, fault) => void faults.push({ request, fault }),
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}
