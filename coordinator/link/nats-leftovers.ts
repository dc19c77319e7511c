// Stops the nats-server of an earlier coordinator that was killed before it could do so. A process counts only if it uses our configuration
// file and its parent is not the coordinator in its name.

import { readdir, readFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { basename } from 'node:path';
import { MortarError, systemCodeOf } from '../../shared/lib/errors.ts';
import { hostFromUrl } from '../../shared/lib/ip-address.ts';
import { jsonIn } from '../../shared/lib/json-in.ts';
import { delay } from '../../shared/runtime/delay.ts';

/** nats-server stops within a few ms. After this time it is killed. */
const graceMs = 2_000;
const lookEveryMs = 20;

/** Returns the arguments of our nats-server. Its name contains the coordinator's pid. */
export function natsArguments(configPath: string, serverName: string): string[] {
  return ['--config', configPath, '--name', serverName];
}

/** Returns a new name for a server that this process starts. */
export function newServerName(): string {
  return `mortar-${process.pid}-${crypto.randomUUID()}`;
}

/**
 * Stops all leftover servers with the configuration at `configPath`, which frees their port, and returns their pids. Throws
 * MortarError('conflict') if a running coordinator owns one.
 */
export async function endLeftovers(configPath: string): Promise<number[]> {
  const ended: number[] = [];
  for (const entry of await readdir('/proc')) {
    const owner = /^\d+$/.test(entry) ? await ownerOf(entry, configPath) : null;
    if (owner === null) continue;
    if (owner === (await parentOf(entry))) {
      throw new MortarError(
        'conflict',
        `another coordinator (pid ${owner}) runs with the same state directory`,
      );
    }
    await end(Number(entry), configPath);
    ended.push(Number(entry));
  }
  return ended;
}

/** Returns the pid of the coordinator that started process `pid`, or null if that process is not one of our NATS servers. */
async function ownerOf(pid: string, configPath: string): Promise<number | null> {
  const [program = '', ...args] = (await readProc(pid, 'cmdline')).split('\0');
  const name = /^mortar-(\d+)-[0-9a-f-]+$/.exec(args[3] ?? '');
  if (!name || !basename(program).startsWith('nats-server')) return null;
  const isOurs = natsArguments(configPath, name[0]).every((argument, index) => args[index] === argument);
  return isOurs ? Number(name[1]) : null;
}

async function parentOf(pid: string): Promise<number | null> {
  const match = /^PPid:\s*(\d+)$/m.exec(await readProc(pid, 'status'));
  return match ? Number(match[1]) : null;
}

async function end(pid: number, configPath: string): Promise<void> {
  const killAt = performance.now() + graceMs;
  kill(pid, 'SIGTERM');
  while ((await ownerOf(String(pid), configPath)) !== null) {
    if (performance.now() > killAt + graceMs) return;
    if (performance.now() > killAt) kill(pid, 'SIGKILL');
    await delay(lookEveryMs);
  }
}

function kill(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch (cause) {
    if (systemCodeOf(cause) === 'ESRCH') return;
    throw new MortarError('conflict', `cannot end the NATS server of an earlier coordinator (pid ${pid})`, {
      cause,
    });
  }
}

/** Reads a file of a process from /proc. Returns an empty text if the process is gone; the cmdline of a zombie is empty too. */
function readProc(pid: string, file: string): Promise<string> {
  return readFile(`/proc/${pid}/${file}`, 'utf8').catch(() => '');
}

/** On the loopback the line arrives within a ms. A program other than NATS may never send anything. */
const answerLimitMs = 1_000;
/** The INFO line has about 500 bytes. */
const maxLineBytes = 65_536;

/** Returns the name of the NATS server at `host` and `port`, which it sends in its first line; null if none responds. */
export function readServerName(host: string, port: number): Promise<string | null> {
  return new Promise((resolve) => {
    const socket = connect({ host: hostFromUrl(host), port });
    let text = '';
    socket.setTimeout(answerLimitMs, () => socket.destroy());
    socket.on('data', (chunk) => {
      text += chunk;
      if (text.includes('\n') || text.length > maxLineBytes) socket.destroy();
    });
    // A refused connection means the same as no response: there is no server, or it is still starting.
    socket.on('error', () => socket.destroy());
    socket.on('close', () => resolve(nameIn(text)));
  });
}

function nameIn(text: string): string | null {
  const info = /^INFO (\{.*\})\s*\r?\n/.exec(text)?.[1];
  const name = (jsonIn(info ?? '') as { server_name?: unknown } | undefined)?.server_name;
  return typeof name === 'string' ? name : null;
}
