// For the reader: has the process of a brick write parts of its state. Unlike `gluster volume statedump`, this takes no lock of glusterd.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MortarError } from '../../../shared/lib/errors.ts';
import { delay } from '../../../shared/runtime/delay.ts';

export interface RunningBrick {
  readonly path: string;
  readonly pid: number;
}

const limitMs = 10_000;

/** The result has one letter for each byte. `fd` and `callpool` take a millisecond; `inode` grows with network.inode-lru-limit. */
export async function dumpState(
  { path, pid }: RunningBrick,
  ...parts: ('fd' | 'callpool' | 'inode' | 'inodectx')[]
): Promise<string> {
  const options = `/run/gluster/glusterdump.${pid}.options`;
  const directory = mkdtempSync('/run/gluster/mortar-dump-');
  try {
    writeFileSync(options, `${parts.map((part) => `${part}=yes\n`).join('')}path=${directory}\n`);
    process.kill(pid, 'SIGUSR1');
    for (const giveUpAt = performance.now() + limitMs; performance.now() < giveUpAt; await delay(20)) {
      const name = readdirSync(directory).find((each) => each.includes('.dump.'));
      if (name !== undefined) return readFileSync(join(directory, name), 'latin1');
    }
    throw new MortarError('command-timed-out', `${path} does not write a state dump`);
  } finally {
    for (const each of [options, directory]) rmSync(each, { recursive: true, force: true });
  }
}
