// Findings: problems and other noteworthy states. The catalogue has one severity, cause and remedy for each code. Operators search for
// codes, mute them and use them for alerts, so a code never changes.
import { type Static, Type } from 'typebox';
import { ServerName } from '../names.ts';
import { Nullable, OneOf } from '../schema.ts';
import { FindingAction } from './action.ts';
import { aboutBricks } from './catalogue/bricks.ts';
import { aboutConfiguration } from './catalogue/configuration.ts';
import { aboutCoordinator } from './catalogue/coordinator.ts';
import { aboutDisks } from './catalogue/disks.ts';
import { aboutGateways } from './catalogue/gateways.ts';
import { aboutIpv6 } from './catalogue/ipv6.ts';
import { aboutLoad } from './catalogue/load.ts';
import { aboutMounts } from './catalogue/mounts.ts';
import { aboutNetwork } from './catalogue/network.ts';
import { aboutReplication } from './catalogue/replication.ts';
import { aboutServers } from './catalogue/servers.ts';
import { aboutVolumes } from './catalogue/volumes.ts';
import { severities } from './severity.ts';

export const findingCatalogue = {
  ...aboutServers,
  ...aboutNetwork,
  ...aboutIpv6,
  ...aboutBricks,
  ...aboutDisks,
  ...aboutLoad,
  ...aboutVolumes,
  ...aboutReplication,
  ...aboutConfiguration,
  ...aboutMounts,
  ...aboutGateways,
  ...aboutCoordinator,
};

export type FindingCode = keyof typeof findingCatalogue;
export const findingCodes = Object.keys(findingCatalogue) as FindingCode[];

/** Mutes, notifications and configuration files can still have codes that no longer occur. */
export const acceptedCodes = [
  ...findingCodes,
  'files-lost',
  'files-doubled',
  'files-changed',
  'move-unverified',
] as FindingCode[];

const code = OneOf(acceptedCodes);
/** The affected object as one searchable word: `gluster1`, `gluster1:/bricks/b1`, `vol1`. */
const subject = Type.String();
const severity = OneOf(severities);
const sentence = Type.String();

/** Identifies a finding. */
export const FindingName = Type.Object({ code, subject });
export type FindingName = Static<typeof FindingName>;

export const Consequence = Type.Object({ code, severity, subject, sentence });
export type Consequence = Static<typeof Consequence>;

/** The end of a remedy, for pasting. `where` is a label: `Run:` or `On gluster3:`. */
export const RemedyCommand = Type.Object({ where: Type.String(), text: Type.String() });

const said = {
  ...Consequence.properties,
  /** The usual cause. */
  cause: Type.String(),
  /** A command, or where to look. */
  remedy: Type.String(),
  /** Missing if the remedy does not end with a command. */
  command: Type.Optional(RemedyCommand),
  /** What Mortar can do of the remedy, the most useful first. Missing if there is nothing. */
  actions: Type.Optional(Type.Array(FindingAction)),
  /** True while Mortar solves it automatically, and no action is required. */
  isAutomatic: Type.Optional(Type.Boolean()),
  /** The findings that cause this one. Their remedies fix it too. Missing if there are none. */
  causedBy: Type.Optional(Type.Array(FindingName)),
  /** The server whose maintenance explains the finding, and the end of that maintenance. Missing if there is none. */
  expected: Type.Optional(Type.Object({ server: ServerName, until: Type.Integer({ minimum: 0 }) })),
};

export const Finding = Type.Object(said);
export type Finding = Static<typeof Finding>;

/** A finding with its start time, mute and consequences. */
export const ListedFinding = Type.Object({
  ...said,
  /** When it began, in ms since 1970. A finding that soon returns keeps this time, unless it is a new outage. */
  since: Type.Integer({ minimum: 0 }),
  /** Only for an outage that soon follows another. Notifications treat both as one event, which began at this time. */
  countsSince: Type.Optional(Type.Integer({ minimum: 0 })),
  /** End of the mute in ms since 1970. Null if it is not muted. */
  mutedUntil: Nullable(Type.Integer({ minimum: 0 })),
  /** Consequences, most severe first. They are also in the list of findings. Missing if there are none. */
  consequences: Type.Optional(Type.Array(Consequence)),
});
export type ListedFinding = Static<typeof ListedFinding>;
