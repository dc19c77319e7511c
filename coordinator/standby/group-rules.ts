// Conclusions from the state of the shared log. `names` are the coordinators of the group; the log may still know removed ones.
import type { GroupMember } from '../core/cluster/coordinator-group.ts';
import type { LogState } from './change-log.ts';
import { differingSettings } from './common-settings.ts';

/** The entries that are kept for an offline coordinator. At their largest, they fill half of etcd's quota. */
export const mostKept = 1_000;

/** The newest entry that may be deleted. An entry stays until a majority has it in its database, however long the log gets. */
export function lastUnneeded({ head, members }: LogState, names: readonly string[], kept = mostKept): number {
  const applied = names.map((name) => members.get(name)?.applied ?? 0).sort((a, b) => b - a);
  const byMajority = applied[Math.floor(applied.length / 2)] ?? 0;
  return Math.max(applied.at(-1) ?? 0, Math.min(byMajority, head - kept));
}

/** Whether a coordinator with an older format than `format` could lead. Then it should, because all others can read what it writes. */
export function hasOlderCandidate({ members }: LogState, format: number): boolean {
  return members.values().some((each) => each.isOnline && each.problem === null && each.format < format);
}

/** `state` is null if no majority answers. Then only the addresses remain from `before`. */
export function describeMembers(
  state: LogState | null,
  names: readonly string[],
  before: readonly GroupMember[] = [],
): GroupMember[] {
  return names.map((name) => {
    const known = state?.members.get(name);
    const api = (state === null ? before.find((each) => each.name === name) : known)?.api;
    const member = { name, ...(api && { api }) };
    if (state === null || known === undefined)
      return { ...member, isOnline: state === null ? null : false, lag: null, version: null, problem: null };
    const { isOnline, applied, version, problem, warning } = known;
    const leader = state.members.get(state.leader ?? name);
    // Another version may have other defaults.
    const otherSettings =
      leader?.version === version ? differingSettings(known.settings, leader.settings) : [];
    return {
      ...member,
      isOnline,
      lag: name === state.leader ? 0 : Math.max(0, state.head - applied),
      version,
      problem,
      ...(warning !== undefined && { warning }),
      ...(otherSettings.length > 0 && { otherSettings }),
    };
  });
}
