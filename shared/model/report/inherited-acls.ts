// The directories of a brick whose ACLs were inherited when GlusterFS created them on its subvolume, and differ from the originals.
import { type Static, Type } from 'typebox';
import { FoundFiles } from './brick-walk.ts';

export const InheritedAcls = Type.Object({
  count: Type.Integer({ minimum: 1 }),
  examples: FoundFiles.properties.examples,
  isRepairing: Type.Optional(Type.Boolean()),
});
export type InheritedAcls = Static<typeof InheritedAcls>;
