// Handles API requests about shares. Each change is saved before it is acknowledged; the next activations carry it out.

import type { VolumeName } from '../../shared/model/names.ts';
import type { Share } from '../../shared/model/share/share.ts';
import type { Refusal, ShareChange } from '../core/declared/change-shares.ts';
import { type Consent, whyClosingUnconfirmed } from '../core/declared/close-for-shares.ts';
import { previewShare, type SharePreview } from '../core/declared/preview-share.ts';
import { viewCluster } from '../core/view/view-cluster.ts';
import type { RequestEdges } from './request-edges.ts';

export function createShareRequests({ live, clock, commit }: RequestEdges) {
  return {
    /** Previews `changeShare` without changing anything. */
    previewShare(change: ShareChange): SharePreview | Refusal {
      const state = live.view();
      return previewShare(state, viewCluster(state, clock.now()), change);
    },
    /** Creates, changes or deletes a share, unless it is refused. */
    changeShare(change: ShareChange, who: string, consent: Consent = {}): SharePreview | Refusal {
      const state = live.view();
      const now = clock.now();
      const changed = previewShare(state, viewCluster(state, now), change);
      if (!changed.ok) return changed;
      if (consent.shown !== undefined && consent.shown !== changed.hash) {
        const sentence = 'the change or its risks are no longer those of the preview: check them again';
        return { ok: false, code: 'conflict', sentence };
      }
      const unconfirmed = whyClosingUnconfirmed(state, changed, consent);
      if (unconfirmed !== null) return { ok: false, code: 'conflict', sentence: unconfirmed };
      const { sharing } = changed;
      const message = `the share ${describe(change)} by ${who}`;
      const volume = volumeOf(change, state.shares);
      commit({ sharing, journal: [{ at: now, plan: null, event: 'share-set', volume, message }] });
      return changed;
    },
  };
}

function volumeOf(change: ShareChange, shares: readonly Share[]): VolumeName | null {
  if (change.kind === 'create') return change.share.volume;
  return shares.find(({ name }) => name === change.name)?.volume ?? null;
}

function describe(change: ShareChange): string {
  if (change.kind === 'create') return `${change.share.name} was created`;
  if (change.kind === 'add-key') return `${change.name} got the key ${change.key.name}`;
  if (change.kind === 'revoke-key') return `${change.name} lost the key ${change.key}`;
  if (change.kind === 'change') return `${change.name} was changed`;
  return `${change.name} was deleted, and its files ${change.deletesFiles ? 'too' : 'are kept'},`;
}
