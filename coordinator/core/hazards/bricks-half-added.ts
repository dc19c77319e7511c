// GlusterFS does not undo an add-brick whose commit fails. Servers then list bricks that clients do not get. The volume also counts as
// unread (cluster/unread.ts), which holds back all other changes.
import type { Cluster } from '../cluster/cluster.ts';
import { membersAmong } from '../cluster/members.ts';
import {
  describeUnread,
  halfAddedOn,
  isSavedByPeers,
  type UnreadEntry,
  whyHalfAdded,
} from '../cluster/unread.ts';
import { listed } from '../cluster/wording.ts';
import { type Hazard, type Symptom, wait } from './hazard.ts';

const repair = wait(({ cluster, volume }) => whyHalfAdded(cluster.servers, volume.volume.id));

export const bricksHalfAdded: Hazard = {
  id: 'bricks-half-added',
  trigger: 'An add-brick ends with "Commit failed".',
  harm: 'After another change, clients can get different bricks and lose writes.',
  response: 'Makes no change until the repair.',
  advice: 'Follow the finding first.',
  guide: { page: 'recovery.md', heading: 'Half-added bricks' },
  effects: {
    add: [repair],
    layout: [repair],
    move: [repair],
    remove: [repair],
    commit: [repair],
    replace: [repair],
  },
  poolFindings(cluster) {
    const byVolume = Map.groupBy(halfAddedOn(cluster.servers), ({ entry }) => entry.id);
    return [...byVolume.values()].flatMap((entries) => findHalfAdded(entries, cluster));
  },
};

/** `entries` are about one volume. Its new bricks can only stay if every server lists them. */
function findHalfAdded(entries: readonly UnreadEntry[], { servers, volumes }: Cluster): Symptom[] {
  const most = Math.max(...entries.map(({ entry }) => entry.listedBrickCount ?? 0));
  const first = entries.find(({ entry }) => entry.listedBrickCount === most);
  if (first === undefined) return [];
  // The finding is then `volume-diverged`, which has a repair.
  if (entries.length === 1 && isSavedByPeers(first, volumes)) return [];
  const { server, entry } = first;
  const counts = new Map(entries.map(({ server, entry }) => [server.name, entry.listedBrickCount]));
  const byUuid = new Map(
    membersAmong(servers).map(({ name, gluster }) => [
      gluster.uuid,
      counts.get(name) ?? gluster.volumes.find(({ id }) => id === entry.id)?.bricks.length,
    ]),
  );
  const ofPeers = (server.gluster?.peers ?? []).map(({ uuid }) => byUuid.get(uuid));
  const isStored = volumes.some(
    ({ volume, isConsistent }) => volume.id === entry.id && isConsistent === false,
  );
  const onSome = isStored ? 'stored-on-some' : 'on-some';
  const where = ofPeers.every((count) => count === most) ? 'on-all' : onSome;
  const details = ofPeers.includes(undefined) ? {} : { as: where, SERVER: server.name };
  const sentence = describeUnread(listed([...counts.keys()]), entry);
  return [{ code: 'bricks-half-added', subject: entry.name ?? server.name, sentence, details }];
}
