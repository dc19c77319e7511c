// The consequences of what operators may choose for a volume: its type and its options. What is never set is in hazards/harmful-options.ts.
import { type Risk, riskOf } from '../../../../shared/model/plan/risk.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { isSameValue } from '../../../../shared/model/volume/volume-options.ts';
import type { VolumeCounts } from '../../../../shared/model/volume/volume-type.ts';
import { type Cluster, volumeByName } from '../../cluster/cluster.ts';

export function typeRisks(volumes: readonly (VolumeCounts & { readonly volume: string })[]): Risk[] {
  return volumes.flatMap(({ volume, replicaCount, disperseCount }) => {
    if (disperseCount > 0 || replicaCount > 2) return [];
    return replicaCount === 2
      ? riskOf(
          'two-copies',
          `${volume} has only two copies: a network failure or two outages in turn can cause a split-brain, in which files are unreadable until you discard one version. "replica 3 arbiter 1" avoids that`,
        )
      : riskOf(
          'no-copies',
          `${volume} has no copies: the files on a failed disk are lost, and those on an offline server are unavailable. "replica 3" avoids that`,
        );
  });
}

const unhealed = 'a brick that was offline stays outdated, so its files lack a copy';
const splitBrain = 'clients can write to a minority of the copies, which causes split-brain';
const unchangeable = 'clients can no longer change or delete files';
const needsTls = 'clients and bricks without a trusted certificate cannot connect';
const brokenQuorum =
  'with a low count, clients can write different versions of a file; with a high one, a single outage stops all writes';

/** Each option with its risky values, or null for any, and what follows from them. */
const riskyOptions: Readonly<Record<string, readonly [values: readonly string[] | null, harm: string]>> = {
  'cluster.quorum-type': [['none', 'fixed'], splitBrain],
  'cluster.quorum-count': [null, brokenQuorum],
  'disperse.quorum-count': [null, brokenQuorum],
  'cluster.server-quorum-type': [
    ['server'],
    'a server stops its bricks while it reaches no majority of the pool',
  ],
  'cluster.halo-enabled': [['on'], 'a write is confirmed before distant copies have it'],
  'cluster.favorite-child-policy': [
    ['size', 'ctime', 'mtime', 'majority'],
    'GlusterFS ends a split-brain by discarding one version, without saving it',
  ],
  'cluster.self-heal-daemon': [['off'], unhealed],
  'cluster.disperse-self-heal-daemon': [['off'], unhealed],
  'cluster.ensure-durability': [['off'], 'after a power failure, copies can differ without a pending heal'],
  'cluster.lookup-unhashed': [['off'], 'clients can miss files after an expansion or a rename'],
  'features.read-only': [['on'], 'every write of every client fails'],
  'features.worm': [['on'], unchangeable],
  'features.worm-file-level': [['on'], `after a while, ${unchangeable}`],
  'features.barrier': [['on'], 'deletions, renames and synced writes of all clients hang'],
  'server.root-squash': [['on'], 'root on clients loses its rights, which can break backups'],
  'server.all-squash': [
    ['on'],
    'all users of clients become one anonymous user, and lose access to their files',
  ],
  'server.allow-insecure': [['off'], 'clients that connect from an unprivileged port are refused'],
  'server.ssl': [['on'], needsTls],
  'client.ssl': [['on'], needsTls],
  'network.ping-timeout': [['0'], 'clients hang for many minutes when a server fails'],
  'debug.error-gen': [null, 'calls of clients fail at random'],
  'debug.delay-gen': [null, 'calls of clients are delayed at random'],
};

/** A value that the volume has already is no new risk. */
export function optionRisks(
  settings: readonly Pick<StepOf<'set-option'>, 'volume' | 'option' | 'value'>[],
  cluster: Cluster,
): Risk[] {
  return settings.flatMap(({ volume, option, value }) => {
    const [values, harm] = riskyOptions[option] ?? [[]];
    const is = (other = ''): boolean => isSameValue(option, other, value.toLowerCase());
    const isRisky =
      (values?.some(is) ?? !is('off')) && !is(volumeByName(cluster, volume)?.volume.options[option]);
    return riskOf('option-risky', isRisky ? `with ${option}=${value} on ${volume}, ${harm}` : null);
  });
}
