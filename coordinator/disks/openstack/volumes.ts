// The volumes of Cinder and the servers of Nova, as far as a disk provider needs them. Every list is read to its end, up to a limit.

import { type Static, type TArray, type TObject, type TSchema, Type } from 'typebox';
import { errorCodeOf, MortarError } from '../../../shared/lib/errors.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import { checkAnswer } from '../provider.ts';
import type { CloudClient } from './cloud-client.ts';
import type { Service } from './find-endpoint.ts';

const Volume = Type.Object({
  id: Type.String({ pattern: '^[0-9a-f-]{36}$' }),
  name: Nullable(Type.String()),
  status: Type.String(),
  /** In GiB. */
  size: Type.Integer({ minimum: 0 }),
  created_at: Type.String(),
  metadata: Type.Record(Type.String(), Type.String()),
  /** The server is null if a host uses the volume without Nova. */
  attachments: Type.Array(Type.Object({ server_id: Nullable(Type.String()) })),
});
export type Volume = Static<typeof Volume>;

const Volumes = Type.Object({ volumes: Type.Array(Volume) });
const Found = Type.Object({ volume: Volume });
const Created = Type.Object({ volume: Type.Pick(Volume, ['id']) });

const Instance = Type.Object({
  id: Type.String({ pattern: '^[0-9a-f-]{36}$' }),
  name: Type.String(),
  'OS-EXT-AZ:availability_zone': Type.Optional(Nullable(Type.String())),
});
export type Instance = Static<typeof Instance>;

const Instances = Type.Object({ servers: Type.Array(Instance) });
const Zone = Type.Object({
  zoneName: Type.String(),
  zoneState: Type.Optional(Type.Object({ available: Type.Boolean() })),
});
const Zones = Type.Object({ availabilityZoneInfo: Type.Array(Zone) });
const Messages = Type.Object({ messages: Type.Array(Type.Object({ user_message: Type.String() })) });

/** With the usual size of a page, 100,000 volumes. */
const mostPages = 100;
/** The metadata of volumes that Mortar has created: the name of their server. */
export const ownerKey = 'mortar-server';

export function readVolumes(client: CloudClient, name?: string): Promise<Volume[]> {
  const path = `/volumes/detail?limit=1000${nameFilter(name)}`;
  return readList(client, { service: 'Cinder', path, key: 'volumes', schema: Volumes });
}

/** Returns null if the volume does not exist. */
export async function readVolume(client: CloudClient, id: string): Promise<Volume | null> {
  const body = await client.call('Cinder', { method: 'GET', path: `/volumes/${id}`, mayBeMissing: true });
  return body === null ? null : checkAnswer(Found, body, 'Cinder').volume;
}

/** Returns the ID of the new volume, which is not ready yet. */
export async function createVolume(client: CloudClient, volume: object): Promise<string> {
  const body = await client.call('Cinder', { method: 'POST', path: '/volumes', body: { volume } });
  return checkAnswer(Created, body, 'Cinder').volume.id;
}

/** Returns the servers whose name contains `part`, or all of them. */
export function readInstances(client: CloudClient, part?: string): Promise<Instance[]> {
  const path = `/servers/detail?limit=1000${nameFilter(part)}`;
  return readList(client, { service: 'Nova', path, key: 'servers', schema: Instances });
}

function nameFilter(name: string | undefined): string {
  return name === undefined ? '' : `&name=${encodeURIComponent(name)}`;
}

/** Whether Cinder creates volumes in `zone`. False if the cloud does not show its zones. */
export async function isZoneAvailable(client: CloudClient, zone: string): Promise<boolean> {
  try {
    const body = await client.call('Cinder', { method: 'GET', path: '/os-availability-zone' });
    const zones = checkAnswer(Zones, body, 'Cinder').availabilityZoneInfo;
    return zones.some(({ zoneName, zoneState }) => zoneName === zone && zoneState?.available !== false);
  } catch (error) {
    if (errorCodeOf(error) === 'command-failed') return false;
    throw error;
  }
}

/** Returns why the last work on a volume failed, as Cinder tells its users; empty if it does not say. */
export async function readReason(client: CloudClient, id: string): Promise<string> {
  const path = `/messages?resource_uuid=${id}&sort=created_at:desc&limit=1`;
  const body = await client.call('Cinder', { method: 'GET', path, mayBeMissing: true });
  return body === null ? '' : (checkAnswer(Messages, body, 'Cinder').messages[0]?.user_message ?? '');
}

interface List<Key extends string, T extends TSchema> {
  readonly service: Service;
  readonly path: string;
  /** The field of a page that has its items. */
  readonly key: Key;
  readonly schema: TObject<Record<Key, TArray<T>>>;
}

async function readList<Key extends string, T extends TSchema>(
  client: CloudClient,
  { service, path, key, schema }: List<Key, T>,
): Promise<Static<T>[]> {
  const all: Static<T>[] = [];
  let marker = '';
  for (let page = 0; page < mostPages; page += 1) {
    const body = await client.call(service, { method: 'GET', path: `${path}${marker}` });
    const items = (checkAnswer<TSchema>(schema, body, service) as Record<Key, Static<T>[]>)[key];
    all.push(...items);
    // The link itself may lead to an address behind a proxy.
    const hasMore = (body as Record<string, unknown>)[`${key}_links`] !== undefined && items.length > 0;
    if (!hasMore) return all;
    marker = `&marker=${(items.at(-1) as { id: string }).id}`;
  }
  throw new MortarError('output-too-large', `${service} lists more than ${all.length} ${key}`);
}
