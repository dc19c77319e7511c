// A mounted NFS directory of a host, from any server. Only the coordinator knows which of them are shares.
import { type Static, Type } from 'typebox';

/** The maximum in a report. */
export const mostNfsMounts = 500;

export const NfsMount = Type.Object({
  /** The address of the NFS server, as the kernel has resolved it. */
  address: Type.String({ maxLength: 64 }),
  /** The directory on the server, such as `/photos`. */
  path: Type.String({ maxLength: 1024 }),
});
export type NfsMount = Static<typeof NfsMount>;
