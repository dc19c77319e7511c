// Works on the directory of a share through a mount of its volume, because a directory that is created on a brick is not part of the volume.
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { runInUnit } from '../../host/run-in-unit.ts';
import type { StepEdges } from '../verb.ts';

type SetShare = StepOf<'set-share'>;

/** The user of the S3 service, the same on every gateway: `USER` in agent/s3/s3.py. */
const objectOwner = 65_530;
/** Only the unit has a mount there, so it is certain that a mount point is the volume. */
const place = '/run/mortar-share';
/** Ends the output of a script that has met a symbolic link. */
const linked = '/linked';
/**
 * Mounts the volume and enters the directory of all shares. The arguments are the volume, the name of the share, the mount point and the owner.
 * `mount` also succeeds if the bricks refuse the client.
 *
 * Clients of the volume can replace a directory by a link to one of this server at any time. So `enter` checks where it is after it has
 * entered a directory, and other commands only get `.` or names in that directory, whose links they do not follow.
 */
const entered = [
  'set -e; mkdir -p "$3"; mount -t glusterfs "localhost:/$1" "$3"; mountpoint -q "$3"',
  'volume="$1"; top="$3"; at=; cd -P "$3"',
  'enter() { mkdir -p "$1"; cd -P "./$1"; at="$at/$1"; if [ "$(pwd -P)" != "$top$at" ]',
  `then echo "$at of $volume is a symbolic link: delete it" >&2; printf ${linked}; exit 1; fi; }`,
  'enter shares',
].join('; ');
/** Ends the output of each script. No output is not enough to give a directory to new clients. */
export const finished = '/finished';
const scripts = {
  /** Prints the first entry of a directory with files, after `s3/` if it has objects. */
  make: [
    `${entered}; if [ -d ".s3/$2" ]`,
    `then enter "$2"; printf s3/; find . -mindepth 2 -not -path ./objects/swift -printf '%P' -quit`,
    `else enter "$2"; find . -mindepth 1 -maxdepth 1 -printf '%f\\n' -quit; fi`,
  ].join('; '),
  /**
   * Adds directories for files and objects to that of an empty share. The mark is beside it, because clients of a share without objects could
   * create one in it. Only the S3 service can read objects.
   */
  split: [
    `${entered}; (enter .s3; mkdir -p "$2"); enter "$2"; mkdir -p files; enter objects; mkdir -p swift`,
    `chmod 700 .; chown ${objectOwner}:${objectOwner} .; chown -h ${objectOwner}:${objectOwner} swift`,
  ].join('; '),
  /** Gives the directory that clients mount its owner. */
  own: `${entered}; if [ -d ".s3/$2" ]; then enter "$2"; enter files; else enter "$2"; fi; chown "$4" .`,
  remove: `${entered}; rm -rf --one-file-system "$2"; if [ -d .s3 ]; then enter .s3; rm -rf "$2"; fi`,
} as const;
/** Most volumes are mounted in a second. */
const makeTimeoutMs = 60_000;
/** What is left after this time is deleted by the next attempt. */
const removeTimeoutMs = 380_000;

export type DirectoryAnswer =
  | { readonly ok: true; readonly output: string }
  /** `failed`: another attempt fails for the same reason. */
  | { readonly ok: false; readonly kind: 'failed' | 'busy'; readonly message: string };

/** Creates the directory and returns the name of one entry if it is not empty, sets it up, or deletes it with its files. */
export async function changeShareDirectory(
  action: keyof typeof scripts,
  { volume, share, owner }: Pick<SetShare, 'volume' | 'share' | 'owner'>,
  { runCommand }: Pick<StepEdges, 'runCommand'>,
): Promise<DirectoryAnswer> {
  const timeoutMs = action === 'make' ? makeTimeoutMs : removeTimeoutMs;
  const { ok, stdout, said } = await runInUnit(
    {
      script: `${scripts[action]}; printf ${finished}`,
      args: [volume, share, place, ...(owner === undefined ? [] : [owner])],
      timeoutMs,
      maxOutputBytes: 64 * 1024,
    },
    runCommand,
  );
  if (ok && stdout.endsWith(finished)) return { ok, output: stdout.slice(0, -finished.length).trim() };
  const isFinal = stdout.endsWith(linked) || /: File exists|: Not a directory/.test(said);
  return {
    ok: false,
    kind: isFinal ? 'failed' : 'busy',
    message: said || `${volume} could not be mounted on this server`,
  };
}
