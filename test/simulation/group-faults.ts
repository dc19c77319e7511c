// The faults of a group of coordinators. Most hit the leader, and last from a part of a lease to several leases.
import { leaseMs } from '../../coordinator/standby/change-log.ts';
import { present } from '../../shared/lib/assert.ts';
import type { Begin, Begun, FaultEdges } from './fault.ts';
import type { GroupFaultKind } from './fault-kinds.ts';
import { type Member, suffers, type Trouble } from './group-member.ts';
import type { SimulatedGroup } from './simulated-group.ts';

interface Aim extends FaultEdges {
  readonly group: SimulatedGroup;
  readonly member: Member;
  readonly name: string;
  readonly lastsMs: number;
}

export const groupFaults: { readonly [K in GroupFaultKind]: Begin } = {
  'power-off-member': aimed(({ member, name }) => ({
    text: `${name} loses its power`,
    end: powerOff(member),
  })),
  'isolate-member': aimed(({ member, name }) => ({
    text: `${name} reaches the agents, but no other coordinator`,
    end: afflict(member, 'isolated'),
  })),
  'pause-member': aimed(({ member, name, lastsMs }) => {
    member.supervisor.current()?.freeze(lastsMs);
    return { text: `the coordinator on ${name} is frozen for ${lastsMs} ms`, end: null };
  }),
  'fill-member-disk': aimed(({ member, name, random }) => {
    const trouble = random.pick(['full', 'full-at-commit'] as const);
    return { text: `the disk of ${name} is ${trouble}`, end: afflict(member, trouble) };
  }),
  'slow-log': aimed(({ member, name }) => ({
    text: `etcd on ${name} is slow`,
    end: afflict(member, 'slow'),
  })),
  'lose-majority': aimed(({ group, member, name }) => {
    const ends = group.members.filter((each) => each !== member).map(powerOff);
    return {
      text: `all coordinators but ${name} lose their power`,
      end() {
        for (const end of ends) end();
      },
    };
  }),
  'revoke-lease': aimed(({ group }) => {
    group.revokeLease();
    return { text: 'the lease ends early', end: null };
  }),
  'lose-answer': aimed(({ group, random }) => {
    const nth = random.between(1, 3);
    group.loseAnswer(nth);
    return {
      text: `write number ${nth} from now times out, but is in the log`,
      end: () => group.loseAnswer(0),
      lastsMs: 60_000,
    };
  }),
};

function aimed(begin: (aim: Aim) => Begun): Begin {
  return (edges) => {
    const { cluster, random } = edges;
    const group = present(cluster.group, 'a group of coordinators');
    const member = random.chance(0.5) ? group.leader() : random.pick(group.members);
    const lastsMs = random.between(leaseMs / 2, random.pick([1.5, 4]) * leaseMs);
    return { lastsMs, ...begin({ ...edges, group, member, name: member.machine.name, lastsMs }) };
  };
}

/** Returns the end of the trouble. */
function afflict({ troubles }: Member, trouble: Trouble): () => void {
  troubles.push(trouble);
  return () => void troubles.splice(troubles.indexOf(trouble), 1);
}

function powerOff(member: Member): () => void {
  const end = afflict(member, 'off');
  member.supervisor.stop('with its machine');
  return () => {
    end();
    if (!suffers(member, 'off')) member.supervisor.start();
  };
}
