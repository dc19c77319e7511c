// The schedule of snapshots in words, for the command and the dashboard.
import { formatDuration } from '../../lib/duration.ts';
import type { Policy } from './policy.ts';

export function describeSchedule({ intervalSeconds, keep }: Policy['snapshots']): string {
  return intervalSeconds === null
    ? 'none'
    : `every ${formatDuration(intervalSeconds * 1000)}, keeping ${keep}`;
}
