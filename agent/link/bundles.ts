// Passes configuration bundles from the bus to the privileged process, which checks signature, epoch and generation itself. The next report
// shows the applied bundle. If several arrive while one is being written, only the newest is kept.
import { describeError, errorCodeOf } from '../../shared/lib/errors.ts';
import type { SignedBundle } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import { type LinkEdges, subscribeTo } from './subscribe.ts';

export interface BundleEdges extends Pick<LinkEdges, 'server' | 'bus' | 'dropped'> {
  /** Passes a bundle on; throws if it was not accepted. */
  configure: (bundle: SignedBundle) => Promise<void>;
  /** Called after a bundle was accepted, to check its effect. */
  onTaken: () => void;
}

/** Accepts bundles for `server` until the returned function is called. */
export function takeBundles(edges: BundleEdges): () => void {
  const subject = subjects.bundle(edges.server);
  let next: SignedBundle | null = null;
  let isBusy = false;

  async function passOn(): Promise<void> {
    isBusy = true;
    while (next !== null) {
      const bundle: SignedBundle = next;
      next = null;
      try {
        await edges.configure(bundle);
        edges.onTaken();
      } catch (error) {
        // The privileged process is briefly unavailable, and the coordinator sends the bundle again. Other errors are shown to operators.
        if (errorCodeOf(error) !== 'privileged-unavailable')
          edges.dropped.drop(subject, describeError(error));
      }
    }
    isBusy = false;
  }

  return subscribeTo(edges, 'bundle', subject, (bundle) => {
    next = bundle;
    if (!isBusy) void passOn();
  });
}
