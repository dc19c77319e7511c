// Carries out the retirement of this server. The bus refuses it by then, so it asks at the join port. Nothing is stored here: after a
// failure, the next refused renewal starts again.
import type { RenewRequest } from '../../shared/protocol/joining.ts';
import type { LeaveAnswer, LeaveRequest } from '../../shared/protocol/leaving.ts';
import type { PrivilegedClient } from '../privileged-client.ts';

/** Does nothing for a server whose access was only revoked. Throws MortarError if a request fails, or GlusterFS does not stop. */
export async function leaveIfRetired(
  credential: RenewRequest,
  ask: (request: LeaveRequest) => Promise<LeaveAnswer>,
  privileged: Pick<PrivilegedClient, 'configure'>,
): Promise<void> {
  const { dismissal } = await ask({ ...credential, hasStopped: false });
  if (dismissal === null) return;
  await privileged.configure(dismissal);
  await ask({ ...credential, hasStopped: true });
}
