// Limits the uploads that are read and previewed at the same time. A further one is refused at once, because it could wait for minutes.
import type { FastifyReply, FastifyRequest } from 'fastify';
import { present } from '../../../shared/lib/assert.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { inputLimits } from '../../../shared/lib/input-limits.ts';
import { shortBytes } from '../json-body.ts';
import type { Api } from '../typed-instance.ts';

interface Uploads {
  /** Counts the `bytes` of the request until it ends. Throws MortarError('rate-limited') if others are in the way. */
  admit(request: FastifyRequest, bytes: number): void;
  /** Aborts when the request has its response, its caller has left, or the API closes. */
  signalOf(request: FastifyRequest): AbortSignal;
}

/** Of all APIs of the process. The limit is that of one file, which is enough for two of the design size. */
let admittedBytes = 0;

export function admitUploads(api: Api): Uploads {
  const closing = new AbortController();
  const replies = new WeakMap<FastifyRequest, FastifyReply>();
  const replyTo = (request: FastifyRequest) => present(replies.get(request), 'the reply to an upload');
  api.addHook('preClose', async () => closing.abort());
  // The parser of a body gets no reply.
  api.addHook('preParsing', (request, reply, _payload, done) => {
    replies.set(request, reply);
    done();
  });

  function admit(request: FastifyRequest, bytes: number): void {
    const { raw } = replyTo(request);
    // With this listener, a connection stays open while it is idle because its caller waits for the response.
    raw.on('timeout', () => raw.headersSent && raw.destroy());
    if (bytes <= shortBytes) return;
    if (admittedBytes > 0 && admittedBytes + bytes > inputLimits.bytes)
      throw new MortarError('rate-limited', 'other large files are being checked; try again later');
    const signal = signalOf(request);
    signal.throwIfAborted();
    admittedBytes += bytes;
    signal.addEventListener('abort', () => (admittedBytes -= bytes));
  }

  function signalOf(request: FastifyRequest): AbortSignal {
    const reply = replyTo(request);
    const ended = new AbortController();
    const end = (): void =>
      ended.abort(new MortarError('rate-limited', 'the file was not read; try again later'));
    const close = (): void => {
      // An open connection would keep the API from closing.
      void reply.header('connection', 'close');
      end();
    };
    closing.signal.addEventListener('abort', close, { signal: ended.signal });
    // `request.signal` already aborts when the body has been read.
    reply.raw.once('close', end);
    if (reply.raw.closed) end();
    else if (closing.signal.aborted) close();
    return ended.signal;
  }

  return { admit, signalOf };
}
