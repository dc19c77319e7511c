// The objects of a share and their keys as the API returns them, PURE. The secret of a key is only in the response that creates it.
import { type Static, Type } from 'typebox';
import { memoize } from '../../../shared/lib/memoize.ts';
import { s3Commands, s3Endpoint } from '../../../shared/model/declared/declared-s3.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import { type Share, ShareKey, ShareName } from '../../../shared/model/share/share.ts';
import { serverNamed } from '../../core/cluster/cluster.ts';
import { wantedContent } from '../../core/configuration/compile-bundles.ts';
import { mountableVolumes } from '../../core/configuration/compile-mounts.ts';
import { unservedVolumes } from '../../core/configuration/compile-s3.ts';
import type { Current } from '../../loop/current.ts';

const { name, createdAt, createdBy } = ShareKey.properties;

export const ShareKeyView = Type.Object({
  name,
  accessKey: Type.String({ description: 'The access key of S3, and the user of Swift.' }),
  createdAt,
  createdBy,
});
export type ShareKeyView = Static<typeof ShareKeyView>;

export const S3View = Type.Object({
  endpoint: Nullable(Type.String({ description: 'URL for S3 clients. Null without a gateway.' })),
  /** Why clients cannot use the objects, or not with the newest keys. Null if they can. */
  problem: Nullable(Type.String()),
  hasNewestKeys: Type.Boolean({
    description: 'Whether the gateway has the newest keys. Until then, it accepts revoked ones.',
  }),
  keys: Type.Array(ShareKeyView),
});
export type S3View = Static<typeof S3View>;

export const NewShareKeyView = Type.Object({
  share: ShareName,
  ...ShareKeyView.properties,
  secret: Type.String({
    description: 'The secret key of S3, and the key of Swift. It is only in this response.',
  }),
  endpoint: Type.String(),
  certificate: Nullable(
    Type.String({
      description: 'The certificate that clients have to trust, in PEM. Null if it is your own.',
    }),
  ),
  commands: Type.Object(
    {
      certificate: Nullable(Type.String()),
      s3cmd: Type.String(),
      swift: Type.String(),
      aws: Type.Optional(Type.String()),
    },
    {
      description:
        'For the shell of a client: to trust the certificate, and to set up s3cmd, swift and AWS clients.',
    },
  ),
});
export type NewShareKeyView = Static<typeof NewShareKeyView>;

export function viewS3(current: Current, share: Share, keys: readonly ShareKey[]): S3View {
  const { declaration } = current.state;
  const endpoint = declaration === null ? null : s3Endpoint(declaration.cluster);
  return {
    endpoint: endpoint === null ? null : `https://${endpoint}`,
    problem: whyNoObjects(current, share),
    hasNewestKeys: gatewayOf(current)?.hasNewestKeys ?? true,
    keys: keys.map((key) => viewKey(share, key)),
  };
}

function viewKey(share: Pick<Share, 'name'>, { name, createdAt, createdBy }: ShareKey): ShareKeyView {
  return { name, accessKey: `${share.name}:${name}`, createdAt, createdBy };
}

/** Returns a new key with its secret and the commands for clients, or why clients could not use it. */
export function viewNewKey(current: Current, share: Share, key: ShareKey): NewShareKeyView | string {
  const { declaration } = current.state;
  const endpoint = declaration === null ? null : s3Endpoint(declaration.cluster);
  const certificate = gatewayOf(current)?.certificate;
  if (endpoint === null || certificate === undefined)
    return whyNoObjects(current, share) ?? 'the S3 gateway is starting: try again in a minute';
  const view = viewKey(share, key);
  const { secret } = key;
  const commands = s3Commands(endpoint, certificate, { ...view, secret });
  return { share: share.name, ...view, secret, endpoint: `https://${endpoint}`, certificate, commands };
}

/** The gateway as all shares see it. */
const gatewayOf = memoize(({ state, cluster }: Current) => {
  const declared = state.declaration?.cluster;
  const name = declared?.s3?.gateway;
  if (declared === undefined || name === undefined) return null;
  const taken = seen(serverNamed(cluster, name)?.state.report.sections.configuration);
  const part = taken?.parts.s3;
  const volumes = mountableVolumes(cluster);
  // The stored configuration does not have the last change before the next activation.
  const isCurrent = taken?.hash === wantedContent(state, name, volumes).hash;
  return {
    name,
    part,
    isCurrent,
    hasNewestKeys: isCurrent && part?.state === 'applied',
    // Clients trust the operator's. That of Mortar is unknown until the service has started.
    certificate: declared.s3?.certificate === undefined ? (part?.certificate ?? undefined) : null,
    unserved: unservedVolumes(declared, state.shares, volumes),
  };
});

function whyNoObjects(current: Current, share: Pick<Share, 'name' | 'volume'>): string | null {
  const gateway = gatewayOf(current);
  if (gateway === null) return 'there is no S3 gateway: name one under [s3] in cluster.toml';
  const { name, part, isCurrent, hasNewestKeys, certificate, unserved } = gateway;
  const { isFrozen } = current.state.intent;
  const frozen = isFrozen ? ', because the cluster is frozen. To resume changes: mortar thaw' : '';
  const behind = `${name} has not applied its newest configuration yet${frozen}`;
  const reason = unserved.get(share.volume) ?? (isCurrent ? null : behind);
  if (reason !== null) return reason;
  if (part === undefined) return behind;
  const missing = part.missing.find((each) => each.share === share.name);
  const starting = certificate === undefined ? `${name} is starting` : null;
  if (part.problem !== null) return `${name}: ${part.problem}`;
  return missing?.reason ?? (hasNewestKeys ? starting : behind);
}
