// `gluster volume add-brick` copies neither the ACL nor the quota limit of the root directory. They are lost with the last subvolume that has them.

import { includesBrick } from '../../../shared/model/plan/brick-name.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { hasQuota } from '../../../shared/model/volume/volume.ts';
import type { ClusterBrick, ClusterVolume, Subvolume } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { type Hazard, refuse, type Symptom } from './hazard.ts';

const refusal = refuse(({ volume, leaving = [] }) => {
  const rest = volume.subvolumes.filter(
    ({ bricks }) => !bricks.some(({ brick }) => includesBrick(leaving, brick)),
  );
  const missing = [missingAcl(volume), missingQuota(volume)].find((each) =>
    rest.some(({ index }) => each?.lacking.includes(index)),
  );
  return missing ? `${missing.sentence}; mortar health shows how to copy it` : null;
});

export const rootAttributesLost: Hazard = {
  id: 'root-attributes-lost',
  trigger: 'Bricks are added while the top directory has an ACL or quota.',
  harm: 'The new bricks can refuse some users, and ignore the quota.',
  response: 'Copies the ACL and the quota. Refuses a shrink that would lose them.',
  advice: 'Follow the finding after adding bricks by hand.',
  effects: { add: [], layout: [], move: [], remove: [refusal], commit: [refusal], replace: [] },
  findings: ({ volume }) => [...findMissingAcl(volume), ...findMissingQuota(volume)],
};

function findMissingAcl(whole: ClusterVolume): Symptom[] {
  const missing = missingAcl(whole);
  if (missing === null) return [];
  const details = { SERVER: missing.source.server?.name, SOURCE: missing.source.brick.path };
  return [{ code: 'root-acl-missing', subject: whole.volume.name, sentence: missing.sentence, details }];
}

function findMissingQuota(whole: ClusterVolume): Symptom[] {
  const missing = missingQuota(whole);
  if (missing === null) return [];
  return [{ code: 'root-quota-missing', subject: whole.volume.name, sentence: missing.sentence }];
}

interface MissingAttribute {
  readonly sentence: string;
  /** The indices of the subvolumes without it. */
  readonly lacking: readonly number[];
  /** A brick that has it. */
  readonly source: ClusterBrick;
}

const missingAcl = findMissing('the ACL of the root directory', ({ rootAclCount }) => rootAclCount);

const missingLimit = findMissing('the quota', ({ quota }) => quota && Number(quota.limitBytes !== null));

function missingQuota(whole: ClusterVolume): MissingAttribute | null {
  return hasQuota(whole.volume) ? missingLimit(whole) : null;
}

/** `countOf` tells how many of the attributes a brick has, if that is known. One brick of a subvolume is enough: it heals the others. */
function findMissing(
  what: string,
  countOf: (brick: Brick) => number | null | undefined,
): (whole: ClusterVolume) => MissingAttribute | null {
  const countOn = ({ seen, server, isUp }: ClusterBrick): number =>
    (isUp && server?.isFresh && seen?.hasVolumeId ? countOf(seen) : null) ?? unknown;
  const countIn = ({ bricks }: Subvolume): number => {
    const counts = bricks.map(countOn);
    return counts.includes(unknown) ? unknown : Math.max(...counts);
  };
  return (whole) => {
    if (whole.subvolumes.length < 2) return null;
    const counts = whole.subvolumes.map(countIn);
    const most = Math.max(...counts);
    const lacking = counts.flatMap((count, at) => (count !== unknown && count < most ? at : []));
    if (lacking.length === 0) return null;
    const source = whole.subvolumes[counts.indexOf(most)]?.bricks.find((brick) => countOn(brick) === most);
    const where = `${lacking.length === 1 ? 'subvolume' : 'subvolumes'} ${listed(lacking.map((at) => `${at + 1}`))}`;
    return source
      ? { sentence: `${what} of ${whole.volume.name} is missing on ${where}`, lacking, source }
      : null;
  };
}

const unknown = -1;
