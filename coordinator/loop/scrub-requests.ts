// Handles API requests about scrubs. Each is saved before it is acknowledged, and the next activation gives the orders. All throw
// MortarError('conflict') if they are refused.
import { MortarError } from '../../shared/lib/errors.ts';
import type { ClusterVolume } from '../core/cluster/cluster.ts';
import { acceptUnproved, cancelScrub, requestScrub, type ScrubAnswer } from '../core/scrubs/request-scrub.ts';
import type { JournalEvent } from '../store/store.ts';
import type { RequestEdges } from './request-edges.ts';

export function createScrubRequests({ live, clock, commit }: RequestEdges) {
  function save(answer: ScrubAnswer, { volume }: ClusterVolume, event: JournalEvent, message: string): void {
    if ('refusal' in answer) throw new MortarError('conflict', answer.refusal);
    const entry = { at: clock.now(), plan: null, volume: volume.name, event, message };
    commit({ scrubs: [answer.record], journal: [entry] });
  }

  return {
    startScrub(volume: ClusterVolume, readsContent: boolean, who: string): void {
      const message = `scrub of ${volume.volume.name} requested by ${who}: metadata${readsContent ? ' and content' : ''}`;
      save(requestScrub(live.view(), volume, readsContent, clock.now()), volume, 'scrub-began', message);
    },
    cancelScrub(volume: ClusterVolume, who: string): void {
      const message = `the scrub of ${volume.volume.name} was cancelled by ${who}`;
      save(cancelScrub(live.view(), volume, clock.now()), volume, 'scrub-ended', message);
    },
    acceptUnproved(volume: ClusterVolume, who: string): void {
      const message = `the copies of ${volume.volume.name} were accepted without a proof by ${who}`;
      save(acceptUnproved(live.view(), volume, clock.now()), volume, 'scrub-ended', message);
    },
  };
}
