// The unix socket of one server, which passes lines between the agent and the privileged process with a short delay. If a process dies or
// the connection is cut, the other side is notified.
import { EventEmitter } from 'node:events';
import type { Answers } from '../../agent/privileged/orders/socket/answer-request.ts';
import { answerRequest, parseRequest } from '../../agent/privileged/orders/socket/answer-request.ts';
import type { Connection } from '../../agent/privileged-client.ts';
import type { SimulatedProcess } from './process.ts';
import type { Time } from './scheduler.ts';

export interface PrivilegedSocket {
  /** Lets `process` respond here until it ends. */
  serve(process: SimulatedProcess, answers: Answers): void;
  /** Connects `process`; rejects if no process responds. */
  connect(process: SimulatedProcess): Promise<Connection>;
  /** Breaks every connection. */
  cut(): void;
}

/** Delay for the kernel and for the other process's turn. */
const wayMs = 1;

export function createPrivilegedSocket(time: Time): PrivilegedSocket {
  let server: { process: SimulatedProcess; answers: Answers } | null = null;
  const open = new Set<() => void>();

  return {
    serve(process, answers) {
      server = { process, answers };
      process.onEnd(() => {
        if (server?.process === process) server = null;
      });
    },
    cut() {
      for (const close of [...open]) close();
    },
    connect(client) {
      const { promise, resolve, reject } = Promise.withResolvers<Connection>();
      time.after(wayMs, () =>
        client.deliver(() => {
          if (server === null) reject(Object.assign(new Error('connect ENOENT'), { code: 'ENOENT' }));
          else resolve(join(client, server.process, server.answers));
        }),
      );
      return promise;
    },
  };

  function join(client: SimulatedProcess, process: SimulatedProcess, answers: Answers): Connection {
    const events = new EventEmitter();
    let isOpen = true;
    const close = () => {
      if (!isOpen) return;
      isOpen = false;
      open.delete(close);
      time.after(wayMs, () => client.deliver(() => events.emit('close')));
    };
    const answer = (text: string) => {
      if (!isOpen) return;
      time.after(wayMs, () => {
        if (isOpen) client.deliver(() => events.emit('data', text));
      });
    };
    open.add(close);
    process.onEnd(close);
    client.onEnd(close);
    return Object.assign(events, {
      setEncoding: () => {},
      write(text: string): boolean {
        if (!isOpen) return false;
        time.after(wayMs, () => process.deliver(() => void receive(text.trimEnd(), answers, answer)));
        return true;
      },
      destroy: close,
    });
  }
}

async function receive(line: string, answers: Answers, answer: (text: string) => void): Promise<void> {
  const request = parseRequest(line);
  if (request === null) throw new Error(`the agent asked what is no question: ${line.slice(0, 200)}`);
  answer(`${JSON.stringify(await answerRequest(request, answers))}\n`);
}
