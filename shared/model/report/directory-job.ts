// The work of a server that keeps the owners and modes of a volume's directories through an add-brick. It can take hours, so it is reported.
import { type Static, Type } from 'typebox';
import { VolumeId } from '../names.ts';
import { Nullable, OneOf } from '../schema.ts';

export const DirectoryJob = Type.Object({
  volumeId: VolumeId,
  /** mark: ahead of time. record: before the add-brick, with the marks that are still missing. restore: after it. */
  task: OneOf(['mark', 'record', 'restore']),
  status: OneOf(['running', 'done', 'failed']),
  percent: Type.Integer({ minimum: 0, maximum: 100 }),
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
  { task, status, percent, message }: DirectoryJob,
  volume: string,
): string {
  const activity = `${activities[task]} of ${volume}`;
  if (status === 'done' && message !== null) return message;
  return status === 'failed' ? `${activity} failed: ${message}` : `${activity}: ${percent}% done`;
}
