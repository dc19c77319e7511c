// A real OpenStack on one server of a lab, with a project of its own user. Its servers are instances of Nova's test driver.
import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import type { Server } from '../servers/server.ts';
import { waitFor } from '../wait.ts';

export const cloudPackages = [
  ...['python3-keystone', 'cinder-common', 'nova-common', 'python3-placement'],
  ...['uwsgi-plugin-python3', 'rabbitmq-server', 'mariadb-server', 'python3-pymysql'],
];

const startMs = 600_000;
const services = {
  volumev3: ':8776/v3/%(project_id)s',
  compute: ':8774/v2.1',
  placement: ':8778',
  network: ':9696',
  // Nova asks for the address, and never for an image.
  image: ':9292',
};

export interface Project {
  readonly user: string;
  readonly password: string;
  /** The names of its servers. */
  readonly servers: readonly string[];
  /** A volume type without storage. */
  readonly emptyType: string;
}

/** Starts the services on `server`, and creates `project`. Takes minutes. */
export async function startCloud(server: Server, project: Project): Promise<void> {
  const { address } = server;
  const { user, password, emptyType } = project;
  const script = await readFile(new URL('start-cloud.sh', import.meta.url), 'utf8');
  await server.writeFile('/opt/start-cloud.sh', script);
  const start = (part: string) =>
    server.sh(`sh /opt/start-cloud.sh ${address} ${password} ${part}`, { timeoutMs: startMs });

  /** Returns a function that calls the services as `name`. */
  async function logIn(name: string, projectName: string) {
    const domain = { id: 'default' };
    const identity = { methods: ['password'], password: { user: { name, domain, password } } };
    const auth = { identity, scope: { project: { name: projectName, domain } } };
    const response = await send('5000/v3/auth/tokens', { auth });
    const token = response.headers.get('x-subject-token') ?? '';
    const { project: own } = ((await response.json()) as { token: { project: { id: string } } }).token;
    return async (place: string, body?: object, method?: string) => {
      const answer = await send(place.replace('PROJECT', own.id), body, token, method);
      const text = await answer.text();
      if (!answer.ok) throw new Error(`${place} answered with ${answer.status}: ${text}`);
      return text === '' ? null : JSON.parse(text);
    };
  }
  const send = (place: string, body?: object, token = '', method = body ? 'POST' : 'GET') =>
    fetch(`http://${address}:${place}`, {
      method,
      headers: {
        ...{ 'content-type': 'application/json', 'x-auth-token': token },
        'openstack-api-version': place.startsWith('8774') ? 'compute 2.37' : 'volume 3.42',
      },
      ...(body && { body: JSON.stringify(body) }),
    });
  const until = (what: string, look: () => Promise<boolean>) =>
    waitFor(what, startMs, async () => (await look()) || delay(1000, null));
  const answers = (place: string) =>
    until(
      `the service at ${place}`,
      async () => ((await send(place).catch(() => null))?.status ?? 500) < 400,
    );

  await start('keystone');
  await answers('5000/v3');
  const admin = await logIn('admin', 'admin');
  for (const [type, path] of Object.entries(services)) {
    const { service } = await admin('5000/v3/services', { service: { type, name: type } });
    const endpoint = {
      service_id: service.id,
      interface: 'public',
      region_id: 'lab',
      url: `http://${address}${path}`,
    };
    await admin('5000/v3/endpoints', { endpoint });
    await admin('5000/v3/endpoints', { endpoint: { ...endpoint, interface: 'internal' } });
  }
  const { project: own } = await admin('5000/v3/projects', { project: { name: user, domain_id: 'default' } });
  const { user: member } = await admin('5000/v3/users', {
    user: { name: user, password, domain_id: 'default' },
  });
  const { roles } = await admin('5000/v3/roles?name=member');
  await admin(`5000/v3/projects/${own.id}/users/${member.id}/roles/${roles[0].id}`, undefined, 'PUT');

  // Cinder lets only services detach volumes of instances.
  const { role } = await admin('5000/v3/roles', { role: { name: 'service' } });
  const { users } = await admin('5000/v3/users?name=admin');
  await admin(`5000/v3/projects/PROJECT/users/${users[0].id}/roles/${role.id}`, undefined, 'PUT');

  await start('others');
  for (const place of ['8776/', '8774/', '8778/']) await answers(place);
  const volume_type = { name: emptyType, extra_specs: { volume_backend_name: emptyType } };
  await admin('8776/v3/PROJECT/types', { volume_type });
  await until('the hypervisor', async () => {
    await server.run(['nova-manage', 'cell_v2', 'discover_hosts']);
    return (await admin('8774/v2.1/os-hypervisors')).hypervisors.length > 0;
  });
  const { flavor } = await admin('8774/v2.1/flavors', {
    flavor: { name: 'small', ram: 64, vcpus: 1, disk: 0 },
  });
  const client = await logIn(user, user);
  const becomes = (status: string, place: string, key: string) =>
    until(`${place} to be ${status}`, async () => {
      const now = (await client(place))[key];
      if (/error/i.test(now.status)) throw new Error(`${place} has failed: ${JSON.stringify(now)}`);
      return now.status === status;
    });
  const createVolume = async (wanted: object) => {
    const { volume } = await client('8776/v3/PROJECT/volumes', { volume: { size: 1, ...wanted } });
    await becomes('available', `8776/v3/PROJECT/volumes/${volume.id}`, 'volume');
    return volume.id;
  };
  const change = (id: string, action: object) => client(`8776/v3/PROJECT/volumes/${id}/action`, action);
  for (const name of project.servers) {
    const uuid = await createVolume({ name: `${name}-root` });
    await change(uuid, { 'os-set_bootable': { bootable: true } });
    const root = { uuid, source_type: 'volume', destination_type: 'volume', boot_index: 0 };
    const wanted = { name, flavorRef: flavor.id, networks: 'none', block_device_mapping_v2: [root] };
    const { server: instance } = await client('8774/v2.1/servers', { server: wanted });
    await becomes('ACTIVE', `8774/v2.1/servers/${instance.id}`, 'server');
  }
  // A volume without a name that a host uses without Nova.
  await change(await createVolume({}), { 'os-attach': { host_name: 'backup', mountpoint: '/dev/vdb' } });
}
