// Names as branded strings, so the name of a server cannot be passed as the name of a volume. The patterns follow Gluster and DNS, and
// exclude options, paths and line breaks.
import { type TSchema, Type } from 'typebox';

declare const brand: unique symbol;
type Branded<Name extends string> = string & { readonly [brand]: Name };

const serverName = '^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$';
const uuid = '^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$';

/** The canonical host name of a server in lower case, as used in brick names and on the bus. */
export type ServerName = Branded<'ServerName'>;
export const ServerName = Type.Unsafe<ServerName>(
  Type.String({
    pattern: serverName,
    maxLength: 253,
    'x-kind': 'host-name',
    description: 'The name of a server.',
  }),
);

/** The host of a brick or a peer in Gluster: the name of a server, an address (including IPv6), or a name that is invalid in DNS. */
export type HostName = ServerName | Branded<'HostName'>;
export const HostName = Type.Unsafe<HostName>(
  Type.String({
    pattern: '^[a-z0-9_:][a-z0-9._:%-]*$',
    maxLength: 253,
    'x-kind': 'host',
    description: 'The name or the address of a server.',
  }),
);

/** Whether `host` is valid as the name of a server. IPv6 addresses are not. */
export function isServerName(host: HostName): host is ServerName {
  return new RegExp(serverName).test(host);
}

/** The location of a server, outermost name first: `dc1/rack2`. At most 8 names of letters, digits, `.`, `_` and `-`. */
export type Zone = Branded<'Zone'>;
export const Zone = Type.Unsafe<Zone>(
  Type.String({
    pattern: '^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*){0,7}$',
    maxLength: 255,
    'x-kind': 'zone',
  }),
);

/** The UUID of a peer in glusterd (glusterd.info). */
export type PeerUuid = Branded<'PeerUuid'>;
export const PeerUuid = Type.Unsafe<PeerUuid>(Type.String({ pattern: uuid }));

/** The name of a volume, within the limits of `gluster volume create`. It can be as long as a file name. */
export type VolumeName = Branded<'VolumeName'>;
export const VolumeName = Type.Unsafe<VolumeName>(
  Type.String({
    pattern: '^[A-Za-z0-9_][A-Za-z0-9_-]*$',
    maxLength: 255,
    'x-kind': 'volume-name',
    description: 'The name of a volume.',
  }),
);

export const longestNewName = 63;

/** The name of a volume that Mortar creates, or of a declared one. */
export const NewVolumeName = Type.Unsafe<VolumeName>({
  ...VolumeName,
  maxLength: longestNewName,
} as TSchema);

/** The UUID of a volume. It survives a renaming, and changes if the volume is deleted and created again. */
export type VolumeId = Branded<'VolumeId'>;
export const VolumeId = Type.Unsafe<VolumeId>(Type.String({ pattern: uuid }));

/** An absolute, normalised path without control characters: no `..`, no `//`, no trailing slash. */
export type AbsolutePath = Branded<'AbsolutePath'>;
export const AbsolutePath = Type.Unsafe<AbsolutePath>(
  Type.String({
    // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what it keeps out
    pattern: /^\/$|^(\/(?!\.{1,2}(\/|$))[^/\u0000-\u001f\u007f]+)+$/.source,
    maxLength: 4096,
    'x-kind': 'path',
  }),
);

/** An address or a network, in the notation of `formatNetwork`. */
export const NetworkText = Type.String({ maxLength: 49, pattern: '^[0-9a-f.:]+(/[0-9]{1,3})?$' });

/** The name of a plan: `<goal>-<subject>-<UTC creation time>`. */
export type PlanId = Branded<'PlanId'>;
export const PlanId = Type.Unsafe<PlanId>(
  Type.String({
    pattern: '^[a-z]+-[A-Za-z0-9_-]+$',
    maxLength: 128,
    'x-kind': 'plan',
    description: 'The name of a plan.',
  }),
);

/** Says which name to use instead of `alias`. */
export function describeAlias(alias: string, owner: string): string {
  return `${alias} is an alias of ${owner}: use that name`;
}
