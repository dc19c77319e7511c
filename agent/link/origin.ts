// The origin of a message: the server, the run of the agent, and a sequence number, which lets receivers recognise outdated messages.
import type { ServerName } from '../../shared/model/names.ts';
import type { Beat } from '../../shared/model/report/report.ts';
import type { Clock } from '../../shared/runtime/clock.ts';

export type Origin = Pick<Beat, 'server' | 'run' | 'sequence' | 'sentAt'>;

/** Returns a function that creates the origin of the next message; `run` is a random name of this run. */
export function createOrigins(server: ServerName, run: string, clock: Clock): () => Origin {
  let sequence = 0;
  return () => ({ server, run, sequence: sequence++, sentAt: Math.round(clock.now()) });
}
