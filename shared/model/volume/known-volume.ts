// The volume that a name stood for when it was last reported. Policies, mutes and shares are stored by name, and end with this volume.
import { type Static, Type } from 'typebox';
import { PeerUuid, VolumeId } from '../names.ts';

export const KnownVolume = Type.Object({
  id: VolumeId,
  bricks: Type.Array(Type.Object({ peer: PeerUuid, path: Type.String() })),
});
export type KnownVolume = Static<typeof KnownVolume>;
