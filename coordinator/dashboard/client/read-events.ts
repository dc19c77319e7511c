// Reads server-sent events from a response. EventSource cannot send a token.
import { type EventSourceMessage, EventSourceParserStream } from 'eventsource-parser/stream';

/** No event is this long. A longer one does not come from a coordinator. */
const maxBufferSize = 64 * 1024;

/** Yields the events of `body`. Leaving the loop ends the response. */
export async function* readEvents(body: ReadableStream<BufferSource>): AsyncGenerator<EventSourceMessage> {
  const events = body
    .pipeThrough(new TextDecoderStream())
    .pipeThrough(new EventSourceParserStream({ maxBufferSize }));
  // Safari does not support `for await` on a stream.
  const reader = events.getReader();
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
  } finally {
    // A broken connection cannot be cancelled.
    await reader.cancel().catch(() => {});
  }
}
