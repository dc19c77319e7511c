// The state shared by all parts of the simulated pool.
import type { Clock } from '../../../shared/runtime/clock.ts';
import type { Daemon } from './daemon.ts';

export interface World {
  readonly clock: Clock;
  /** 0 to 1. */
  readonly random: () => number;
  readonly newUuid: () => string;
  /** By server name. */
  readonly daemons: Map<string, Daemon>;
  readonly links: Map<string, Link>;
  /** Whether the network between two servers is cut. */
  isCut: (one: string, other: string) => boolean;
  /** The files that clients have written, by volume ID, with their sizes. They were acknowledged, so they must never be lost. */
  readonly files: Map<string, Map<string, number>>;
  /** The bricks that existing directories use, by volume ID. */
  readonly layouts: Map<string, Set<string>>;
  /** Probability (0 to 1) that a self-heal daemon that still knows the replaced brick deletes the markers for the new one. */
  forgetfulness: number;
  /** Remaining idle turns of the background activity. */
  turnsLeft: number;
}

export function daemonOf(world: World, uuid: string): Daemon | null {
  for (const daemon of world.daemons.values()) if (daemon.uuid === uuid) return daemon;
  return null;
}

export interface Link {
  isUp: boolean;
  /** Sum of the incarnations of both processes when they connected. */
  incarnations: number;
  /** Time since which the connection differs from what it should be. */
  changedAt: number | null;
}
