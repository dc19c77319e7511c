// Bricks of GlusterFS 10 and 11 answer some operations differently, and clients of a dispersed volume take that for damage.

import { followUpgradeGuide } from '../../../shared/model/findings/catalogue/mixed-versions.ts';
import { isAtLeast11 } from '../../../shared/model/report/gluster-version.ts';
import type { ClusterServer, ClusterVolume } from '../cluster/cluster.ts';
import { inMixedPools } from '../pool/mixed-versions.ts';
import { type Hazard, type Situation, wait, warn } from './hazard.ts';

const hold = wait(whyPoolVersionsDiffer);
/** A missing copy is worse. */
const risk = warn('mixed-versions', whyPoolVersionsDiffer);

export const mixedVersions: Hazard = {
  id: 'mixed-versions',
  appliesTo: ({ volume }) => volume.volume.kind === 'disperse',
  trigger: 'A dispersed volume runs on both GlusterFS 10 and 11.',
  harm: 'Renames can fail, and files lose redundancy.',
  response: 'Makes no change except replacing bricks, and warns of that.',
  advice: 'Stop the volume for the upgrade.',
  effects: { add: [hold], layout: [hold], move: [hold], remove: [hold], commit: [hold], replace: [risk] },
  findings({ volume }) {
    const sentence = volume.volume.status === 'started' ? whyBrickVersionsDiffer(volume) : null;
    return sentence === null
      ? []
      : [{ code: 'brick-versions-differ', subject: volume.volume.name, sentence }];
  },
};

/** The whole pool counts, because any server can get a brick. */
function whyPoolVersionsDiffer({ cluster, volume: { volume, knownBy } }: Situation): string | null {
  const mixed = inMixedPools(cluster.servers);
  return knownBy.some((name) => mixed.has(name))
    ? `${volume.name} is dispersed, and its files can lose their redundancy while the pool runs both GlusterFS 10 and 11: to finish the upgrade, ${followUpgradeGuide}`
    : null;
}

/** Why clients of `volume` can get errors now; null unless it is dispersed and a subvolume has bricks of both versions. */
export function whyBrickVersionsDiffer(volume: ClusterVolume): string | null {
  const { kind, name } = volume.volume;
  return kind === 'disperse' && mixedSubvolumes(volume).length > 0
    ? `the dispersed volume ${name} has bricks on both GlusterFS 10 and 11: renames and fallocate can fail, and leave files that do not heal`
    : null;
}

function mixedSubvolumes({ subvolumes }: ClusterVolume): number[] {
  return subvolumes.flatMap(({ index, bricks }) => {
    const versions = bricks.flatMap(({ server }) => server?.gluster?.version ?? []);
    return new Set(versions.map(isAtLeast11)).size > 1 ? [index] : [];
  });
}

/** A warning for a maintenance of `server`, which may be the first of an upgrade; null if an upgrade would not harm `volume`. */
export function upgradeWarning({ volume }: ClusterVolume, { name, gluster }: ClusterServer): string | null {
  return volume.kind === 'disperse' && gluster !== null && !isAtLeast11(gluster.version)
    ? `if you upgrade ${name} to GlusterFS 11 (Debian 13), the dispersed volume ${volume.name} must be stopped first: ${followUpgradeGuide}`
    : null;
}
