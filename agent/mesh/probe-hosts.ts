// Probes a server that GlusterFS reaches by several names or addresses, for example as a peer in one network and with bricks in another.
import { present } from '../../shared/lib/assert.ts';
import { glusterdPort } from '../../shared/model/mesh/roster.ts';
import { hasAnswered } from '../../shared/model/mesh/view.ts';
import type { HostName } from '../../shared/model/names.ts';
import type { ProbeOutcome, TcpProbe } from './tcp-probe.ts';

interface Attempt {
  /** The main one first. */
  readonly hosts: readonly HostName[];
  /** How many of the first `hosts` have bricks. */
  readonly brickHostCount: number;
  readonly port: number;
  readonly timeoutMs: number;
  /** Servers use every network of the pool. A client needs one that has bricks. */
  readonly needsAll: boolean;
}

/** Returns the outcome that decides, with its host. Servers try the ports of bricks on the main host only. */
export async function probeHosts(
  probe: TcpProbe,
  { hosts, brickHostCount, port, timeoutMs, needsAll }: Attempt,
): Promise<ProbeOutcome & { readonly host: HostName }> {
  const ofServers = port === glusterdPort ? hosts : hosts.slice(0, 1);
  const tried = needsAll ? ofServers : hosts.slice(0, brickHostCount);
  const outcomes = await Promise.all(
    tried.map(async (host) => ({ ...(await probe(host, port, timeoutMs)), host })),
  );
  const decisive = outcomes.find(({ result }) => (needsAll ? !hasAnswered(result) : result === 'open'));
  return decisive ?? present(outcomes[0], 'a host');
}
