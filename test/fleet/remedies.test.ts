// What is said to do where a volume lacks space and may not, or cannot, grow: done as it stands there, it ends the finding. What is under
// the agents is simulated.
import { afterEach, beforeEach, expect, test } from 'vitest';
import { runMortar } from '../coordinator/cli/run-mortar.ts';
import { type Health, readHealth } from '../lab/machinery/operator/follow-remedy.ts';
import { type Fleet, startFleet } from './start-fleet.ts';

let fleet: Fleet;
beforeEach(async () => {
  fleet = await startFleet({ servers: 3, disks: 4 });
});
afterEach(() => fleet?.stop());

async function type(command: string, warnings = /^$/): Promise<string> {
  const { code, stdout, stderr } = await runMortar(command.split(' ').slice(1), { url: fleet.socketUrl });
  expect([code, stderr]).toEqual([0, expect.stringMatching(warnings)]);
  return stdout;
}

const health = (what: string, fits: (health: Health) => boolean) =>
  fleet.until(what, async () => {
    const seen = await readHealth({ url: fleet.socketUrl });
    return fits(seen) && seen;
  });
const found = async (finding: string): Promise<string> =>
  (await health(finding, ({ findings }) => findings.has(finding))).findings.get(finding)?.join('\n') ?? '';
const isWell = () => health('all to be well', ({ firstLine }) => firstLine.startsWith('OK '));

/** Clients write so much of each disk of the volume, in files that can be moved. */
function fill(volume: string, share: number): void {
  for (let file = 0; file < 10; file += 1) fleet.write(volume, share / 10);
}

test('a volume at its limit grows when that is raised', async () => {
  await type('mortar policy films --set limits.maxBricks=3');
  fill('films', 0.4);
  expect(await found('limit-reached films')).toContain('raise the limit');
  await type('mortar policy films --set limits.maxBricks=300');
  await isWell();
});

test('a volume that is low on space names the plan that waits for approval', async () => {
  fill('archive', 1);
  const approve = await fleet.until('the plan', async () =>
    /mortar plan approve \S+/.exec(await type('mortar volumes archive')),
  );
  expect(await found('volume-low-on-space archive')).toContain(approve[0]);
  await type(approve[0]);
  await isWell();
});

test('a volume that finds no free disk grows when each server has one more', async () => {
  const { items } = await fleet.get('/v1/slots');
  const others = (items as { server: string; path: string; bricks: { volume: string }[] }[]).filter(
    ({ bricks }) => bricks.every(({ volume }) => volume !== 'films'),
  );
  const take = (share: number) => {
    for (const { server, path } of others) fleet.fillDisk(server, path.replace('/bricks/', ''), share);
  };
  take(0.97);
  fill('films', 0.9);
  expect(await found('no-room-to-grow films')).toContain(
    'Otherwise attach new disks; mortar health shows how many servers',
  );
  take(0);
  // The first subvolume is completely full by now, and its files move only with consent.
  const [approve] = await fleet.until('the rebalance', async () =>
    /mortar plan approve rebalance\S+/.exec(await type('mortar volumes films')),
  );
  expect((await fleet.get('/v1/volumes/films')).subvolumes.length).toBeGreaterThan(1);
  await type(approve, /^Risks:/);
  await isWell();
});
