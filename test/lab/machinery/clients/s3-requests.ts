// S3 requests that the SDK for JavaScript does not send: signed chunks, as from Java, .NET and MinIO, and damaged bodies. It still signs them.
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { request } from 'node:https';
import { text } from 'node:stream/consumers';
import type { S3Gateway } from './s3-gateway.ts';

export interface RawRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: Record<string, string>;
  readonly query?: Record<string, string>;
  readonly body?: string;
}

interface Signer {
  sign(request: RawRequest, options?: { signingDate: Date }): Promise<RawRequest>;
  sign(text: string, options: { signingDate: Date }): Promise<string>;
  presign(request: RawRequest): Promise<RawRequest>;
}

export const sha256 = (data: string | Uint8Array, encoding: 'hex' | 'base64' = 'hex'): string =>
  createHash('sha256').update(data).digest(encoding);

export async function signerOf(gateway: S3Gateway): Promise<Signer> {
  return (await gateway.client().config.signer()) as unknown as Signer;
}

/** Returns the code of the error, or the status if there is none. */
export async function sendRaw(
  { port, agent }: S3Gateway,
  { method, path, headers, query, body }: RawRequest,
): Promise<string> {
  const sent = request({
    host: '127.0.0.1',
    port,
    agent,
    method,
    headers,
    path: `${path}?${new URLSearchParams(query)}`,
  });
  const [response] = await once(sent.end(body), 'response');
  return /<Code>(\w+)/.exec(await text(response))?.[1] ?? String(response.statusCode);
}

/** An upload of `chunks` in the encoding aws-chunked. `payload` is its kind, as in x-amz-content-sha256. */
export async function chunkedUpload(
  gateway: S3Gateway,
  upload: { path: string; payload: string; chunks: readonly string[]; length?: number },
): Promise<RawRequest & { body: string }> {
  const { path, payload, chunks, length = chunks.join('').length } = upload;
  const [isSigned, hasTrailer] = [payload.includes('HMAC'), payload.endsWith('TRAILER')];
  const [signer, options] = [await signerOf(gateway), { signingDate: new Date() }];
  const headers = {
    'content-encoding': 'aws-chunked',
    'x-amz-content-sha256': payload,
    'x-amz-decoded-content-length': String(length),
    ...(hasTrailer && { 'x-amz-trailer': 'x-amz-checksum-sha256' }),
  };
  const signed = await signer.sign({ method: 'PUT', path, headers }, options);
  const time = signed.headers['x-amz-date']!;
  let last = signed.headers.authorization!.slice(-64);
  async function sign(kind: string, ...contents: string[]): Promise<string> {
    const head = [`AWS4-HMAC-SHA256-${kind}`, time, `${time.slice(0, 8)}/us-east-1/s3/aws4_request`, last];
    last = await signer.sign([...head, ...contents.map((each) => sha256(each))].join('\n'), options);
    return last;
  }
  const lines: string[] = [];
  for (const chunk of [...chunks, '']) {
    const signature = isSigned ? `;chunk-signature=${await sign('PAYLOAD', '', chunk)}` : '';
    lines.push(`${chunk.length.toString(16)}${signature}`, ...(chunk === '' ? [] : [chunk]));
  }
  const trailer = `x-amz-checksum-sha256:${sha256(chunks.join(''), 'base64')}`;
  if (hasTrailer) lines.push(trailer);
  if (hasTrailer && isSigned) lines.push(`x-amz-trailer-signature:${await sign('TRAILER', `${trailer}\n`)}`);
  return { ...signed, body: `${lines.join('\r\n')}\r\n\r\n` };
}
