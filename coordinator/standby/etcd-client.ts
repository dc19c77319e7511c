// Calls etcd through its JSON gateway, where keys and values are base64 and 64-bit numbers are strings. A gRPC library would be larger than
// the rest of the coordinator, for a handful of calls.
import { once } from 'node:events';
import { Agent, request } from 'node:https';
import { text } from 'node:stream/consumers';
import { MortarError } from '../../shared/lib/errors.ts';

/** The etcd of this host, and the PEM texts for mutual TLS. */
export interface EtcdAccess {
  readonly url: string;
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/** Calls a method such as `kv/txn`. Rejects with MortarError('no-leader'); the call may have had its effect nevertheless. */
export type CallEtcd = <Answer>(method: string, body: object, limitMs?: number) => Promise<Answer>;

/** etcd leaves out every field that is false, 0 or empty. */
export interface RangeAnswer {
  readonly kvs?: readonly { readonly key: string; readonly value?: string }[];
}

export interface TransactionAnswer {
  readonly header: { readonly revision: string };
  readonly succeeded?: boolean;
}

/** A request that reaches etcd during its election is never answered, so callers repeat it instead of waiting longer. */
const usualLimitMs = 2_000;

export function connectEtcd({ url, ...tls }: EtcdAccess): CallEtcd {
  const agent = new Agent({ ...tls, allowPartialTrustChain: true, keepAlive: true });
  return async (method, body, limitMs = usualLimitMs) => {
    const signal = AbortSignal.timeout(limitMs);
    try {
      const sent = request(`${url}/v3/${method}`, { method: 'POST', agent, signal });
      const [response] = await once(sent.end(JSON.stringify(body)), 'response');
      sent.on('error', (error) => response.destroy(error));
      const answer = JSON.parse(await text(response));
      if (response.statusCode === 200 && answer.error === undefined) return answer;
      throw new Error(answer.message ?? answer.error?.message ?? `status ${response.statusCode}`);
    } catch (cause) {
      if (signal.aborted) throw new MortarError('no-leader', 'etcd did not answer in time');
      throw new MortarError('no-leader', 'the request to etcd failed', { cause });
    }
  };
}

/** Returns whether the lease still existed. */
export async function renewLease(call: CallEtcd, id: string, limitMs?: number): Promise<boolean> {
  const { result } = await call<{ result: { TTL?: string } }>('lease/keepalive', { ID: id }, limitMs);
  return Number(result.TTL) > 0;
}
