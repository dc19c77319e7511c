// Tells clients where the other coordinators are, so that they can continue there.
import type { ApiPort, CoordinatorGroup } from '../../core/cluster/coordinator-group.ts';
import type { Api } from '../typed-instance.ts';

/** Adds the URLs of all members to each answer for a known caller. */
export function tellAddresses(api: Api, group: () => CoordinatorGroup): void {
  api.addHook('onSend', ({ caller }, reply, _payload, done) => {
    if (typeof caller === 'object')
      void reply.header(
        'x-mortar-coordinators',
        group()
          .members.flatMap((each) => each.api?.url ?? [])
          .join(),
      );
    done();
  });
}

/** Returns the URLs that a client of `port` can use with the same fingerprint, that of `port` first, and the names of the other members. */
export function addressesLike(
  port: ApiPort,
  { members }: CoordinatorGroup,
): { urls: string[]; leftOut: string[] } {
  const alike = members.filter(({ api }) => api?.fingerprint === port.fingerprint);
  return {
    urls: [...new Set([port.url, ...alike.flatMap(({ api }) => api?.url ?? [])])],
    leftOut: members.filter((each) => !alike.includes(each)).map(({ name }) => name),
  };
}
