// Finds a nats-server for the demo and the tests. The download has 4 MB.
import { findProgram, type Places } from './find-program.ts';

export function findNatsServer(places?: Places): Promise<string> {
  return findProgram({ packageName: 'nats-server', path: '/usr/sbin/nats-server' }, places);
}
