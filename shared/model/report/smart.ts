// What a disk says about its own health.
import { type Static, Type } from 'typebox';
import { Nullable, OneOf, otherwise } from '../schema.ts';

export const Smart = Type.Object({
  health: OneOf(['passed', 'warning', 'failing', 'asleep', 'unknown'] as const, {
    ...otherwise('unknown'),
    description:
      'warning: passed, but with defects, wear or heat. failing: the disk predicts its failure. asleep: it has been in standby at every check',
  }),
  /** The defects, or why the health is unknown: `8 pending sectors`. */
  detail: Nullable(Type.String({ maxLength: 512 })),
  /** Set while its temperature is out of range. */
  isHot: Type.Optional(Type.Boolean()),
});
export type Smart = Static<typeof Smart>;
