// Findings about the thin pools under bricks: their mode, or else their data and their metadata.
import type { Finding, FindingCode } from '../../../../shared/model/findings/finding.ts';
import {
  groupOf,
  percentFree,
  type ThinPool,
  thinThresholds,
} from '../../../../shared/model/report/thin-pool.ts';
import { extensionFailure, isAutomatic } from '../../chores/relieve-thin-pools.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { type PoolInUse, poolsInUse } from '../../cluster/pools-in-use.ts';
import { whyPoolShort } from '../../cluster/space/thin-pools.ts';
import type { State } from '../../cluster/state.ts';
import { listed } from '../../cluster/wording.ts';
import { firstExtension, wishesOf } from '../../growth/pool-extension.ts';
import { whyOtherRelease } from '../../pool/one-release.ts';
import { makeFinding } from '../make-finding.ts';

const codesOf = {
  data: { low: 'thin-pool-low', full: 'thin-pool-full' },
  metadata: { low: 'thin-metadata-low', full: 'thin-metadata-full' },
} as const;

export function thinPoolFindings(state: State, cluster: Cluster): Finding[] {
  return [...poolsInUse(cluster).values()].flatMap((use) => {
    const { subject, server, pool, members } = use;
    const why = whyPoolShort(server, pool);
    if (why === null) return [];
    const sentence = `${why}; it holds bricks of ${listed([...new Set(members.map(({ volume }) => volume.name))])}`;
    const details = { SERVER: server, NAME: pool.name, SOURCE: groupOf(pool.name) };
    if (pool.mode === 'damaged' || pool.mode === 'unknown')
      return makeFinding(
        pool.mode === 'damaged' ? 'thin-pool-damaged' : 'thin-pool-unknown',
        subject,
        sentence,
        details,
      );
    const { as, note = '' } = outlookOf(state, use, cluster);
    return shortagesOf(pool).map((code) =>
      makeFinding(code, subject, `${sentence}${note}`, { ...details, as }),
    );
  });
}

function shortagesOf({ mode, fill }: ThinPool): FindingCode[] {
  if (mode !== 'writable' || fill === null) return ['thin-pool-stopped'];
  return (['data', 'metadata'] as const).flatMap((part) => {
    const free = percentFree(fill[part]);
    return free >= thinThresholds[part] ? [] : codesOf[part][free < thinThresholds.critical ? 'full' : 'low'];
  });
}

/** The case of the advice, and what the sentence adds about an extension. */
function outlookOf(state: State, use: PoolInUse, cluster: Cluster): { as?: string; note?: string } {
  const wishes = wishesOf(state, use);
  const step = firstExtension(use, wishes);
  if (typeof step === 'string') return { as: 'no-room', note: `, and cannot be extended: ${step}` };
  const failure = extensionFailure(state, use.subject, cluster.now);
  if (failure !== null) return { note: `, and its extension failed: ${failure}` };
  if (state.intent.isFrozen) return { note: ', and is not extended while the cluster is frozen' };
  const outdated = whyOtherRelease(cluster, [use.server], true);
  if (outdated !== null) return { note: `, and is not extended: ${outdated}` };
  const automatic = firstExtension(
    use,
    wishes.filter((wish) => isAutomatic(wish, use)),
  );
  return typeof automatic === 'string' ? {} : { as: 'automatic' };
}
