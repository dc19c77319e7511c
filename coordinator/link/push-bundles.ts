// Sends each outdated server its configuration until its report confirms it.
import type { Bundle } from '../../shared/model/configuration/bundle.ts';
import { encodeMessage, type SignedBundle } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import { createRepeater, type RepeatEdges } from './repeat-messages.ts';

export function createBundlePusher(edges: RepeatEdges & { sign: (bundle: Bundle) => SignedBundle }) {
  return createRepeater<Bundle>(edges, {
    key: ({ server }) => server,
    version: ({ epoch, generation }) => `${epoch}.${generation}`,
    subject: ({ server }) => subjects.bundle(server),
    encode: (bundle) => encodeMessage('bundle', edges.sign(bundle)),
    // Long enough to write and report a file. The interval grows, so an agent that rejects a bundle does not receive it constantly.
    firstWaitMs: 2_000,
    longestWaitMs: 60_000,
  });
}
