// A disk provider for OpenStack: volumes of Cinder, attached to their servers by Nova. Cinder accepts a name twice, so Mortar looks again
// after each creation. Without a request, it only deletes volumes that did not exist when the same call began.
import { describeError, errorCodeOf, MortarError } from '../../../shared/lib/errors.ts';
import { shortSerialOf } from '../../../shared/lib/serial-number.ts';
import { type Clock, wait } from '../../../shared/runtime/clock.ts';
import type { DiskProvider, WantedDisk } from '../provider.ts';
import { chooseInstance } from './choose-instance.ts';
import type { CloudClient, CloudConnection } from './cloud-client.ts';
import {
  createVolume,
  type Instance,
  isZoneAvailable,
  ownerKey,
  readInstances,
  readReason,
  readVolume,
  readVolumes,
  type Volume,
} from './volumes.ts';

const gibibyte = 1024 ** 3;
const lookEveryMs = 3_000;
/** The states in which Cinder or Nova is working on a volume. */
const busyStates = [
  ...['creating', 'downloading', 'uploading', 'reserved', 'attaching', 'detaching', 'extending', 'deleting'],
  ...['backing-up', 'restoring-backup', 'retyping', 'maintenance'],
];

interface Edges {
  readonly clock: Clock;
  /** Null for the default of the cloud. */
  readonly volumeType: string | null;
}

/** Work that does not end within a call continues in the cloud, and the next call finds it. */
export function createOpenstackProvider({
  connection,
  ...edges
}: Edges & { connection: CloudConnection }): DiskProvider {
  const begin = () => createWork({ ...edges, client: connection.begin() });
  return {
    list: () => begin().list(),
    create: (disk) => begin().create(disk),
    enlarge: (disk) => begin().enlarge(disk),
    remove: (disk) => begin().remove(disk),
    stop: connection.stop,
  };
}

function createWork({ client, clock, volumeType }: Edges & { client: CloudClient }) {
  /** Waits until nothing is in progress. Returns null if the volume no longer exists. */
  async function settle(id: string): Promise<Volume | null> {
    for (;;) {
      const volume = await readVolume(client, id);
      if (volume === null || !busyStates.includes(volume.status)) return volume;
      if (clock.elapsed() + lookEveryMs >= client.endsAt) {
        throw new MortarError('command-timed-out', `the volume ${id} is still ${volume.status}`);
      }
      await wait(clock, lookEveryMs);
    }
  }

  async function failureOf({ id, status }: Volume, advice = ''): Promise<MortarError> {
    // Some clouds do not let their users read messages. The state is known all the same.
    const reason = (await readReason(client, id).catch(() => '')) || 'Cinder gives no reason';
    return new MortarError('command-failed', `the volume ${id} is ${status}: ${reason}${advice}`);
  }

  /** The oldest first. */
  async function volumesOf(name: string): Promise<Volume[]> {
    const volumes = await readVolumes(client, name);
    const own = volumes.filter((volume) => volume.name === name && isOwn(volume));
    return own.sort((one, other) => (orderOf(one) < orderOf(other) ? -1 : 1));
  }

  function instanceOf(server: string): Promise<Instance> {
    return chooseInstance(server, (part) => readInstances(client, part));
  }

  async function attach(id: string, instance: Instance): Promise<void> {
    const path = `/servers/${instance.id}/os-volume_attachments`;
    await client.call('Nova', { method: 'POST', path, body: { volumeAttachment: { volumeId: id } } });
    if ((await settle(id))?.status === 'in-use') return;
    const advice = 'its events in OpenStack may have the reason';
    throw new MortarError('command-failed', `Nova did not attach ${id} to ${instance.name}; ${advice}`);
  }

  /** Only the attempt shows whether Cinder deletes a volume: a snapshot, a group or a policy may prevent it. */
  async function attachAgain(id: string, server: string, refusal: unknown): Promise<void> {
    try {
      if ((await settle(id))?.status === 'available') await attach(id, await instanceOf(server));
    } catch (cause) {
      const sentence = `${describeError(refusal)}; the volume could not be attached again`;
      throw new MortarError(errorCodeOf(cause), sentence, { cause });
    }
  }

  async function erase(id: string): Promise<void> {
    await settle(id);
    await client.call('Cinder', { method: 'DELETE', path: `/volumes/${id}`, mayBeMissing: true });
    // Cinder accepts the request at once, and lists the volume until its storage is free.
    const left = await settle(id);
    if (left !== null) throw await failureOf(left);
  }

  /** Creates the volume, of which there was none when this call began. So all that exist now are new and can be deleted. */
  async function make({ name, server, sizeBytes }: WantedDisk, instance: Instance): Promise<Volume | null> {
    const zone = instance['OS-EXT-AZ:availability_zone'];
    const id = await createVolume(client, {
      name,
      size: gibibytesIn(sizeBytes),
      metadata: { [ownerKey]: server },
      ...(volumeType !== null && { volume_type: volumeType }),
      // Many clouds attach volumes only within a zone.
      ...(zone && (await isZoneAvailable(client, zone)) && { availability_zone: zone }),
    });
    await settle(id);
    const [first, ...surplus] = await volumesOf(name);
    for (const volume of surplus) await erase(volume.id);
    const made = await settle(first?.id ?? id);
    if (made?.status !== 'error') return made;
    await erase(made.id);
    throw await failureOf(made);
  }

  return {
    async list() {
      const volumes = (await readVolumes(client)).filter(isOwn);
      return { disks: volumes.map(listed), price: null };
    },

    async create(disk: WantedDisk): Promise<void> {
      const instance = await instanceOf(disk.server);
      const [known] = await volumesOf(disk.name);
      const volume = known === undefined ? await make(disk, instance) : await settle(known.id);
      // A failed one was being deleted. The next call creates another one.
      if (volume === null) throw new MortarError('command-timed-out', `the volume of ${disk.name} is gone`);
      if (volume.status === 'in-use') return;
      if (volume.status === 'error')
        throw await failureOf(volume, '. Delete it in OpenStack if it has no data');
      if (volume.status !== 'available') throw await failureOf(volume);
      await attach(volume.id, instance);
    },

    async enlarge({ name, sizeBytes }: WantedDisk): Promise<void> {
      const [known] = await volumesOf(name);
      if (known === undefined) throw new MortarError('command-failed', `Cinder has no volume called ${name}`);
      const size = gibibytesIn(sizeBytes);
      const isLargeEnough = (volume: Volume | null) => volume === null || volume.size >= size;
      if (isLargeEnough(await settle(known.id))) return;
      const body = { 'os-extend': { new_size: size } };
      await client.call('Cinder', { method: 'POST', path: `/volumes/${known.id}/action`, body });
      const volume = await settle(known.id);
      if (volume !== null && !isLargeEnough(volume)) throw await failureOf(volume);
    },

    async remove({ name, server }: WantedDisk): Promise<void> {
      for (const { id } of await volumesOf(name)) {
        const volume = await settle(id);
        for (const { server_id } of volume?.attachments ?? []) {
          const path = `/servers/${server_id}/os-volume_attachments/${id}`;
          await client.call('Nova', { method: 'DELETE', path, mayBeMissing: true });
        }
        await erase(id).catch(async (error: unknown) => {
          if (errorCodeOf(error) === 'command-failed') await attachAgain(id, server, error);
          throw error;
        });
      }
    },
  };
}

function gibibytesIn(sizeBytes: number): number {
  return Math.ceil(sizeBytes / gibibyte);
}

function isOwn({ metadata }: Volume): boolean {
  return metadata[ownerKey] !== undefined;
}

function orderOf({ created_at, id }: Volume): string {
  return `${created_at} ${id}`;
}

function listed({ id, name, metadata, size, status }: Volume) {
  return {
    name: name ?? id,
    server: metadata[ownerKey] ?? '',
    sizeBytes: size * gibibyte,
    isReady: status === 'in-use',
    serial: shortSerialOf(id),
    device: null,
    isNew: true,
  };
}
