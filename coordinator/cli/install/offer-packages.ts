// `mortar server install --print`: offers the packages on the join port, and says what to run on each host.
import { hash } from 'node:crypto';
import { chmod, mkdir } from 'node:fs/promises';
import { dirname } from 'node:path';
import { present } from '../../../shared/lib/assert.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { hostInUrl } from '../../../shared/lib/ip-address.ts';
import { version } from '../../../shared/lib/version.ts';
import { agentArchive, parseJoinToken } from '../../../shared/protocol/joining.ts';
import { writeFileDurably } from '../../../shared/runtime/files.ts';
import { systemFilesystem } from '../../../shared/runtime/filesystem.ts';
import type { Client } from '../client.ts';
import { printable } from '../table.ts';
import { downloadLine } from './host-scripts.ts';
import { packPackages } from './pack-packages.ts';

/** Returns the archive that the `coordinator` on this host now offers. */
export async function offerPackages(
  client: Client,
  coordinator: string,
  directory?: string,
): Promise<Buffer> {
  // Tokens have the address of the leader.
  const leader = (await client.get('/v1/health')).coordinators?.leader;
  if (leader != null && leader !== coordinator)
    throw new MortarError('conflict', `run this on ${leader}, which leads the coordinators`);
  if (process.getuid?.() !== 0) throw new MortarError('forbidden', 'run this as root');
  const archive = await packPackages(version, directory);
  await mkdir(dirname(agentArchive.path), { recursive: true });
  await chmod(dirname(agentArchive.path), 0o755);
  await writeFileDurably(systemFilesystem, agentArchive.path, archive, { mode: 0o644 });
  return archive;
}

/** Returns what to do on `hosts`, of which `joining` have not joined yet. Its token admits no more than those. */
export async function describeOffer(
  client: Client,
  archive: Buffer,
  hosts: readonly string[],
  joining: number,
): Promise<string> {
  const wanted = { ttlSeconds: agentArchive.offerSeconds, uses: Math.max(joining, 1) };
  // Only a token has the address of the join port.
  const { id, token } = await client.send('POST', '/v1/join-tokens', wanted);
  if (joining === 0) await client.send('DELETE', `/v1/join-tokens/${id}`, {});
  const { host, port } = present(parseJoinToken(token), 'the new token').door;
  const parts = [
    `Within an hour, run this line as root on ${printable(hosts.join(', then '))}:`,
    downloadLine(`https://${hostInUrl(host)}:${port}${agentArchive.url}`, hash('sha256', archive)),
    ...(joining === 0 ? [] : ['A host that has not joined asks for this token:', token]),
    'For the next steps, then run here: mortar server install',
  ];
  return `${parts.join('\n\n')}\n`;
}
