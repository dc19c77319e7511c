// The simulated `gluster` program: the commands used by Mortar and its tests, with the responses of glusterd and of the CLI itself.

import { assert } from '../../../shared/lib/assert.ts';
import { wait } from '../../../shared/runtime/clock.ts';
import { type Answer, notRunning, plainText, reply } from './answer.ts';
import { wake } from './background.ts';
import { brickStatus, clientList } from './brick-status.ts';
import { addBrick, createVolume, deleteVolume, setOption, startVolume, stopVolume } from './change-volume.ts';
import type { Daemon } from './daemon.ts';
import { Disconnected } from './links.ts';
import { detachPeer, peerStatus, probePeer } from './peers.ts';
import { quotaVolume } from './quota.ts';
import { getState, healSummary, volumeInfo } from './read-volumes.ts';
import { rebalanceVolume } from './rebalance.ts';
import { removeBrick } from './remove-brick.ts';
import { replaceBrick } from './replace-brick.ts';
import { resetBrick } from './reset-brick.ts';
import { replicateVolume } from './sessions.ts';
import { createSnapshot, deleteSnapshot } from './snapshots.ts';
import type { World } from './world.ts';

/** The CLI gives up after this time, while the transaction continues. */
const cliTimeoutMs = 120_000;
const pollMs = 500;

/** Returns the output of `gluster ARGS` on the server of `daemon`. */
export async function runGluster(world: World, daemon: Daemon, args: readonly string[]): Promise<Answer> {
  const words = args.filter((arg) => arg !== '--mode=script' && arg !== '--xml');
  await wait(world.clock, 4 + Math.floor(world.random() * 40));
  if (words[0] === '--version')
    return plainText(
      `glusterfs ${daemon.version}\nRepository revision: git://git.gluster.org/glusterfs.git\n`,
    );
  if (!daemon.isRunning) return notRunning;
  const answer = answerOf(world, daemon, words);
  return Promise.race([answer, endOf(world, daemon, answer)]);
}

async function answerOf(world: World, daemon: Daemon, words: readonly string[]): Promise<Answer> {
  const { incarnation } = daemon;
  await wait(world.clock, daemon.slownessMs);
  while (daemon.isFrozen || world.clock.now() < daemon.busyUntil) await wait(world.clock, pollMs);
  if (!daemon.isRunning || daemon.incarnation !== incarnation) return notRunning;
  try {
    return await obey(world, daemon, words);
  } catch (error) {
    if (error instanceof Disconnected) return notRunning;
    throw error;
  } finally {
    wake(world);
  }
}

/** The CLI notices the end of glusterd at once, and also has its own time limit. */
async function endOf(world: World, daemon: Daemon, answer: Promise<Answer>): Promise<Answer> {
  const { incarnation } = daemon;
  const endsAt = world.clock.now() + cliTimeoutMs;
  let isOver = false;
  const over = () => {
    isOver = true;
  };
  answer.then(over, over);
  while (!isOver && world.clock.now() < endsAt) {
    if (!daemon.isRunning || daemon.incarnation !== incarnation) return notRunning;
    await wait(world.clock, pollMs);
  }
  return plainText('Error : Request timed out\n', 1);
}

function obey(world: World, daemon: Daemon, words: readonly string[]): Promise<Answer> | Answer {
  const [noun, verb, ...rest] = words;
  switch (`${noun} ${verb}`) {
    case 'volume info':
      return volumeInfo(daemon, rest);
    case 'volume status':
      return rest[1] === 'client-list'
        ? clientList(rest[0] ?? '')
        : brickStatus(world, daemon, rest[0] ?? '');
    case 'volume create':
      return createVolume(world, daemon, rest);
    case 'volume start':
      return startVolume(world, daemon, rest);
    case 'volume stop':
      return stopVolume(world, daemon, rest);
    case 'volume delete':
      return deleteVolume(world, daemon, rest);
    case 'volume set':
    case 'volume reset':
      return setOption(world, daemon, rest);
    case 'volume add-brick':
      return addBrick(world, daemon, rest);
    case 'volume replace-brick':
      return replaceBrick(world, daemon, rest);
    case 'volume reset-brick':
      return resetBrick(world, daemon, rest);
    case 'volume remove-brick':
      return removeBrick(world, daemon, rest);
    case 'volume rebalance':
      return rebalanceVolume(world, daemon, rest);
    case 'volume quota':
      return quotaVolume(world, daemon, rest);
    case 'volume heal':
      return rest[1] === 'info' ? healSummary(world, daemon, rest[0] ?? '') : launchHeal(rest);
    case 'volume geo-replication':
      return replicateVolume(world, daemon, rest);
    case 'snapshot create':
      return createSnapshot(world, daemon, rest);
    case 'snapshot delete':
      return deleteSnapshot(world, daemon, rest);
    case 'system:: uuid':
    case 'system:: execute':
      return reply(null);
    case 'peer probe':
      return probePeer(world, daemon, rest);
    case 'peer detach':
      return detachPeer(world, daemon, rest);
    case 'peer status':
      return peerStatus(world, daemon, false);
    case 'pool list':
      return peerStatus(world, daemon, true);
    default:
      assert(noun === 'get-state', `the simulated Gluster does not know: gluster ${words.join(' ')}`);
      return getState(world, daemon, words);
  }
}

/** Heals run automatically here; this only returns the usual message. */
function launchHeal([name, verb]: readonly string[]): Answer {
  const kind = verb === 'full' ? 'full' : 'index';
  return plainText(
    `Launching heal operation to perform ${kind} self heal on volume ${name} has been successful \nUse heal info commands to check status.\n`,
  );
}
