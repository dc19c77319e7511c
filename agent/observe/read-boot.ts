// Names the present boot of this server. In a container, the sandbox of the agent shows the boot ID of the host, so the start of the first
// process is added.
import { readFile } from 'node:fs/promises';

/** Empty if the kernel does not tell. */
export async function readBoot(): Promise<string> {
  const read = (path: string): Promise<string> => readFile(path, 'utf8').catch(() => '');
  const [id, init] = [await read('/proc/sys/kernel/random/boot_id'), await read('/proc/1/stat')];
  const startedAt = init.slice(init.lastIndexOf(') ') + 2).split(' ')[19] ?? '';
  return `${id.trim()} ${startedAt}`.trim();
}
