// Before it adds or replaces a brick, each glusterd appends the missing names of its own peers to auth.allow. Bricks cannot read plain names
// after `/dir(…)`. After a replacement the names stay, and differ between the servers.

import { allowCommand, allowListToSet, allowOption, withPeerNames } from '../clients/allow-list.ts';
import { isListCurrent } from '../clients/kept-access.ts';
import { whyHalfAdded } from '../cluster/unread.ts';
import { type Hazard, refuse, type Situation, type Symptom, wait } from './hazard.ts';

const noAdd = refuse(whyAddCrashes);
const noReplacement = refuse((situation) =>
  whyIncomplete(
    situation,
    'does not list all servers, so it would differ between them after the replacement',
  ),
);

/** Mortar completes a list that it keeps within seconds, so only the step waits. */
const update = wait((situation) => {
  const { name, options } = situation.volume.volume;
  const value = options[allowOption] ?? '';
  const isBehind =
    situation.isOrdering &&
    isListCurrent(situation) &&
    withPeerNames(situation.cluster, situation.volume, value) !== value;
  return isBehind
    ? `${allowOption} of ${name} must list all servers first: mortar repair allow-list-behind ${name}`
    : null;
});

export const allowListIncomplete: Hazard = {
  id: 'allow-list-incomplete',
  appliesTo: ({ volume }) => volume.volume.options[allowOption] !== undefined,
  trigger: 'Bricks change while auth.allow lacks a server.',
  harm: 'Bricks can crash, or peers reject each other.',
  response:
    'First updates a list that it maintains. With a list made by hand, refuses replacements, and also expansions if the list names directories.',
  advice: 'Run the command in the refusal.',
  effects: {
    add: [noAdd, update],
    layout: [],
    move: [],
    remove: [],
    commit: [],
    replace: [noReplacement, update],
  },
  findings: findAllowLists,
};

function whyAddCrashes(situation: Situation): string | null {
  if (!situation.volume.volume.options[allowOption]?.includes('(')) return null;
  return whyIncomplete(
    situation,
    'has directories and does not list all servers, so an expansion would crash its bricks',
  );
}

function whyIncomplete(situation: Situation, problem: string): string | null {
  if (isListCurrent(situation)) return null;
  const { cluster, volume } = situation;
  const { name, options } = volume.volume;
  const value = options[allowOption] ?? '';
  const complete = withPeerNames(cluster, volume, value);
  return complete === value
    ? null
    : `${allowOption} of ${name} ${problem}. To list them: ${allowCommand(name, complete)}`;
}

function findAllowLists(situation: Situation): Symptom[] {
  const { cluster, volume } = situation;
  const { name, id } = volume.volume;
  // With half-added bricks, setting the option would split the configuration.
  if (whyHalfAdded(cluster.servers, id) !== null) return [];
  const value = allowListToSet(cluster, volume);
  if (value === null) {
    const why = whyAddCrashes(situation);
    return why === null ? [] : [{ code: 'allow-list-incomplete', subject: name, sentence: why }];
  }
  const sentence = `${allowOption} of ${name} differs between the servers: the peers will reject the next server on which glusterd restarts. Run first: ${allowCommand(name, value)}`;
  return [{ code: 'allow-lists-differ', subject: name, sentence }];
}
