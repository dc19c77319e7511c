// What the disk provider for OpenStack does in a cloud, step by step. Runs on any source of answers.
import { expect } from 'vitest';
import { connectCloud } from '../../../coordinator/disks/openstack/cloud-client.ts';
import type { Cloud } from '../../../coordinator/disks/openstack/clouds-file.ts';
import type { EndpointChoice } from '../../../coordinator/disks/openstack/find-endpoint.ts';
import { createOpenstackProvider } from '../../../coordinator/disks/openstack/openstack-provider.ts';
import type { DiskProvider } from '../../../coordinator/disks/provider.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';
import { GiB } from '../clusters/cluster-builder.ts';
import type { CloudServer } from './cloud-server.ts';

export interface CloudWorld {
  readonly cloud: CloudServer;
  /** Uses another volume type, or another password. */
  open(change?: { volumeType?: string; password?: string }): DiskProvider;
}

/** The settings of a cloud without an account. */
export function cloudAt(authUrl: string, change: Partial<EndpointChoice> = {}): Cloud {
  const choice = { region: null, interfaces: ['public'], type: null, name: null, address: null, ...change };
  const login = { auth: {}, secret: 'secret-word', account: 'the user mortar' };
  return { ...login, authUrl, endpoints: { Cinder: choice, Nova: choice }, tls: {}, ignored: [] };
}

/** Opens providers for the services behind `cloud`. */
export function openCloudWorld(cloud: CloudServer, clock: Clock): CloudWorld {
  return {
    cloud,
    open({ volumeType, password = labAccount.password } = {}) {
      const user = { name: labAccount.user, domain: { id: 'default' }, password };
      const scope = { project: { name: labAccount.user, domain: { id: 'default' } } };
      const connection = connectCloud({
        ...{ clock, limitMs: 300_000 },
        readCloud: async () => ({
          ...cloudAt(`${cloud.url}/5000/v3`, { region: 'lab' }),
          secret: password,
          auth: { identity: { methods: ['password'], password: { user } }, scope },
        }),
      });
      return createOpenstackProvider({ connection, clock, volumeType: volumeType ?? null });
    },
  };
}

/** The user of the cloud in a lab, and the name of its project. */
export const labAccount = { user: 'mortar', password: 'lab-password' } as const;
/** Has no storage that could hold its volumes. */
export const emptyType = 'nowhere';

const volumes = /^POST \/8776\/v3\/\w+\/volumes$/;
const diskOf = (name: string) => ({ name, server: 'gluster1', sizeBytes: GiB });

async function disksOf(provider: DiskProvider) {
  return (await provider.list()).disks.map(({ name, sizeBytes, isReady }) => [
    name,
    sizeBytes / GiB,
    isReady,
  ]);
}

export const scenarios: Readonly<Record<string, (world: CloudWorld) => Promise<void>>> = {
  async 'disks are created, attached, enlarged and removed once'({ open }) {
    const provider = open();
    for (const name of ['disk-1', 'disk-2']) await provider.create(diskOf(name));
    await provider.create(diskOf('disk-1'));
    const { disks } = await provider.list();
    expect(disks.map(({ name }) => name).sort()).toEqual(['disk-1', 'disk-2']);
    for (const { server, sizeBytes, device, serial } of disks) {
      expect({ server, sizeBytes, device }).toEqual({ server: 'gluster1', sizeBytes: GiB, device: null });
      expect(serial).toMatch(/^[0-9a-f]{8}(-[0-9a-f]{4}){2}-[0-9a-f]$/);
    }
    await provider.enlarge({ ...diskOf('disk-1'), sizeBytes: 2 * GiB });
    await provider.enlarge({ ...diskOf('disk-1'), sizeBytes: 2 * GiB });
    expect(await disksOf(provider)).toContainEqual(['disk-1', 2, true]);
    for (const { name } of disks) await provider.remove(diskOf(name));
    await provider.remove(diskOf('disk-1'));
    expect(await disksOf(provider)).toEqual([]);
  },

  async 'a lost answer leaves one disk, which the next call attaches'({ cloud, open }) {
    const provider = open();
    cloud.fail(volumes, 'lost');
    await expect(provider.create(diskOf('disk-5'))).rejects.toMatchObject({ code: 'command-timed-out' });
    expect(await disksOf(provider)).toEqual([['disk-5', 1, false]]);
    cloud.fail(/os-volume_attachments$/, 'lost');
    await expect(open().create(diskOf('disk-5'))).rejects.toMatchObject({ code: 'command-timed-out' });
    await open().create(diskOf('disk-5'));
    expect(await disksOf(provider)).toEqual([['disk-5', 1, true]]);
    await provider.remove(diskOf('disk-5'));
  },

  async 'a request that arrives twice leaves one disk'({ cloud, open }) {
    const provider = open();
    cloud.fail(volumes, 'twice');
    await provider.create(diskOf('disk-6'));
    expect(await disksOf(provider)).toEqual([['disk-6', 1, true]]);
    await provider.remove(diskOf('disk-6'));
  },

  async 'an expired token is renewed'({ cloud, open }) {
    const provider = open();
    expect(await disksOf(provider)).toEqual([]);
    cloud.fail(/volumes\/detail/, 'expired');
    expect(await disksOf(provider)).toEqual([]);
    const statuses = cloud.exchanges.map(({ status }) => status);
    expect(statuses.filter((status) => status !== 200)).toEqual([201, 401, 201]);
  },

  async 'errors have the reason that the cloud gives'({ open }) {
    const provider = open();
    const large = { ...diskOf('disk-7'), sizeBytes: 5000 * GiB };
    await expect(provider.create(large)).rejects.toThrow(/status 413: .*exceeds allowed gigabytes quota/);
    await expect(open({ volumeType: emptyType }).create(diskOf('disk-7'))).rejects.toThrow(
      / is error: .*backend/,
    );
    expect(await disksOf(provider)).toEqual([]);
  },

  async 'a wrong password is reported and not shown'({ open }) {
    const error = await open({ password: 'secret-word' }).list().catch(String);
    expect(error).toMatch(
      /^MortarError: Keystone \(login\) answered with status 401: .*; Mortar sent the user mortar$/,
    );
    expect(error).not.toContain('secret-word');
  },
};
