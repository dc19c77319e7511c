// Receives beats, reports, outcomes, views and hails. Messages that do not fit their schema, or whose server does not match their subject,
// are counted, logged once per sender and dropped. From a newer agent, only the unknown parts are dropped.

import type { ServerName } from '../../shared/model/names.ts';
import type { Report } from '../../shared/model/report/report.ts';
import {
  type Decoded,
  decodeMessage,
  type Message,
  type MessageKind,
} from '../../shared/protocol/messages.ts';
import { everyServer, subjects } from '../../shared/protocol/subjects.ts';
import type { Bus, BusMessage } from '../../shared/runtime/bus.ts';
import { createReportReader } from './read-report.ts';

type Incoming = keyof typeof everyServer;

/**
 * Subscribes to the messages of all servers and passes valid ones to their handlers. Returns a function that unsubscribes. `drop` receives
 * the subject of an invalid message and the problem; the subject identifies the sender, because the bus enforces it.
 */
export function receiveFromServers(
  bus: Bus,
  drop: (sender: string, problem: string) => void,
  handlers: { [K in Incoming]: (body: Message<K>) => void },
): () => void {
  const readReport = createReportReader();
  const decode = (kind: Incoming, data: Uint8Array) =>
    kind === 'report' ? readReport(data) : decodeMessage(kind, data);
  const ends = (['beat', 'report', 'outcome', 'view', 'hail'] as const).map((kind) =>
    bus.subscribe(everyServer[kind], (message) => {
      const handle = handlers[kind] as (body: Message<MessageKind>) => void;
      const problem = take(kind, message, decode(kind, message.data), handle);
      if (problem !== null) drop(message.subject, problem);
    }),
  );
  return () => {
    for (const end of ends) end();
  };
}

function take(
  kind: Incoming,
  message: BusMessage,
  decoded: Decoded<MessageKind>,
  handle: (body: Message<MessageKind>) => void,
): string | null {
  if (!decoded.ok) return decoded.problem;
  const { server } = decoded.body as { server: ServerName };
  if (subjects[kind](server) !== message.subject)
    return `speaks for ${server}, which is not the server of its subject`;
  const { lost = [] } = decoded;
  // The missing parts of a report matter until the next report. Other messages are repeated within seconds.
  handle(
    lost.length > 0 && kind === 'report' ? { ...(decoded.body as Report), lost: [...lost] } : decoded.body,
  );
  return lost.length > 0 && kind !== 'report' ? `only a part: ${kind}${lost[0]}` : null;
}
