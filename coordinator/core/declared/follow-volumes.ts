// Ends what was set for a volume when that volume is deleted, so that the next one of its name inherits nothing (law 20). What is set for a
// name without a known volume waits for the first one. A volume that is only missing in the reports keeps everything.

import type { DeclaredVolume } from '../../../shared/model/declared/declared-volumes.ts';
import type { Mute } from '../../../shared/model/findings/mute.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { KnownVolume } from '../../../shared/model/volume/known-volume.ts';
import { allowOption } from '../clients/allow-list.ts';
import { type Cluster, type ClusterServer, serverNamed, volumeById } from '../cluster/cluster.ts';
import { plansNaming } from '../cluster/plan-index.ts';
import type { EndedVolume, State, VolumeChange } from '../cluster/state.ts';
import { isDeclaredVolume } from '../cluster/unknown-names.ts';
import { hadTimeToReport, listsWholePool } from '../cluster/unknown-volumes.ts';
import { haveSameBricks } from '../cluster/volume-reports.ts';

export function followVolumes(
  state: State,
  cluster: Cluster,
): { volumes: VolumeChange[]; ended: EndedVolume[] } {
  const { knownVolumes } = state;
  if (knownVolumes === undefined) return { volumes: [], ended: [] };
  const changes = new Map<VolumeName, KnownVolume | null>();
  // A report from the cache may be older than the known volume.
  const isCurrent = (server: ClusterServer | undefined): boolean =>
    server?.isFresh === true && server.state.reportAt >= state.steadySince;
  const isWitness = (server: ClusterServer | undefined): boolean =>
    server !== undefined && isCurrent(server) && listsWholePool(cluster, server.name);
  const serverOf = (peer: string) => cluster.servers.find(({ gluster }) => gluster?.uuid === peer);

  /** A single glusterd may have lost its files, or have an older volume of that name. */
  const isGone = ({ id, bricks }: KnownVolume, testifies = isWitness): boolean => {
    if (volumeById(cluster, id) !== undefined) return false;
    const peers = [...new Set(bricks.map(({ peer }) => peer))];
    return peers.map(serverOf).filter(testifies).length > peers.length / 2;
  };
  /** With another volume in its place, servers that have left the cluster count too. */
  const isReplaced = (known: KnownVolume): boolean =>
    isGone(known, (server) =>
      server === undefined ? hadTimeToReport(state, cluster.now) : isWitness(server),
    );

  for (const [name, known] of knownVolumes) if (isGone(known)) changes.set(name, null);
  // Where the record of a volume is missing or unreadable, a plan can still show that it was deleted.
  for (const name of state.policies.keys()) {
    if (knownVolumes.has(name) || isDeclaredVolume(state, name)) continue;
    const steps = plansNaming(state, name).findLast(({ status }) => status === 'done')?.plan.steps;
    const deletion = steps?.find(({ kind }) => kind === 'delete-volume');
    const isMissing = deletion && !cluster.volumes.some(({ volume }) => volume.name === name);
    if (isMissing && isWitness(serverNamed(cluster, deletion.server))) changes.set(name, null);
  }
  for (const { volume, knownBy } of cluster.volumes) {
    const known = knownVolumes.get(volume.name);
    const isKnown =
      known?.id === volume.id ? haveSameBricks(known, volume) : known !== undefined && !isReplaced(known);
    if (isKnown || !knownBy.some((name) => isCurrent(serverNamed(cluster, name)))) continue;
    changes.set(volume.name, {
      id: volume.id,
      bricks: volume.bricks.map(({ peer, path }) => ({ peer, path })),
    });
  }

  const ended = [...changes].flatMap(([name, next]) => {
    const known = knownVolumes.get(name);
    if (next !== null && (known === undefined || known.id === next.id)) return [];
    return { name, bricks: known?.bricks.map(({ peer, path }) => `${serverOf(peer)?.name}:${path}`) ?? [] };
  });
  return { volumes: [...changes].map(([name, known]) => ({ name, known })), ended };
}

/** `state` without the policies, shares, declared clients and consents of the `ended` volumes. */
export function withoutVolumes(state: State, ended: readonly EndedVolume[]): State {
  if (ended.length === 0) return state;
  const { declaration } = state;
  const isKept = (name: string): boolean => !ended.some((volume) => isAbout(name, volume));
  const shares = state.shares.filter(({ volume }) => isKept(volume));
  return {
    ...state,
    policies: new Map([...state.policies].filter(([name]) => isKept(name))),
    ...(shares.length < state.shares.length && { shares }),
    declaration: declaration && {
      ...declaration,
      ...(declaration.consents && {
        consents: declaration.consents.filter(({ subject }) => isKept(subject)),
      }),
      cluster: {
        ...declaration.cluster,
        volumes: declaration.cluster.volumes?.map((volume) =>
          isKept(volume.name) ? volume : withoutClients(volume),
        ),
      },
    },
  };
}

function withoutClients({ allow: _, ...volume }: DeclaredVolume): DeclaredVolume {
  const { [allowOption]: __, ...options } = volume.options;
  return { ...volume, options };
}

/** Whether `subject` names the volume, or one of its subvolumes, shares or bricks. */
export function isAbout(subject: Mute['subject'], { name, bricks }: EndedVolume): boolean {
  return subject !== null && (subject.split(/[/ ]/)[0] === name || bricks.includes(subject));
}
