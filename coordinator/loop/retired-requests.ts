// Handles the requests that end the refusal of a retired server: its own word that it has stopped, and that of an operator.

import { MortarError } from '../../shared/lib/errors.ts';
import type { Dismissal, RetiredServer } from '../../shared/model/configuration/retired-server.ts';
import type { ServerName } from '../../shared/model/names.ts';
import type { BusMember } from '../core/pool/admit-member.ts';
import type { RequestEdges } from './request-edges.ts';

export function createRetiredRequests({ live, clock, commit }: RequestEdges) {
  const named = (name: ServerName) =>
    live.view().intent.retired?.filter(({ server }) => server === name) ?? [];

  function end(ended: readonly RetiredServer[], server: ServerName, message: string): void {
    const { intent } = live.view();
    commit({
      intent: { ...intent, retired: intent.retired?.filter((each) => !ended.includes(each)) ?? [] },
      journal: [{ at: clock.now(), plan: null, server, event: 'server-retired', message }],
    });
  }

  return {
    /** What the holder of a revoked key must still do; null for nothing. A key from after a retirement is not concerned by it. */
    dismiss({ server, joinedAt }: BusMember, hasStopped: boolean): Dismissal | null {
      const retired = named(server).find(({ at }) => joinedAt < at);
      if (retired === undefined) return null;
      if (!hasStopped) return { kind: 'dismissal', retired };
      end([retired], server, `${server} has stopped glusterd, its bricks and its mounts`);
      return null;
    },
    /** Throws MortarError('not-found') if no retired server has that name. */
    unblock(server: ServerName, who: string): void {
      if (named(server).length === 0)
        throw new MortarError('not-found', `no retired server called ${server} is blocked`);
      end(named(server), server, `the retired server ${server} was unblocked by ${who}`);
    },
  };
}
