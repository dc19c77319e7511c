// A move creates the file again, so it inherits the default ACL of its directory. Agents only report the ACLs of the root.

import { bricksOf } from '../cluster/cluster.ts';
import { type Hazard, warn } from './hazard.ts';

const risk = warn('acls-inherited', ({ volume }) =>
  bricksOf(volume).some(({ seen }) => (seen?.rootAclCount ?? 0) > 0)
    ? `on ${volume.volume.name}, a moved file without an ACL gets the default ACL of its directory, which can give more users access: to list such files first, follow "Default ACLs" in /usr/share/doc/mortar-cli/guide/risks.md`
    : null,
);

export const aclsInherited: Hazard = {
  id: 'acls-inherited',
  trigger: 'A removal moves a file without an ACL below a default ACL.',
  harm: 'It gets that ACL, which can admit more users.',
  response: 'Warns if the root has an ACL.',
  advice: 'List such files first.',
  guide: { page: 'risks.md', heading: 'Default ACLs' },
  effects: { add: [], layout: [], move: [], remove: [risk], commit: [], replace: [] },
};
