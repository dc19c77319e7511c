// After its first report, a new agent reads its disks, and all servers probe it within about ten seconds. Until then, the next steps would
// miss disks, and no volume could be created.
import { setTimeout as delay } from 'node:timers/promises';
import { mostInFullMesh } from '../../../shared/model/mesh/roster.ts';
import type { Client } from '../client.ts';

/** What is missing longer is shown as a finding or a reason. */
const limitMs = 20_000;
const lookEveryMs = 1_000;

export async function awaitFirstLooks(client: Client): Promise<void> {
  const endsAt = performance.now() + limitMs;
  while (performance.now() < endsAt && !(await isAllSeen(client))) await delay(lookEveryMs);
}

async function isAllSeen(client: Client): Promise<boolean> {
  const servers = (await client.list('/v1/servers')).filter(({ role }) => role === 'server');
  const online = servers.filter(({ isFresh }) => isFresh);
  if (online.some(({ failedSections }) => failedSections.includes('inventory'))) return false;
  const views = await client.list('/v1/mesh');
  return online.every(({ name }) => {
    const readings = views.find(({ server }) => server === name)?.readings ?? [];
    const probed = readings.filter(
      ({ reach, answeredAgeMs }) => reach !== 'suspect' || answeredAgeMs !== null,
    );
    if (servers.length > mostInFullMesh) return probed.length > 0;
    return online.every((other) => probed.some(({ server }) => server === other.name));
  });
}
