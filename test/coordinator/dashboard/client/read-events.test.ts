// Server-sent events, however the network cuts them.
import { expect, test } from 'vitest';
import { readEvents } from '../../../../coordinator/dashboard/client/read-events.ts';

const stream = 'event: changed\ndata: {"revision":1}\n\nevent: alive\ndata:\n\n';
const events = [
  { event: 'changed', data: '{"revision":1}' },
  { event: 'alive', data: '' },
];

function read(pieces: string[]): Promise<unknown[]> {
  const body = new ReadableStream<BufferSource>({
    start(controller) {
      for (const piece of pieces) controller.enqueue(new TextEncoder().encode(piece));
      controller.close();
    },
  });
  return Array.fromAsync(readEvents(body));
}

test.each(['\n', '\r\n'])('events with the line end %j are read wherever the stream is cut', async (end) => {
  const text = stream.replaceAll('\n', end);
  for (let cut = 0; cut <= text.length; cut += 1)
    expect(await read([text.slice(0, cut), text.slice(cut)]), `cut at ${cut}`).toEqual(events);
});

test('an answer is read in a browser that has no loop over a stream', async ({ onTestFinished }) => {
  const loop = Object.getOwnPropertyDescriptor(ReadableStream.prototype, Symbol.asyncIterator) ?? {};
  onTestFinished(() => void Object.defineProperty(ReadableStream.prototype, Symbol.asyncIterator, loop));
  Object.defineProperty(ReadableStream.prototype, Symbol.asyncIterator, { value: undefined });
  expect(await read([stream])).toEqual(events);
});

test('an event without an end is refused before it fills the memory', async () => {
  await expect(read(['data: ', ...Array(100).fill('x'.repeat(1024))])).rejects.toThrow('buffer');
});
