// For tests whose steps restore no ACLs.
import type { AclSearches } from '../../../../../agent/privileged/work/acls/acl-searches.ts';

export const noAcls: AclSearches = { repair: async () => {}, withAcls: (bricks) => bricks };
