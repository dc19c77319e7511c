// Gluster's words for the status of a volume and its rebalance, shared by the text and XML parsers.
import type { RebalanceStatus } from '../../../shared/model/volume/volume.ts';

export type VolumeStatus = 'created' | 'started' | 'stopped';

export const volumeStatuses: Readonly<Record<string, VolumeStatus>> = {
  Created: 'created',
  Started: 'started',
  Stopped: 'stopped',
};

/**
 * By the `statusStr` of a task; the numeric status is the index (gf_defrag_status_t). GlusterFS 10 and later clear the status of a finished
 * task when a brick is replaced or reset.
 */
export const rebalanceTexts: readonly (readonly [string, RebalanceStatus])[] = [
  ['not started', 'not-started'],
  ['in progress', 'started'],
  ['stopped', 'stopped'],
  ['completed', 'completed'],
  ['failed', 'failed'],
  ['fix-layout in progress', 'fix-layout-started'],
  ['fix-layout stopped', 'fix-layout-stopped'],
  ['fix-layout completed', 'fix-layout-completed'],
  ['fix-layout failed', 'fix-layout-failed'],
  ['reset due to replace-brick', 'completed'],
  ['reset due to reset-brick', 'completed'],
];
