// The work of a server that keeps the owners and modes of a volume's directories through an add-brick. It can take hours, so it is reported.
import { type Static, Type } from 'typebox';
import { formatDuration } from '../../lib/duration.ts';
import { minuteMs } from '../../lib/time.ts';
import { VolumeId } from '../names.ts';
import { Nullable, OneOf } from '../schema.ts';

export const DirectoryJob = Type.Object({
  volumeId: VolumeId,
  /** mark: ahead of time. record: before the add-brick, with the marks that are still missing. restore: after it. */
  task: OneOf(['mark', 'record', 'restore']),
  status: OneOf(['running', 'done', 'failed']),
  percent: Type.Integer({ minimum: 0, maximum: 100 }),
  /** The time that it still needed at `percent`, at its speed until then. Missing at its start. */
  leftMs: Type.Optional(Type.Integer({ minimum: 0 })),
  /** Set while a restore also fixes the layout, and after it has done so: the number of bricks that the layout is for. */
  layoutBricks: Type.Optional(Type.Integer({ minimum: 2 })),
  /** What it has changed, or why it has failed. Null if there is nothing to tell. */
  message: Nullable(Type.String({ maxLength: 1024 })),
});
export type DirectoryJob = Static<typeof DirectoryJob>;

const activities: { readonly [T in DirectoryJob['task']]: string } = {
  mark: 'marking the directories',
  record: 'marking and recording the directories',
  restore: 'checking the owners and modes of the directories',
};

/** `marking the directories of vol1: 40% done`. */
export function describeDirectoryJob(
  { task, status, percent, leftMs = 0, layoutBricks, message }: DirectoryJob,
  volume: string,
): string {
  const activity = `${activities[task]} of ${volume}`;
  if (status === 'done' && message !== null) return message;
  if (status === 'failed') return `${activity} failed: ${message}`;
  const layout = layoutBricks === undefined ? '' : ', and fixing their layout';
  const left = leftMs < minuteMs ? '' : `, about ${formatDuration(leftMs - (leftMs % minuteMs))} left`;
  return `${activity}${layout}: ${percent}% done${left}`;
}
