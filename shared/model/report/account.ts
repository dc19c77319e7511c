// A regular user account of a machine. GlusterFS and NFS store only the number of a user, so the same user needs the same one everywhere.
import { type Static, Type } from 'typebox';

/** The maximum in a report. */
export const mostAccounts = 500;

export const Account = Type.Object({
  name: Type.String({ minLength: 1, maxLength: 256 }),
  uid: Type.Integer({ minimum: 0, maximum: 2 ** 32 - 1 }),
});
export type Account = Static<typeof Account>;
