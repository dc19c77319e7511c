// The setting that offers a directory on the root filesystem for bricks. It is the same in agent.toml and cluster.toml. PURE.
import { type Static, Type } from 'typebox';
import { AbsolutePath } from '../names.ts';
import type { OfferedSlot } from '../report/offered-slot.ts';
import { KeepFreePercent } from '../report/slot.ts';
import { Described } from '../schema.ts';

/** Room for logs and upgrades, and for what clients write in the 5 s between two checks of storage.reserve. */
export const defaultKeepFreePercent = 10;

export const RootSlot = Type.Object(
  {
    path: Described(AbsolutePath, 'an absolute path without . or .. in it'),
    keep_free_percent: Type.Optional(KeepFreePercent),
  },
  {
    additionalProperties: false,
    description: 'a directory on the root filesystem for bricks, such as { path = "/srv/bricks" }',
  },
);
export type RootSlot = Static<typeof RootSlot>;

/** Returns the slot of the setting, or none without it. */
export function rootSlotsOf(setting: RootSlot | undefined): OfferedSlot[] {
  if (setting === undefined) return [];
  const { path, keep_free_percent: keepFreePercent = defaultKeepFreePercent } = setting;
  return [{ path, mountPoint: '/' as AbsolutePath, keepFreePercent }];
}
