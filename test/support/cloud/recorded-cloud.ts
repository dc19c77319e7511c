// The services of a lab server as the source of answers, and recordings of these answers.
import assert from 'node:assert/strict';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import type { Volume } from '../../../coordinator/disks/openstack/volumes.ts';
import { cloudAddress, type Exchange, type Services } from './cloud-server.ts';

const directory = new URL('../../fixtures/openstack/', import.meta.url);
const keptHeaders = ['x-subject-token', 'retry-after'];

/** Forwards each request to the services on `host`. */
export function forwardTo(host: string): Services {
  return async (request, sent, token) => {
    const [, method = '', port, path] = /^(\w+) \/(\d+)(.*)$/.exec(request) ?? [];
    const response = await fetch(`http://${host}:${port}${path}`, {
      method,
      headers: {
        'content-type': 'application/json',
        'openstack-api-version': 'volume 3.42',
        ...(token !== undefined && { 'x-auth-token': token }),
      },
      ...(sent !== null && { body: JSON.stringify(sent) }),
    });
    const text = (await response.text()).replaceAll(`http://${host}:`, `${cloudAddress}/`);
    const headers = [...response.headers].filter(([name]) => keptHeaders.includes(name));
    const body = text === '' ? null : JSON.parse(text);
    return { request, sent, status: response.status, headers: Object.fromEntries(headers), body };
  };
}

/** Writes what a scenario sent and received, without passwords and tokens. */
export async function record(scenario: string, exchanges: readonly Exchange[]): Promise<void> {
  const lines = exchanges.map((exchange) =>
    JSON.stringify({ ...exchange, sent: withoutPassword(exchange) }, (key, value) => {
      if (key === 'x-subject-token') return 'token';
      if (key === 'links') return undefined;
      return Array.isArray(value?.attachments) ? shorten(value) : value;
    }),
  );
  await mkdir(directory, { recursive: true });
  await writeFile(fileOf(scenario), `[\n${lines.join(',\n')}\n]\n`);
}

/** Keeps what the provider reads. */
function shorten({ id, name, status, size, created_at, metadata, attachments }: Volume): Volume {
  const servers = attachments.map(({ server_id }) => ({ server_id }));
  return { id, name, status, size, created_at, metadata, attachments: servers };
}

export async function readRecording(scenario: string): Promise<readonly Exchange[]> {
  return JSON.parse(await readFile(fileOf(scenario), 'utf8'));
}

/** Repeats a recording. Every request must be made as it was then, and in the same order. */
export function replay(recording: readonly Exchange[]): Services {
  let next = 0;
  return (request, sent) => {
    const exchange = recording[next];
    next += 1;
    assert(exchange, `${request} comes after the end of the recording`);
    const expected = { request: exchange.request, sent: exchange.sent };
    assert.deepEqual({ request, sent: withoutPassword({ request, sent }) }, expected);
    return exchange;
  };
}

function fileOf(scenario: string): URL {
  return new URL(`${scenario.replaceAll(/[^a-z]+/g, '-')}.json`, directory);
}

function withoutPassword({ request, sent }: Pick<Exchange, 'request' | 'sent'>): unknown {
  return request.endsWith('/auth/tokens') ? null : sent;
}
