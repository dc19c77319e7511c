// The agent's end of the bus, and subscriptions that only deliver valid messages.
import type { ServerName } from '../../shared/model/names.ts';
import { decodeMessage, type Message, type MessageKind } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import type { Bus } from '../../shared/runtime/bus.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { DroppedMessages } from '../../shared/runtime/dropped-messages.ts';

export interface LinkEdges {
  server: ServerName;
  bus: Bus;
  clock: Clock;
  dropped: DroppedMessages;
  /** 0 to 1. */
  random: () => number;
}

/** Calls `handle` for each message that matches `pattern` until the returned function is called. Invalid ones are counted as dropped. */
export function subscribeTo<K extends MessageKind>(
  { server, bus, dropped }: Pick<LinkEdges, 'server' | 'bus' | 'dropped'>,
  kind: K,
  pattern: string,
  handle: (body: Message<K>, subject: string) => void,
): () => void {
  return bus.subscribe(pattern, ({ subject, data }) => {
    // The pattern of probes matches these too.
    if (kind === 'probe' && [subjects.inquiry(server), subjects.portInquiry(server)].includes(subject))
      return;
    const decoded = decodeMessage(kind, data);
    if (decoded.ok) handle(decoded.body, subject);
    else dropped.drop(subject, decoded.problem);
  });
}
