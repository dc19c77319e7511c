// The demo without root: six simulated servers with a real coordinator and a real bus. The forecast of one volume leads to a plan for the
// visitor to approve. Another fills up and is expanded automatically. A server fails and is distinguished from servers with network problems.
import { setTimeout as sleep } from 'node:timers/promises';
import { formatBytes } from '../../shared/lib/bytes.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { type Fleet, startFleet } from '../../test/fleet/start-fleet.ts';
import { followPlan } from './follow-plan.ts';
import { type Say, type Show, usualPort } from './show.ts';

/**
 * The amount that clients write to each volume at a time, as a share of a disk (0 to 1): little most of the time, and much when the demo
 * needs an expansion.
 */
const trickle = { share: 0.0002, everyMs: 10_000 };
const burst = { share: 0.02, everyMs: 500 };
const sayEachPercent = 5;

/** Each server is probed by some of the others within this time. */
const betweenLooksMs = 3_000;
const mostLooks = 10;

/** It lets the forecast of archive ask for an expansion while the volume is still above its threshold. */
const archivePolicy = { level: { freePercent: 20 }, forecast: { leadTimeHours: 720, minHistoryHours: 24 } };

const planLimitMs = 180_000;
const tokenSeconds = 7 * 86_400;

export const showSimulatedServers: Show = async ({ say, stack }) => {
  say(
    'Starting a coordinator and six servers, gluster1 to gluster6, in three racks, each with eight disks of 1 TiB.',
  );
  const fleet = await startFleet({ httpPort: usualPort, blankDisks: 1 }, stack);
  await preparePast(fleet);
  say(`Dashboard: ${fleet.url}`);
  say(`For commands in another terminal: export MORTAR_URL=${fleet.socketUrl}`);
  const invitation = await showForecast(fleet, say);
  say(invitation);
  await showGrowth(fleet, say);
  await showTroubles(fleet, say);
  const writing = setInterval(() => fleet.write('films', trickle.share), trickle.everyMs);
  stack.defer('the clients', () => clearInterval(writing));
  if ((await fleet.get('/v1/volumes/archive')).subvolumes.length === 1) say(invitation);
  say('In the other terminal:');
  for (const command of ['status', 'top', 'volumes archive', 'grow films --dry-run', 'mesh']) {
    say(`  npm run -s mortar -- ${command}`);
  }
};

/** Fills archive to three quarters, and gives both volumes their history. */
async function preparePast(fleet: Fleet): Promise<void> {
  await fleet.send('PATCH', '/v1/volumes/archive/policy', archivePolicy);
  for (let file = 0; file < 48; file += 1) fleet.write('archive', burst.share);
  await fleet.until(
    'archive to fill',
    async () => (await fleet.get('/v1/volumes/archive')).fullest.freePercent < 30,
  );
  await fleet.inventHistory();
}

/** Returns the sentence that tells the visitor how to approve the plan. */
async function showForecast(fleet: Fleet, say: Say): Promise<string> {
  say('Both volumes have four weeks of simulated history. archive needs an approval before it grows.');
  const plan = await fleet.until('a plan for archive', () => findExpansion(fleet, 'archive'));
  say(`Mortar: ${(await fleet.get(`/v1/plans/${plan}`)).reasons[0]}`);
  say(`Mortar: plan ${plan} is pending approval.`);
  const wanted = { name: 'demo', role: 'operator', lifeSeconds: tokenSeconds };
  const { body } = await fleet.send('POST', '/v1/tokens', wanted);
  return `To see the forecast and approve the plan, open ${fleet.url}/#/volumes/archive and sign in with ${body.text}`;
}

async function showGrowth(fleet: Fleet, say: Say): Promise<void> {
  say('films keeps three copies of each file and grows automatically below 30% free. Clients start writing.');
  await followPlan(fleet, await fillUntilPlan(fleet, 'films', say), say);
  const { sizeBytes, freeBytes } = (await fleet.get('/v1/volumes/films')).space;
  say(`films now has ${formatBytes(sizeBytes)}, of which ${formatBytes(freeBytes)} are free.`);
}

/** Three servers go offline for different reasons, which Mortar must identify. */
async function showTroubles(fleet: Fleet, say: Say): Promise<void> {
  const troubles = [
    ['gluster4 loses its power.', 'gluster4', () => fleet.killServer('gluster4')],
    [
      'The cable between gluster5 and the coordinator is cut.',
      'gluster5',
      () => fleet.cutCable('gluster5', 'bus'),
    ],
    [
      'The cable between gluster6 and the other servers is cut.',
      'gluster6',
      () => fleet.cutCable('gluster6', 'storage'),
    ],
  ] as const;
  for (const [happening, server, happen] of troubles) {
    say(happening);
    happen();
    say(`Mortar: ${await settledConclusion(fleet, server)}`);
    fleet.heal(server);
    await fleet.until(`${server} to be well`, async () => (await conclusionAbout(fleet, server)) === null);
    say(`${server} is healthy again.`);
  }
}

/** Returns Mortar's conclusion about `server` once it no longer changes, because the first reports may be incomplete. */
async function settledConclusion(fleet: Fleet, server: string): Promise<string> {
  const conclude = () => fleet.until(`a word about ${server}`, () => conclusionAbout(fleet, server));
  let before = await conclude();
  for (let look = 0; look < mostLooks; look += 1) {
    await sleep(betweenLooksMs);
    const now = await conclude();
    if (now === before) break;
    before = now;
  }
  return before;
}

async function conclusionAbout(fleet: Fleet, server: string): Promise<string | null> {
  const { conclusions } = await fleet.get<{ conclusions: { subject: string; sentence: string }[] }>(
    '/v1/mesh',
  );
  return conclusions.find(({ subject }) => subject === server)?.sentence ?? null;
}

/** Clients write to `volume` until there is a plan for it. Returns the plan's ID. */
async function fillUntilPlan(fleet: Fleet, volume: string, say: Say): Promise<string> {
  const deadline = Date.now() + planLimitMs;
  let told = 100;
  while (Date.now() < deadline) {
    fleet.write(volume, burst.share);
    await sleep(burst.everyMs);
    const plan = await findExpansion(fleet, volume);
    if (plan !== null) return plan;
    const { freePercent } = (await fleet.get(`/v1/volumes/${volume}`)).fullest;
    if (freePercent > told - sayEachPercent) continue;
    told = freePercent;
    say(`  ${volume}: ${Math.round(freePercent)}% free`);
  }
  throw new MortarError(
    'command-timed-out',
    `Mortar wrote no plan for ${volume} in ${planLimitMs / 1_000} s`,
  );
}

/** Returns the ID of the newest plan that expands `volume`, or null. */
async function findExpansion(fleet: Fleet, volume: string): Promise<string | null> {
  const { items } = await fleet.get(`/v1/plans?volume=${volume}`);
  return items.find(({ goal }: { goal: string }) => goal === 'grow')?.id ?? null;
}
