// Shares in cluster.toml, and checks that a schema cannot express.
import { type Static, Type } from 'typebox';
import { parseBytes } from '../../lib/bytes.ts';
import { type PlacedProblem, problemAt } from '../../lib/json-pointer.ts';
import { Strict } from '../schema.ts';
import {
  firstExportId,
  lastExportId,
  mostShareClients,
  mostShares,
  type RequestedShare,
  Share,
  ShareOwner,
} from '../share/share.ts';
import { clientProblems, sortedClients } from '../share/share-clients.ts';
import { whyNoSize } from './declared-volumes.ts';

export const DeclaredShare = Strict({
  name: Share.properties.name,
  volume: Share.properties.volume,
  size: Type.String({
    minLength: 1,
    maxLength: 32,
    description: 'how much its clients can write, such as "200GiB"',
  }),
  allow: Type.Array(Type.String({ minLength: 1, maxLength: 64, 'x-kind': 'network' }), {
    maxItems: mostShareClients,
    default: [],
    description: `the addresses and networks that may mount it, such as ["10.0.5.0/24"], at most ${mostShareClients}`,
  }),
  nfs: Type.Boolean({ default: false, description: 'true if it is exported with NFS, too' }),
  root_squash: Type.Optional(
    Type.Boolean({
      description:
        'false if root on an NFS client is root in the share; without it, a new share has true, and an existing one keeps its value',
    }),
  ),
  owner: Type.Optional(
    Type.Union([ShareOwner, Type.Integer({ minimum: 0, maximum: 3_999_999_999 })], {
      description: 'the owner of the directory of a new share, such as 1000 or "1000:100"',
    }),
  ),
  export_id: Type.Optional(
    Type.Integer({
      minimum: firstExportId,
      maximum: lastExportId,
      description: `the ID of its NFS export, as mortar export writes it, from ${firstExportId} to ${lastExportId}`,
    }),
  ),
  s3: Type.Boolean({ default: false, description: 'true if it also has objects for S3 and Swift clients' }),
});
export type DeclaredShare = Static<typeof DeclaredShare>;

export const DeclaredShares = Type.Array(DeclaredShare, {
  maxItems: mostShares,
  description:
    'one [[shares]] with name, volume, size and allow for each directory that others may mount; shares that are not in the file are left alone',
});

/** Returns the share that a valid declaration describes. */
export function shareOf(declared: DeclaredShare): RequestedShare {
  const { size, allow, s3, export_id: exportId, root_squash: rootSquash, owner, ...share } = declared;
  return {
    ...share,
    size: parseBytes(size),
    allow: sortedClients(allow),
    ...(rootSquash !== undefined && { rootSquash }),
    ...(owner !== undefined && { owner: `${owner}` }),
    ...(exportId !== undefined && { exportId }),
    ...(s3 && { keys: [] }),
  };
}

/** Returns the problems of the declared shares, each with its JSON pointer. */
export function shareProblems(shares: readonly DeclaredShare[]): PlacedProblem[] {
  return shares.flatMap(({ name, size, allow }, index) => {
    const at = `/shares/${index}`;
    const first = shares.findIndex((share) => share.name === name);
    return [
      ...(first < index
        ? [{ pointer: `${at}/name`, sentence: `shares[${first}] is called ${name} already` }]
        : []),
      ...problemAt(`${at}/size`, whyNoSize(size, parseBytes)),
      ...clientProblems(allow).flatMap((each) => problemAt(`${at}/allow/${each.index}`, each.sentence)),
    ];
  });
}
