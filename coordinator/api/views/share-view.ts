// Shares as the API returns them, PURE: with their use, their state and the commands for their clients.

import { type Static, Type } from 'typebox';
import { memoize } from '../../../shared/lib/memoize.ts';
import { mostMissingExports } from '../../../shared/model/configuration/configuration-state.ts';
import { nfsMount } from '../../../shared/model/declared/declared-nfs.ts';
import { Risk } from '../../../shared/model/plan/risk.ts';
import { describeStep } from '../../../shared/model/plan/step.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import { filesOfShare, Share, type ShareName, squashedId } from '../../../shared/model/share/share.ts';
import { admits } from '../../core/clients/share-access.ts';
import { type ClusterVolume, serverNamed } from '../../core/cluster/cluster.ts';
import { shareUseOf } from '../../core/cluster/space/share-use.ts';
import { listed } from '../../core/cluster/wording.ts';
import { wantedContent } from '../../core/configuration/compile-bundles.ts';
import { mountableVolumes } from '../../core/configuration/compile-mounts.ts';
import { blockedClients } from '../../core/configuration/firewall-allow-list.ts';
import type { SharePreview } from '../../core/declared/preview-share.ts';
import { describeFailure, shareFailures } from '../../core/declared/why-shares-wait.ts';
import { describeFreeze } from '../../core/gates/pool-gates.ts';
import type { Current } from '../../loop/current.ts';
import { AccessView, viewAccess } from './access-view.ts';
import { FullAt, shareFullAt } from './forecast-view.ts';
import { glusterMount } from './gluster-mount.ts';
import { HostsLines, hostsLinesOf } from './hosts-lines.ts';
import { S3View, viewS3 } from './s3-view.ts';
import { Standing, standing, withNote } from './standing.ts';
import { availabilityOf } from './volume-standing.ts';

const { name, volume, allow, nfs } = Share.properties;

export const ShareView = Type.Object({
  name,
  volume,
  standing: Standing,
  allow,
  nfs,
  rootSquash: Type.Boolean({ description: 'Whether root on an NFS client is the user 65534.' }),
  owner: Nullable(Type.String({ description: 'The owner that was set at its creation, as UID or UID:GID.' })),
  sizeBytes: Type.Integer(),
  /** Null while it is unknown. */
  usedBytes: Nullable(Type.Integer()),
  /** When it will be full. Null if its use is flat or falling, or if the history is too short. */
  fullAt: Nullable(FullAt),
  /** `pending`: its size or its clients are not set in the volume yet. `failed`: the last attempt failed. */
  state: OneOf(['ready', 'pending', 'failed'] as const),
  /** Why it is not ready, and when a failed attempt is repeated. Null if it is ready, or if it will be soon. */
  reason: Nullable(Type.String()),
  /** Only for a failed one: the reason alone. */
  failure: Type.Optional(Type.String({ description: 'Why the last attempt failed.' })),
  /** How clients mount it. */
  mounts: Type.Array(
    Type.Object({
      protocol: Type.String({ description: '`glusterfs` or `nfs`.' }),
      command: Type.String({ description: 'For the shell of the client, as root.' }),
      fstab: Type.String({ description: 'The line for its /etc/fstab.' }),
    }),
  ),
  hostsLines: HostsLines,
  /** Who else reaches its files, through the whole volume. Null while the volume is unknown. */
  volumeAccess: Nullable(AccessView),
  /** What some clients need to mount it with GlusterFS, although they are allowed. Null if nothing. */
  glusterProblem: Nullable(Type.String()),
  /** Why clients cannot mount it with NFS, although it is to be exported. Null if they can, and for other shares. */
  nfsProblem: Nullable(Type.String()),
  /** What root on an NFS client can do, and how to change that. Null without NFS. */
  nfsRoot: Nullable(Type.String()),
  /** Its objects, which are not among its files. Null if it has none. */
  s3: Nullable(S3View),
});
export type ShareView = Static<typeof ShareView>;

export const ChangedShareView = Type.Object({
  ...ShareView.properties,
  /** The harm that the change does. Missing if there is none. */
  risks: Type.Optional(Type.Array(Risk)),
});
export type ChangedShareView = Static<typeof ChangedShareView>;

export const SharePreviewView = Type.Object({
  /** The clients of the share afterwards. */
  allow,
  /** What is changed in the volume, including its new access list. */
  steps: Type.Array(Type.String()),
  risks: Type.Array(Risk),
  /** A change with this value as `shown` is refused if it would cut off other clients by now. */
  hash: Type.String(),
});
export type SharePreviewView = Static<typeof SharePreviewView>;

export function viewSharePreview({ allow, steps, risks, hash }: SharePreview): SharePreviewView {
  return { allow: [...allow], steps: steps.map(describeStep), risks: [...risks], hash };
}

/** Returns all shares, sorted by name. */
export function viewShares(current: Current): ShareView[] {
  const { state, cluster } = current;
  const volumes = new Map(cluster.volumes.map((each) => [each.volume.name, each]));
  return state.shares.map((share) => {
    const real = volumes.get(share.volume);
    const use = real === undefined ? null : shareUseOf(real, share.name);
    const isReady = real !== undefined && use?.limitBytes === share.size && admits(real, share);
    const { size, keys, owner = null, ...settings } = share;
    const nfs = share.nfs && state.declaration !== null ? nfsMount(state.declaration.cluster, share) : null;
    const view = {
      ...settings,
      owner,
      sizeBytes: size,
      usedBytes: use?.usedBytes ?? null,
      fullAt: real === undefined ? null : shareFullAt(current, real, share),
      ...(isReady ? ({ state: 'ready', reason: null } as const) : whyNotReady(current, share)),
      mounts:
        real === undefined
          ? []
          : [glusterMount(real, share.name, filesOfShare(share)), ...(nfs === null ? [] : [nfs])],
      hostsLines: real === undefined ? [] : hostsLinesOf(current, real),
      volumeAccess: real === undefined ? null : viewAccess(current, real),
      glusterProblem: whyBlocked(current, share),
      nfsProblem: share.nfs ? whyNoNfs(current, share.name) : null,
      nfsRoot: share.nfs ? describeRoot(share) : null,
      s3: keys === undefined ? null : viewS3(current, share, keys),
    };
    return { ...view, standing: shareStanding(view, real) };
  });
}

/** A share is no better than its volume and its gateways. */
export function shareStanding(
  share: Omit<ShareView, 'standing'>,
  volume: ClusterVolume | undefined,
): Standing {
  const { state, reason, nfsProblem, s3, usedBytes, sizeBytes } = share;
  if (state !== 'ready') return standing(state, state === 'failed' ? 'critical' : 'busy', { reason });
  const { word, severity } = volume === undefined ? standing('unknown', 'quiet') : availabilityOf(volume);
  if (word !== 'online' && word !== 'degraded')
    return standing(word, severity, { reason: `the state of its volume ${share.volume} is: ${word}` });
  const troubles = [
    word === 'degraded' && 'degraded',
    usedBytes !== null && usedBytes >= sizeBytes && 'full',
    nfsProblem !== null && 'no NFS',
    s3?.problem != null && 'no S3',
  ].filter((note) => note !== false);
  return troubles.reduce((all, note) => withNote(all, note, 'warning'), standing(state, 'good'));
}

function describeRoot({ name, rootSquash, owner = '0' }: Share): string {
  if (!rootSquash)
    return `root on an NFS client is root; to end that: mortar share allow ${name} --root-squash`;
  const hint = /^0\b/.test(owner)
    ? ', and cannot write to a directory of root: run chown on a GlusterFS mount'
    : '';
  return `root on an NFS client is the user ${squashedId}${hint}; to let it be root: mortar share allow ${name} --no-root-squash`;
}

const failuresIn = memoize(({ state, cluster }: Current) => {
  const volumes = new Set(state.shares.map((share) => share.volume));
  return new Map([...volumes].map((each) => [each, shareFailures(state, cluster, each)]));
});

function whyNotReady(current: Current, share: Share): Pick<ShareView, 'state' | 'reason' | 'failure'> {
  const failure = failuresIn(current).get(share.volume)?.(share.name) ?? null;
  if (failure !== null) return { state: 'failed', reason: describeFailure(failure), failure: failure.why };
  const waiting = current.findings.find(
    ({ code, subject }) => code === 'not-as-declared' && subject === `${share.volume}/shares`,
  );
  const { intent } = current.state;
  return { state: 'pending', reason: waiting?.sentence ?? (intent.isFrozen ? describeFreeze(intent) : null) };
}

function whyBlocked({ state }: Current, { allow }: Share): string | null {
  const blocked = state.declaration === null ? [] : blockedClients(state.declaration.cluster, allow);
  return blocked.length === 0
    ? null
    : `to mount it with GlusterFS, also add ${listed(blocked)} to allow under [firewall] in cluster.toml`;
}

/** The NFS gateways as all shares see them. */
const gatewaysOf = memoize(({ state, cluster }: Current) => {
  const volumes = mountableVolumes(cluster);
  return (state.declaration?.cluster.nfs?.gateways ?? []).map((name) => {
    const taken = seen(serverNamed(cluster, name)?.state.report.sections.configuration);
    const isCurrent = taken?.hash === wantedContent(state, name, volumes).hash;
    return { name, part: isCurrent ? taken?.parts.nfs : undefined };
  });
});

/** One gateway that exports the share is enough for its clients. */
function whyNoNfs(current: Current, share: ShareName): string | null {
  const problems = gatewaysOf(current).map(({ name, part }) => {
    if (part === undefined) return `${name}: it has not applied its newest configuration yet`;
    const own = part.missing.find((each) => each.share === share);
    // The list may be cut.
    const isOfOthers = part.missing.length > 0 && part.missing.length < mostMissingExports;
    if (own === undefined && (part.state === 'applied' || isOfOthers)) return null;
    return `${name}: ${own?.reason ?? part.problem ?? 'its exports are not applied yet'}`;
  });
  if (problems.length === 0) return 'there is no NFS gateway: name one under [nfs] in cluster.toml';
  return problems.includes(null) ? null : problems.join('; ');
}
