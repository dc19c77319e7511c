// The subjects on the bus. A server name must be one token, so its dots become underscores, which host names never contain. Messages
// between servers end with their sender, which the bus enforces (bus-permissions.ts).
import type { ServerName } from '../model/names.ts';

const token = (server: ServerName): string => server.replaceAll('.', '_');
/** `_` is the coordinator. No host name looks like this. */
const senderToken = (sender: ServerName | null): string => (sender === null ? '_' : token(sender));

export const subjects = {
  beat: (server: ServerName) => `mortar.v1.beat.${token(server)}`,
  report: (server: ServerName) => `mortar.v1.report.${token(server)}`,
  outcome: (server: ServerName) => `mortar.v1.outcome.${token(server)}`,
  order: (server: ServerName) => `mortar.v1.order.${token(server)}`,
  bundle: (server: ServerName) => `mortar.v1.bundle.${token(server)}`,
  /** The coordinator requests a report from every agent, for example after a start. */
  ask: () => 'mortar.v1.ask',
  /** The coordinator lets all agents become quiet, or wakes them. Earlier credentials allow this subject. */
  pace: () => 'mortar.v1.rumour._._',
  /** The leader of a group sends the addresses of its members. The subject is chosen like that of `pace`. */
  pulse: () => 'mortar.v1.rumour._pulse._',
  /** The coordinator sends the changed roster to all agents. */
  roster: () => 'mortar.v1.roster',
  /** The same for one server that missed it. */
  rosterOf: (server: ServerName) => `mortar.v1.roster.${token(server)}`,
  view: (server: ServerName) => `mortar.v1.view.${token(server)}`,
  /** `sender` asks `server` to probe another server. */
  probe: (server: ServerName, sender: ServerName) => `mortar.v1.probe.${token(server)}.${token(sender)}`,
  /** The coordinator asks `server` about its pending heals. Credentials from earlier releases allow no subject of its own. */
  inquiry: (server: ServerName) => `mortar.v1.probe.${token(server)}.${senderToken(null)}`,
  /** The same about the ports of future bricks. */
  portInquiry: (server: ServerName) => `mortar.v1.probe.${token(server)}._ports`,
  /** The result of that probe for the server that asked. */
  probed: (server: ServerName, sender: ServerName) => `mortar.v1.probed.${token(server)}.${token(sender)}`,
  /** `sender` cannot reach `server`. The message is for the other watchers. Null is the coordinator, which misses its beats. */
  rumour: (server: ServerName, sender: ServerName | null) =>
    `mortar.v1.rumour.${token(server)}.${senderToken(sender)}`,
  /** An agent's ping to the coordinator, and the pong. Released versions know them as `hail` and `hailed`. */
  hail: (server: ServerName) => `mortar.v1.hail.${token(server)}`,
  hailed: (server: ServerName) => `mortar.v1.hailed.${token(server)}`,
} as const;

/** Beats, reports, outcomes, views and hails of all servers, for the coordinator. */
export const everyServer = {
  beat: 'mortar.v1.beat.*',
  report: 'mortar.v1.report.*',
  outcome: 'mortar.v1.outcome.*',
  view: 'mortar.v1.view.*',
  hail: 'mortar.v1.hail.*',
} as const;

/** Messages to one server from any sender. */
export const fromEverybody = {
  probe: (server: ServerName) => `mortar.v1.probe.${token(server)}.*`,
  probed: (server: ServerName) => `mortar.v1.probed.${token(server)}.*`,
  rumour: (server: ServerName) => `mortar.v1.rumour.${token(server)}.*`,
} as const;

/** Rumours about all servers. */
export const everyRumour = 'mortar.v1.rumour.*.*';

/** Messages from `server` to any other server. */
export const toEverybody = {
  probe: (server: ServerName) => `mortar.v1.probe.*.${token(server)}`,
  probed: (server: ServerName) => `mortar.v1.probed.*.${token(server)}`,
  rumour: (server: ServerName) => `mortar.v1.rumour.*.${token(server)}`,
} as const;

/** Whether `sender` sent the message on `subject`, which must be one that ends with its sender. */
export function isFrom(subject: string, sender: ServerName | null): boolean {
  return subject.endsWith(`.${senderToken(sender)}`);
}
