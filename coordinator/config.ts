// The coordinator's configuration, /etc/mortar/coordinator.toml. Every key has a default: an empty file gives a coordinator with its own
// nats-server and an API on 127.0.0.1. A missing file is an error.
import { type Static, Type } from 'typebox';
import { AbsolutePath } from '../shared/model/names.ts';
import { OneOf, Strict } from '../shared/model/schema.ts';
import { readConfigFile } from '../shared/runtime/config-file.ts';
import type { ConfigProblem } from '../shared/runtime/config-problems.ts';
import { type LogLevel, logLevels } from '../shared/runtime/logger.ts';
import { DisksConfig, findDiskProblems } from './disks/disks-config.ts';
import { NotifyConfig } from './notify/notify-config.ts';
import { hostSetting } from './settings/host-setting.ts';
import { CoordinatorName } from './store/group.ts';

const Port = Type.Integer({ minimum: 1, maximum: 65535 });
const Host = {
  ...hostSetting,
  description:
    'an address or a name of this host without a port, such as "127.0.0.1", or "0.0.0.0" for all its addresses',
} as const;
const OwnName = Type.String({
  ...hostSetting,
  description: 'an address or a name of this host without a port, such as "mortar.example.org"',
});

export const CoordinatorConfig = Strict({
  state_directory: Type.Unsafe<string>({ ...AbsolutePath, default: '/var/lib/mortar-coordinator' }),
  log_level: Type.Unsafe<LogLevel>({ ...OneOf(logLevels), default: 'info' }),
  nats: Strict(
    {
      /** An existing NATS server. Without it, the coordinator runs its own nats-server. */
      url: Type.Optional(
        Type.String({
          pattern: '^(nats|tls)://.',
          'x-kind': 'nats-url',
          description: 'an address like "nats://10.0.0.10:4222"',
          // It may contain a password.
          writeOnly: true,
        }),
      ),
      /** The address on which the coordinator's nats-server listens for agents. */
      host: Type.String({ ...Host, default: '0.0.0.0' }),
      /** Defaults to the port that servers already use, or 7482 on the first start. */
      port: Type.Optional(Port),
      /** The nats-server program. Default: the one on PATH. */
      binary: Type.Optional(Type.String({ maxLength: 4096 })),
    },
    { default: {} },
  ),
  /** The port on which servers join and members renew their bus credentials, beside the NATS port. */
  join: Strict(
    {
      /** Defaults to the port that servers already use, or 7481 on the first start. */
      port: Type.Optional(Port),
      /** The address or name of this host in join tokens. Default: the address on which NATS listens. */
      address: Type.Optional(OwnName),
    },
    { default: {} },
  ),
  http: Strict(
    {
      host: Type.String({ ...Host, default: '127.0.0.1' }),
      port: Type.Unsafe<number>({ ...Port, default: 7480 }),
      /** PEM files. Without them, the port uses the coordinator's own certificate, or plain HTTP on the loopback. */
      tls: Type.Optional(Strict({ certificate: AbsolutePath, key: AbsolutePath })),
      /** Further names of this host, besides its host name. */
      names: Type.Array(OwnName, { default: [], maxItems: 100 }),
      /** Unix socket for local users. Every user with write permission is an admin. Its group is that of this process. */
      socket: Type.Unsafe<string>({ ...AbsolutePath, default: '/run/mortar-coordinator/api.sock' }),
      /** The role of callers without a token. */
      anonymous: Type.Optional(OneOf(['viewer'])),
    },
    { default: {} },
  ),
  /** Only used with standby coordinators. The name and the first three ports are fixed when this one becomes a member. */
  group: Strict(
    {
      /** Default: the host name. */
      name: Type.Optional(CoordinatorName),
      port: Type.Unsafe<number>({ ...Port, default: 7484 }),
      route_port: Type.Unsafe<number>({ ...Port, default: 7485 }),
      etcd_port: Type.Unsafe<number>({ ...Port, default: 7486 }),
      /** On the loopback. */
      etcd_client_port: Type.Unsafe<number>({ ...Port, default: 7487 }),
      etcd_binary: Type.Unsafe<string>({ ...AbsolutePath, default: '/usr/bin/etcd' }),
    },
    { default: {} },
  ),
  notify: NotifyConfig,
  disks: Type.Optional(DisksConfig),
});
export type CoordinatorConfig = Static<typeof CoordinatorConfig>;

/** Reads the configuration at `path`. Throws MortarError('bad-config') with the line and key of each error. */
export function readCoordinatorConfig(path: string): Promise<CoordinatorConfig> {
  return readConfigFile(path, CoordinatorConfig, { name: 'mortar-coordinator', findProblems });
}

/** The coordinator also works with a wrong address for notifications, so that does not prevent its start. */
function findProblems({ disks, nats }: CoordinatorConfig): ConfigProblem[] {
  const isWrong = nats.url !== undefined && !URL.canParse(nats.url);
  return [
    ...(isWrong ? [{ pointer: '/nats/url', sentence: 'invalid address: check its host and port' }] : []),
    ...(disks === undefined ? [] : findDiskProblems(disks)),
  ];
}
