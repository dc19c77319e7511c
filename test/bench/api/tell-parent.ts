// What both servers of the bench do for their parent process: they receive what to serve, report their address, and end with it.
import { once } from 'node:events';

/** Where a server answers; `token` where it asks for one. */
export interface ApiAddress {
  readonly port: number;
  readonly socketPath: string;
  readonly token?: string;
}

/** What the parent says first; this process ends with its parent. */
export async function hearParent<T>(): Promise<T> {
  process.on('disconnect', () => process.exit());
  const [order] = await once(process, 'message');
  return order;
}

export function tellParent(place: ApiAddress): void {
  process.send?.(place);
}
