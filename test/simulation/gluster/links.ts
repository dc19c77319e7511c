// Connections between the simulated glusterds. The end of a process is noticed at once, because its machine closes the connection. A
// machine that is off or isolated is noticed only after a timeout, during which callers wait. After a reconnect both servers compare their
// state.
import { wait } from '../../../shared/runtime/clock.ts';
import type { Daemon } from './daemon.ts';
import { shakeHands } from './friend-sync.ts';
import type { Link, World } from './world.ts';

/** The kernel's keepalive: the time until an unresponsive peer counts as disconnected. */
const noticeMs = 20_000;
/** glusterd reconnects every 3 s. */
const redialMs = 3_000;
const pollMs = 500;
/** Time limit of a call (frame-timeout), which also applies to a connected but frozen peer. */
const frameTimeoutMs = 600_000;

/** The called peer or the caller itself has gone. */
export class Disconnected extends Error {
  readonly isCaller: boolean;
  constructor(isCaller: boolean) {
    super(isCaller ? 'the caller has died' : 'the peer is gone');
    this.isCaller = isCaller;
  }
}

/** Whether `from` considers `to` connected. */
export function isConnected(world: World, from: Daemon, to: Daemon): boolean {
  refreshLinks(world);
  return linkOf(world, from, to).isUp;
}

/** Updates every connection from the current time and network state. Called before a connection is read. */
export function refreshLinks(world: World): void {
  const daemons = [...world.daemons.values()];
  for (const [index, one] of daemons.entries()) {
    for (const other of daemons.slice(index + 1)) refreshLink(world, one, other);
  }
}

function refreshLink(world: World, one: Daemon, other: Daemon): void {
  const link = linkOf(world, one, other);
  const now = world.clock.now();
  const arePeers =
    one.peers.some(({ uuid }) => uuid === other.uuid) && other.peers.some(({ uuid }) => uuid === one.uuid);
  const canTalk = arePeers && isReachable(world, one, other) && one.isRunning && other.isRunning;
  const incarnations = incarnationsOf(one, other);
  // A server that returns before the timeout reconnects too.
  const isBack = link.isUp && canTalk && link.incarnations !== incarnations;
  if (canTalk === link.isUp && !isBack) {
    link.changedAt = null;
    return;
  }
  link.changedAt ??= now;
  const isTold = !arePeers || isReachable(world, one, other);
  const waitMs = link.isUp && !canTalk ? (isTold ? 0 : noticeMs) : redialMs;
  if (now - link.changedAt < waitMs) return;
  if (link.isUp) {
    releaseLocks(one, other.uuid);
    releaseLocks(other, one.uuid);
  }
  Object.assign(link, { isUp: canTalk, changedAt: null, incarnations });
  if (canTalk) shakeHands(one, other);
}

function incarnationsOf(one: Daemon, other: Daemon): number {
  return one.incarnation + other.incarnation;
}

/** A disconnected peer loses its locks. */
function releaseLocks(daemon: Daemon, owner: string): void {
  for (const [name, lock] of daemon.locks) if (lock.owner === owner) daemon.locks.delete(name);
}

function isReachable(world: World, one: Daemon, other: Daemon): boolean {
  return one.machine.isOn && other.machine.isOn && !world.isCut(one.name, other.name);
}

export function linkOf(world: World, one: Daemon, other: Daemon): Link {
  const key = [one.name, other.name].sort().join(' ');
  let link = world.links.get(key);
  if (!link) {
    link = { isUp: false, changedAt: null, incarnations: 0 };
    world.links.set(key, link);
  }
  return link;
}

/** Connects two servers that have just been introduced. */
export function connectNow(world: World, one: Daemon, other: Daemon): void {
  const incarnations = incarnationsOf(one, other);
  Object.assign(linkOf(world, one, other), { isUp: true, changedAt: null, incarnations });
}

/** Runs `work` on the peer `to`, with network delays in both directions. Throws Disconnected; the work may have been done anyway. */
export async function callPeer<T>(
  world: World,
  from: Daemon,
  to: Daemon,
  work: () => T | Promise<T>,
): Promise<T> {
  const callers = [from.incarnation, to.incarnation] as const;
  const givesUpAt = world.clock.now() + frameTimeoutMs;
  await wait(world.clock, 1 + Math.floor(world.random() * 20) + to.slownessMs);
  await untilReached(world, from, to, callers, givesUpAt);
  const answer = await work();
  await wait(world.clock, 1);
  await untilReached(world, from, to, callers, givesUpAt);
  return answer;
}

async function untilReached(
  world: World,
  from: Daemon,
  to: Daemon,
  [caller, callee]: readonly [number, number],
  givesUpAt: number,
): Promise<void> {
  for (;;) {
    if (!from.isRunning || from.incarnation !== caller) throw new Disconnected(true);
    if (to.incarnation !== callee || !isConnected(world, from, to)) throw new Disconnected(false);
    const isThere = isReachable(world, from, to) && to.isRunning && !to.isFrozen && !from.isFrozen;
    if (isThere && world.clock.now() >= to.busyUntil) return;
    if (world.clock.now() > givesUpAt) throw new Disconnected(false);
    await wait(world.clock, pollMs);
  }
}
