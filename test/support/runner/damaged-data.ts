// The failure for a wrong byte, owner or mode in a user's file. It is recorded when it is found, because a poll, a catch, a retry or a
// crash of the worker can lose an error.
import { appendFileSync } from 'node:fs';

export class DamagedData extends Error {
  override readonly name = 'DamagedData';
}

/** The first damage that the running test file has found. */
export const found: { damage: DamagedData | null } = { damage: null };

/** Fails the test file and the run, whether or not the returned error is thrown. The runner reads the file in MORTAR_TEST_DAMAGE. */
export function recordDamage(message: string, cause?: unknown): DamagedData {
  const damage = new DamagedData(message, { cause });
  const file = process.env.MORTAR_TEST_DAMAGE;
  if (file !== undefined && found.damage === null) appendFileSync(file, `${message.replaceAll('\n', ' ')}\n`);
  found.damage ??= damage;
  return damage;
}
