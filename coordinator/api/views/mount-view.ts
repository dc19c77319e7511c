// Mounts of volumes as the API returns them, PURE: the declared mounts of a host with their reported state, and its other Gluster mounts,
// including those of fstab that are missing.

import { type Static, Type } from 'typebox';
import type { MountsState } from '../../../shared/model/configuration/configuration-state.ts';
import { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import { GlusterMount, type UnmountedLine } from '../../../shared/model/report/gluster-mount.ts';
import { mountAnswers, mountStates } from '../../../shared/model/report/mount-words.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import { type ClusterServer, serverNamed } from '../../core/cluster/cluster.ts';
import type { Current } from '../../loop/current.ts';
import { ifFresh, Standing, standing } from './standing.ts';

const { mended } = GlusterMount.properties;

export const MountView = Type.Object({
  machine: ServerName,
  at: AbsolutePath,
  standing: Standing,
  /** Null if the volume is unknown. */
  volume: Nullable(Type.String()),
  /** Null for mounts that Mortar does not manage. */
  state: Nullable(OneOf(mountStates)),
  /** Whether the mount responds. Null if it is not mounted. */
  answer: Nullable(OneOf(mountAnswers)),
  /** Start of this state, in ms since 1970 by the host's own clock. */
  since: Nullable(Type.Integer()),
  /** Why it is not mounted as declared, or responds slowly or not at all. Otherwise null. */
  reason: Nullable(Type.String()),
  source: Nullable(Type.String()),
  isReadOnly: Nullable(Type.Boolean()),
  mended,
  /** Whether the data of the host is recent enough to act on. */
  isFresh: Type.Boolean(),
});
export type MountView = Static<typeof MountView>;

/** Returns the mounts of all hosts, including the declared ones that no agent reports yet. */
export function viewMounts({ state, cluster }: Pick<Current, 'state' | 'cluster'>): MountView[] {
  const reported = cluster.servers.flatMap(mountsOf);
  const known = new Set(reported.map(({ machine, at }) => `${machine} ${at}`));
  const missing = (state.declaration?.cluster.mounts ?? []).flatMap(({ volume, at, on }) =>
    on
      .filter((machine) => !known.has(`${machine} ${at}`))
      .map((machine): MountView => {
        const host = serverNamed(cluster, machine);
        const reason = host ? `${machine} has not reported it yet` : `no agent has reported from ${machine}`;
        return {
          ...{ machine, at, volume, state: 'waiting', reason, isFresh: host?.isFresh === true },
          ...{ answer: null, since: null, source: null, isReadOnly: null, mended: null },
          standing: standing('waiting', 'warning', { reason }),
        };
      }),
  );
  return [...reported, ...missing];
}

function mountsOf({ name, isFresh, state }: ClusterServer): MountView[] {
  const { sections } = state.report;
  const mounted = new Map<string, GlusterMount>(
    (seen(sections.mounts) ?? []).map((mount) => [mount.mountPoint, mount]),
  );
  const own = new Map<string, MountsState['mounts'][number]>(
    (seen(sections.configuration)?.parts.mounts?.mounts ?? []).map((mount) => [mount.at, mount]),
  );
  const unmounted = new Map<string, UnmountedLine>(
    (seen(sections.unmounted) ?? []).map((line) => [line.mountPoint, line]),
  );
  return [...new Set([...mounted.keys(), ...own.keys(), ...unmounted.keys()])].sort().map((at) => {
    const [found, declared] = [mounted.get(at), own.get(at)];
    const line = found === undefined ? unmounted.get(at) : undefined;
    const remark = found?.isSlow ? 'it responds slowly' : line && 'it is in /etc/fstab, but not mounted';
    const view = {
      machine: name,
      at: at as AbsolutePath,
      volume: found?.volume ?? declared?.volume ?? line?.volume ?? null,
      state: declared?.state ?? null,
      answer: found?.answer ?? null,
      since: found?.since ?? null,
      reason: found?.error ?? declared?.reason ?? remark ?? null,
      source: found?.source ?? line?.source ?? null,
      isReadOnly: found?.isReadOnly ?? null,
      mended: found?.mended ?? null,
      isFresh,
    };
    return { ...view, standing: mountStanding(view) };
  });
}

function mountStanding({ state, answer, reason, since, isFresh }: Omit<MountView, 'standing'>): Standing {
  const word = state === 'leaving' ? state : (answer ?? state ?? 'unmounted');
  const isBroken = answer !== null && answer !== 'answers';
  const severity = isBroken ? 'critical' : word === 'answers' && reason === null ? 'good' : 'warning';
  return ifFresh(isFresh, standing(word, severity, { since, reason }));
}
