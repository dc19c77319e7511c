// The messages between a retired server and the join port of the coordinator.
import { type Static, Type } from 'typebox';
import { Nullable } from '../model/schema.ts';
import { RenewRequest } from './joining.ts';
import { SignedBundle } from './messages.ts';

/** The question of a refused server whether it is retired, and later its word that it has stopped GlusterFS. */
export const LeaveRequest = Type.Object({ ...RenewRequest.properties, hasStopped: Type.Boolean() });
export type LeaveRequest = Static<typeof LeaveRequest>;

/** Null if the server has nothing to stop. */
export const LeaveAnswer = Type.Object({ dismissal: Nullable(SignedBundle) });
export type LeaveAnswer = Static<typeof LeaveAnswer>;
