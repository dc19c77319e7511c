// The leader and its followers as the API returns them, PURE.

import { type Static, Type } from 'typebox';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import type { CoordinatorGroup, GroupMember } from '../../core/cluster/coordinator-group.ts';
import { Count } from './page.ts';
import { Standing, standing } from './standing.ts';

export const MemberView = Type.Object({
  name: Type.String(),
  /** `stuck`: online, but it cannot apply changes. `unknown`: no majority answers. */
  state: OneOf(['leader', 'follower', 'stuck', 'offline', 'unknown']),
  standing: Standing,
  /** The number of changes that its database lacks. */
  lag: Nullable(Count),
  version: Nullable(Type.String()),
  /** Of its API and page. Missing if other hosts cannot reach them. */
  url: Type.Optional(Type.String()),
});
export type MemberView = Static<typeof MemberView>;

export const GroupView = Type.Object({
  leader: Nullable(Type.String()),
  /** The leader, unless none answers. Then the response may be out of date. */
  answeredBy: Type.String(),
  members: Type.Array(MemberView),
});
export type GroupView = Static<typeof GroupView>;

export function viewGroup({ self, leader, members }: CoordinatorGroup): GroupView {
  return {
    leader,
    answeredBy: self,
    members: members.map((member) => {
      const { name, lag, version, api } = member;
      const state = name === leader ? 'leader' : stateOf(member);
      return {
        name,
        state,
        standing: standing(state, severities[state]),
        lag,
        version,
        ...(api && { url: api.url }),
      };
    }),
  };
}

const severities = {
  leader: 'good',
  follower: 'quiet',
  stuck: 'warning',
  offline: 'critical',
  unknown: 'quiet',
} as const;

function stateOf({ isOnline, problem }: GroupMember): MemberView['state'] {
  if (isOnline === null) return 'unknown';
  if (!isOnline) return 'offline';
  return problem === null ? 'follower' : 'stuck';
}
