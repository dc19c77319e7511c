// What is found about the attributes of a volume's root and other directories.
import type { Brick } from '../../../../shared/model/report/brick.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { buildState, GiB, seenValue } from '../../../support/clusters/cluster-builder.ts';
import { wide } from '../../../support/plans/removal-in-flight.ts';
import { type findingCases, found, seen } from './finding-cases.ts';

/** `vol1` with two subvolumes. `last` is the brick of the second one on gluster2. */
export function withRoots(
  first: Partial<Brick>,
  second: Partial<Brick>,
  { last = second, option = 'on' } = {},
) {
  const change = (report: Report): Report => {
    const ofSecond = report.server === 'gluster2' ? last : second;
    const bricks = seenValue(report.sections.bricks).map((brick) => ({
      ...brick,
      ...(brick.path.includes('b1') ? first : ofSecond),
    }));
    return { ...report, sections: { ...report.sections, bricks: seen(bricks) } };
  };
  const volumes = { vol1: { ...wide.volumes.vol1!, options: { 'features.quota': option } } };
  return buildState({ ...wide, volumes }, { change });
}

const foundWith = (...roots: Parameters<typeof withRoots>) =>
  found(withRoots(...roots)).filter(([code]) => /^(root|acls)-/.test(code ?? ''));

export const limited = { quota: { limitBytes: GiB, usedBytes: 0 } };
export const unlimited = { quota: { limitBytes: null, usedBytes: 0 } };

export const rootCases: typeof findingCases = [
  [
    'a root with mode 000',
    () => foundWith({ isRootLocked: true }, { isRootLocked: true }),
    [['root-locked', 'vol1', 'the root directory of vol1 has mode 000, so only root can use the volume']],
  ],
  [
    'nothing of the mode on bricks that are down',
    () => foundWith({ isRootLocked: true, isUp: false }, {}),
    [],
  ],
  [
    'a root that lacks one of two ACLs',
    () => foundWith({ rootAclCount: 1 }, { rootAclCount: 2 }),
    [['root-acl-missing', 'vol1', 'the ACL of the root directory of vol1 is missing on subvolume 1']],
  ],
  [
    'nothing of an ACL that is being healed',
    () => foundWith({ rootAclCount: 2 }, { rootAclCount: 0 }, { last: { rootAclCount: 2 } }),
    [],
  ],
  [
    'nothing of an ACL that is not reported',
    () => foundWith({ rootAclCount: 2 }, { rootAclCount: 0 }, { last: {} }),
    [],
  ],
  [
    'a root that lacks the quota',
    () => foundWith(limited, unlimited),
    [['root-quota-missing', 'vol1', 'the quota of vol1 is missing on subvolume 2']],
  ],
  [
    'directories with inherited ACLs',
    () => foundWith({}, {}, { last: { inheritedAcls: { count: 7, examples: ['a', 'b'] } } }),
    [['acls-differ', 'vol1', 'an expansion has changed the ACLs of 7 directories of vol1, such as a and b']],
  ],
  ['nothing of a limit that cannot be read', () => foundWith(limited, { quota: null }), []],
  ['nothing of a limit after quota was disabled', () => foundWith(limited, unlimited, { option: 'off' }), []],
];
