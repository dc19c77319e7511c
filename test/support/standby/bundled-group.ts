// What the tests of whole groups share.
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { bundlePrograms } from '../../../packaging/bundle.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { createHost, type GroupHost, type GroupOptions } from './coordinator-group.ts';

/** Returns a directory and a function that starts hosts, which all end with the test file. A bundle restarts faster than the sources. */
export function useHosts() {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-group-'));
  const hosts: GroupHost[] = [];
  beforeAll(async () => {
    await bundlePrograms(['coordinator'], directory);
    symlinkSync(join(import.meta.dirname, '../../../node_modules'), join(directory, 'node_modules'));
  });
  afterAll(async () => {
    await Promise.all(hosts.map((host) => host.powerOff()));
    rmSync(directory, { recursive: true });
  });
  async function startHost(name: string, options: Partial<GroupOptions> = {}): Promise<GroupHost> {
    const program = [process.execPath, join(directory, 'coordinator.mjs')];
    const host = await createHost(name, { directory, program, ...options });
    hosts.push(host);
    await host.powerOn();
    return host;
  }
  return { directory, startHost };
}

/** Rejects with the error of the command. */
export async function mortar({ url }: GroupHost, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await runMortar(args, { url });
  if (code !== 0) throw new Error(stderr);
  return stdout;
}

export function tokenOf(host: GroupHost): Promise<string> {
  return host.until('a token', () => mortar(host, 'coordinator', 'token'));
}
