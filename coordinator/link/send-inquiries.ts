// Asks servers to inspect their pending heals. A lost inquiry is not repeated, because the next one replaces it.
import type { ServerName } from '../../shared/model/names.ts';
import type { HealInquiry } from '../../shared/model/report/heal-entries.ts';
import { encodeMessage } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import type { Bus } from '../../shared/runtime/bus.ts';

export function createInquirySender(bus: Bus): (inquiries: ReadonlyMap<ServerName, HealInquiry>) => void {
  return (inquiries) => {
    for (const [server, inquiry] of inquiries)
      bus.publish(subjects.inquiry(server), encodeMessage('inquiry', inquiry));
  };
}
