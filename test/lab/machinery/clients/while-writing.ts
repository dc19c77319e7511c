// Runs a change while writer.ts writes to a mount.
import { expect } from 'vitest';
import { writerProgram } from '../../mortar.ts';
import type { Server } from '../servers/server.ts';
import { expectVerified } from './expect-intact.ts';

const bytesPerSecond = 200_000;

/** Returns the result of `change`. No write may fail, and all files that this function has ever written there must be intact. */
export async function whileWriting<T>(
  client: Server,
  mountPoint: string,
  change: () => Promise<T>,
  program = writerProgram,
): Promise<T> {
  const list = `/root/${mountPoint.replaceAll('/', '-')}.jsonl`;
  await client.sh(`rm -f ${list}.stop`);
  const [output, result] = await Promise.all([
    client.sh(`${program} write ${mountPoint} ${list} 1e12 ${bytesPerSecond}`, { timeoutMs: 600_000 }),
    change().finally(() => client.sh(`touch ${list}.stop`)),
  ]);
  const { written, error } = JSON.parse(output);
  expect(error).toBeNull();
  expect(written).toBeGreaterThan(0);
  await expectVerified(client.sh(`${program} verify ${mountPoint} ${list}`));
  return result;
}
