// A webhook that knows which alerts have had no all-clear.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import type { Notification } from '../../../../shared/model/findings/notification.ts';

export type Alerts = Awaited<ReturnType<typeof receiveAlerts>>;

export async function receiveAlerts(address: string) {
  const open = new Set<string>();
  const delivered = new Set<string>();
  let count = 0;
  function receive({ id, news }: Notification): void {
    if (delivered.has(id)) return;
    delivered.add(id);
    for (const { event, severity, code, subject } of news) {
      if (event === 'finding-over') open.delete(`${code} ${subject}`);
      if (event !== 'finding' || severity === 'info') continue;
      open.add(`${code} ${subject}`);
      count += 1;
    }
  }
  const webhook = createServer((request, response) => {
    json(request).then(
      (body) => {
        receive((body as { data: Notification }).data);
        response.end();
      },
      // Its sender has lost power.
      () => response.destroy(),
    );
  });
  await once(webhook.listen(0, address), 'listening');
  const host = address.includes(':') ? `[${address}]` : address;
  return {
    url: `http://${host}:${(webhook.address() as AddressInfo).port}/`,
    count: (): number => count,
    /** Each as `CODE SUBJECT`. */
    open: (): string[] => [...open],
    close: (): void => webhook.close().closeAllConnections(),
  };
}
