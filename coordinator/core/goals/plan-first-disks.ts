// Plans the disks for a declared volume that does not exist yet and fits on no slot. Applying the declaration approves them. The volume is
// created when they have appeared.
import type { DeclaredVolume } from '../../../shared/model/declared/declared-volumes.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { type ChosenDisks, chooseDisks, type NoDisks, whyNoSupply } from '../growth/choose-disks.ts';
import type { PlanFor } from '../plans/goal-rule.ts';
import { writePlan } from '../plans/write-plan.ts';
import { pooled } from '../pool/pooled.ts';
import { unsettledSlots } from './disks-to-prepare.ts';
import { creationOf, describeDeclared, planCreation } from './plan-creation.ts';
import { poolToForm } from './plan-pool.ts';

export interface FirstDisks extends ChosenDisks {
  /** Null until the servers are one pool: the names of disks contain the UUID of glusterd, which may not run yet. */
  readonly plan: PlanFor<'add-disks'> | null;
}

/** Why first disks have no plan yet. */
export const notOnePool = 'the servers are not one pool with a running glusterd yet';

/** The disks that `declared` needs in `cluster`, the view of `state`. */
export function planFirstDisks(
  state: State,
  cluster: Cluster,
  declared: DeclaredVolume,
): FirstDisks | NoDisks {
  const { diskSupply: supply } = state;
  if (supply === undefined) return { kind: 'refused', sentence: 'no disk provider is configured' };
  const why = whyNoSupply(supply);
  if (why !== null) return why;
  const pool = poolToForm(state, cluster);
  // Slots that are still to come may make the disks unnecessary.
  const [silent] = pool.silent;
  if (silent !== undefined) return { kind: 'waiting', sentence: `no data from ${silent} about its slots` };
  const { areSeen, sentences } = unsettledSlots(state, cluster, declared.name);
  if (!areSeen) return { kind: 'waiting', sentence: sentences.join('; ') };
  const names = pool.servers.map(({ name }) => name);
  const whole = pooled(cluster, names);
  const servers = whole.servers.filter(({ name }) => names.includes(name));
  const [first] = servers;
  if (first === undefined) return { kind: 'waiting', sentence: 'no declared server is online' };
  const chosen = chooseDisks(state, whole, supply, {
    servers,
    place(withMore) {
      const found = planCreation(state, withMore, first.name, declared);
      return 'missing' in found ? found.missing : found;
    },
    deed: 'created',
  });
  if (chosen.kind !== 'chosen') return chosen;
  const isNamed = pool.steps.length === 0 && pool.servers.every(({ gluster }) => gluster !== null);
  if (!isNamed) return { ...chosen, plan: null };
  const goal = { kind: 'add-disks', volume: declared.name, volumeId: null } as const;
  const trigger = `${declared.name} is declared as ${describeDeclared(creationOf(declared))}, and fits on no slot`;
  const plan = writePlan(state, cluster, goal, chosen.steps, { reasons: [trigger, ...chosen.reasons] });
  return { ...chosen, plan };
}
