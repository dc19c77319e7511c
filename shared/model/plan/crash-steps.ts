// The steps that follow the crash of a brick (report/crash.ts).
import { type Static, Type } from 'typebox';
import { AbsolutePath, ServerName, VolumeId, VolumeName } from '../names.ts';
import { CrashId, mostCrashesInSet } from '../report/crash.ts';
import { BrickName } from './goal.ts';

const onBrick = { server: ServerName, volume: VolumeName, volumeId: VolumeId, path: AbsolutePath };

export const crashSteps = [
  /** A chore on a surviving brick. It allows the marking for a short time, so the coordinator checks the set again and again. */
  Type.Object({
    kind: Type.Literal('mark-changes'),
    ...onBrick,
    crashed: Type.Array(Type.Object({ ...BrickName.properties, crash: CrashId }), {
      minItems: 1,
      maxItems: mostCrashesInSet,
    }),
    /** By the clock of `server`, ms since 1970. */
    since: Type.Integer({ minimum: 0 }),
    /** Set if an operator has asked for it. */
    isApproved: Type.Optional(Type.Literal(true)),
  }),
  /** The step of the repair, on a crashed brick. The chores do the rest. */
  Type.Object({ kind: Type.Literal('approve-heal'), ...onBrick, crash: CrashId }),
  /** A chore on a crashed brick whose copies are proved. It syncs the brick, and forgets the crash. */
  Type.Object({ kind: Type.Literal('settle-crash'), ...onBrick, crash: CrashId }),
] as const;
export type CrashStep = Static<(typeof crashSteps)[number]>;

export function describeCrashStep(step: CrashStep): string {
  const brick = `${step.server}:${step.path}`;
  if (step.kind === 'settle-crash') return `record that ${brick} is checked after its crash`;
  if (step.kind === 'approve-heal')
    return `heal the files of ${brick} that changed shortly before its crash, from the bricks that did not crash`;
  const crashed = step.crashed.map(({ host, path }) => `${host}:${path}`).join(', ');
  return `mark the recent changes of ${brick} for a heal of ${crashed}`;
}
