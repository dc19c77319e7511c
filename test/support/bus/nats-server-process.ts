// A real nats-server for tests, on its own loopback port and without files. It can be killed and restarted.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { findNatsServer } from '../../../packaging/nats-server.ts';
import { present } from '../../../shared/lib/assert.ts';

export interface NatsServerProcess {
  url: string;
  port: number;
  pid(): number;
  /** Ends it (with SIGKILL by default) and resolves when it is gone. */
  kill(signal?: NodeJS.Signals): Promise<void>;
  /** Starts it on the same port and resolves when it listens. */
  start(): Promise<void>;
}

/** Returns a free TCP port on 127.0.0.1, if possible `wanted`. Another process could still take it before it is used. */
export async function freePort(wanted = 0): Promise<number> {
  const server = createServer().listen(wanted, '127.0.0.1');
  try {
    await once(server, 'listening');
  } catch (error) {
    if (wanted !== 0 && (error as NodeJS.ErrnoException).code === 'EADDRINUSE') return freePort();
    throw error;
  }
  const address = server.address();
  server.close();
  await once(server, 'close');
  return typeof address === 'object' ? present(address, 'the address').port : 0;
}

/** Creates a nats-server that `start` runs with `args` in addition to its address. */
export async function natsServerProcess(args: readonly string[] = []): Promise<NatsServerProcess> {
  const [binary, port] = await Promise.all([findNatsServer(), freePort()]);
  let child: ChildProcess | null = null;
  const running = () => present(child, 'the running nats-server');
  return {
    url: `nats://127.0.0.1:${port}`,
    port,
    pid: () => present(running().pid, 'its pid'),
    async kill(signal = 'SIGKILL') {
      const ending = child;
      child = null;
      if (!ending || ending.exitCode !== null || ending.signalCode !== null) return;
      const exit = once(ending, 'exit');
      ending.kill(signal);
      await exit;
    },
    async start() {
      child = spawn(binary, ['--addr', '127.0.0.1', '--port', String(port), ...args], {
        stdio: ['ignore', 'ignore', 'pipe'],
      });
      await lineWith(child, 'Server is ready');
    },
  };
}

async function lineWith(child: ChildProcess, words: string): Promise<void> {
  let output = '';
  const stderr = present(child.stderr, 'its standard error');
  for await (const chunk of stderr.iterator({ destroyOnReturn: false })) {
    output += chunk;
    if (output.includes(words)) {
      stderr.resume();
      return;
    }
  }
  throw new Error(`nats-server ended: ${output}`);
}
