// The advice for findings that compare the servers of a pool, while one of them cannot be read.
import type { Advice } from './finding-kind.ts';

export const inUnreadPool = {
  cause: 'Not all servers of the pool can be read, so it is unknown which of them are right.',
  remedy: 'Keep the files of glusterd on all servers. First find out why SERVER cannot be read.',
  command: 'mortar servers SERVER',
  actions: ['show-server'],
} as const satisfies Advice;
