// A worker thread that answers like the JSON gateway of etcd, as far as a lease needs it. It cannot be in the main thread, which blocks while
// it appends. Leases never end, so only the comparisons of a transaction can refuse it.
import { createServer } from 'node:https';
import { json } from 'node:stream/consumers';
import { parentPort, workerData } from 'node:worker_threads';

interface Pair {
  readonly key: string;
  readonly value: string;
}

interface Transaction {
  readonly compare?: (Pair & { target: 'VALUE' | 'CREATE'; create_revision: string })[];
  readonly success?: { request_put: Pair }[];
}

const stored = new Map<string, Pair & { createdAt: string }>();
let revision = 0;
/** Takes the place of the answer to the next transaction. */
let insteadOfAnswer: [method: string, body: object][] | null = null;

function transact({ compare = [], success = [] }: Transaction): object {
  const succeeded = compare.every(({ key, target, value, create_revision }) =>
    target === 'VALUE'
      ? stored.get(key)?.value === value
      : (stored.get(key)?.createdAt ?? '0') === create_revision,
  );
  revision += 1;
  for (const { request_put: pair } of succeeded ? success : [])
    stored.set(pair.key, { ...pair, createdAt: stored.get(pair.key)?.createdAt ?? `${revision}` });
  return { header: { revision: `${revision}` }, ...(succeeded && { succeeded }) };
}

const methods: Record<string, (body: never) => object> = {
  'kv/txn': transact,
  'kv/range': () => ({ kvs: [...stored.values()] }),
  'kv/deleterange': ({ key }: Pair) => ({ deleted: Number(stored.delete(key)) }),
  'lease/keepalive': () => ({ result: { TTL: '5' } }),
  'test/lose-answer'({ calls }: { calls: typeof insteadOfAnswer }) {
    insteadOfAnswer = calls;
    return {};
  },
};

const server = createServer(workerData, async (request, response) => {
  const method = request.url?.replace('/v3/', '') ?? '';
  const answer = methods[method]?.((await json(request)) as never);
  if (method !== 'kv/txn' || insteadOfAnswer === null) return void response.end(JSON.stringify(answer));
  for (const [next, body] of insteadOfAnswer) methods[next]?.(body as never);
  insteadOfAnswer = null;
  response.destroy();
});
server.listen(0, '127.0.0.1', () => parentPort?.postMessage(server.address()));
