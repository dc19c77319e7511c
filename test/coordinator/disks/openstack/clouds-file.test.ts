// clouds.yaml as Horizon and people write it. No error may contain a value of the file.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readCloud } from '../../../../coordinator/disks/openstack/clouds-file.ts';
import { ownCertificate } from '../../../../coordinator/trust/certificate.ts';
import { cloudAt } from '../../../support/cloud/openstack-contract.ts';

async function read(text: string, beside: Readonly<Record<string, string>> = {}) {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-clouds-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const path = join(directory, 'clouds.yaml');
  await writeFile(path, text.replace('CACERT', join(directory, 'ca.pem')));
  await writeFile(join(directory, 'ca.pem'), 'certificate');
  for (const [name, content] of Object.entries(beside)) await writeFile(join(directory, name), content);
  return readCloud(path, 'lab');
}

const user = { name: 'mortar', domain: { id: 'default' }, password: '0123' };
const password = `
clouds:
  lab:
    auth:
      auth_url: https://keystone.example.org:5000/v3/
      username: mortar
      password: 0123
      project_name: storage
      project_domain_name: Storage
    region_name: north
    interface: internalURL
    cacert: CACERT
`;

test('a relative cacert is looked for beside clouds.yaml, and nowhere else', async () => {
  const withPath = (path: string) => password.replace('CACERT', path);
  const own = relative('.', import.meta.filename);
  await expect(read(withPath(own))).rejects.toThrow('cannot be read');
  expect((await read(withPath('package.json'), { 'package.json': 'beside' })).tls.ca).toBe('beside');
  await expect(read(withPath('missing.pem'))).rejects.toThrow(
    /mortar-clouds-\w+\/missing.pem cannot be read/,
  );
});

test('a user with a password', async () => {
  expect(await read(password)).toEqual({
    ...cloudAt('https://keystone.example.org:5000/v3', { region: 'north', interfaces: ['internal'] }),
    auth: {
      identity: { methods: ['password'], password: { user } },
      scope: { project: { name: 'storage', domain: { name: 'Storage' } } },
    },
    tls: { ca: 'certificate' },
    secret: '0123',
    account:
      'the user mortar (domain ID default, as user_domain_name is not set) and the project storage (domain Storage)',
  });
});

test('spaces from a web page and capital letters', async () => {
  const text = password.replace(/: (?=\S)/g, ':\u00a0').replace('internalURL', 'Internal');
  expect(await read(text)).toEqual(await read(password));
});

test('an application credential', async () => {
  const text = `
clouds:
  lab:
    auth_type: v3applicationcredential
    auth: { auth_url: "http://10.0.0.10/identity", application_credential_id: 4f, application_credential_secret: s3 }
`;
  expect(await read(text)).toEqual({
    ...cloudAt('http://10.0.0.10/identity/v3'),
    auth: {
      identity: { methods: ['application_credential'], application_credential: { id: '4f', secret: 's3' } },
    },
    secret: 's3',
    account: 'the application credential with the ID 4f and no project',
  });
});

const cloudWith = (auth: string, others = '') =>
  `clouds: { lab: { auth: { auth_url: "http://k", username: u, password: pw, ${auth} }, ${others} } }`;

test.each([
  ['project_name: p, domain_name: acme', '', { name: 'acme' }, { name: 'acme' }],
  ['tenant_name: p, domain-id: 4f', '', { id: '4f' }, { id: '4f' }],
  ['project-name: p, default_domain_name: acme, user_domain_id: 4f', '', { id: '4f' }, { name: 'acme' }],
  [
    'user_domain_name: ldap',
    'tenant-name: p, user_domain_name: x, domain_id: 4f',
    { name: 'ldap' },
    { id: '4f' },
  ],
  ['project_name: p, project_id: null', 'default_domain: 4f, cacert: ~', { id: '4f' }, { id: '4f' }],
])('the domains with "%s" in auth and "%s" beside it', async (auth, others, ofUser, ofProject) => {
  expect((await read(cloudWith(auth, others))).auth).toEqual({
    identity: { methods: ['password'], password: { user: { name: 'u', password: 'pw', domain: ofUser } } },
    scope: { project: { name: 'p', domain: ofProject } },
  });
});

test.each([
  ['trust_id: t', '', { auth: { scope: { 'OS-TRUST:trust': { id: 't' } } } }],
  ['token: t', 'auth_type: v3token', { auth: { identity: { token: { id: 't' } } }, secret: 't' }],
  ['user_domain: acme, rest_of_password', '', { ignored: ['not used in auth: user_domain'] }],
  ['', 'verify: ./ca.pem', { tls: { ca: 'certificate' } }],
])('"%s" in auth and "%s" beside it', async (auth, others, expected) => {
  expect(await read(cloudWith(auth, others))).toMatchObject(expected);
});

test.each([
  ['regions: [north, south]', { region: 'north' }, { region: 'north' }],
  ['regions: [north, south], region_name: south', { region: 'south' }, {}],
  ['regions: [{ name: north, values: { endpoint_type: admin } }]', { interfaces: ['admin'] }, {}],
  ['region-name: north, volume_region_name: south', { region: 'south' }, { region: 'north' }],
  ['compute_interface: [admin, public]', { interfaces: ['public'] }, { interfaces: ['admin', 'public'] }],
  ['block_storage_endpoint_override: "http://c/v3"', { address: 'http://c/v3' }, { address: null }],
])('the endpoints with %s', async (others, Cinder, Nova) => {
  expect((await read(cloudWith('', others))).endpoints).toMatchObject({ Cinder, Nova });
});

test('secure.yaml overrides clouds.yaml, which overrides its profile', async () => {
  const profile = 'regions: [north], auth: { auth_url: "https://{region_name}.example", user_id: x }';
  const cloud = await read('clouds: { lab: { profile: a-b, auth: { user_id: u, password: old } } }', {
    'secure.yml': 'clouds: { lab: { auth: { password: new } } }',
    'clouds-public.yaml': `public-clouds: { a-b: { ${profile} } }`,
  });
  expect(cloud.authUrl).toBe('https://north.example/v3');
  const user = { id: 'u', password: 'new' };
  expect(cloud.auth).toEqual({ identity: { methods: ['password'], password: { user } } });
});

test('a client certificate, with its key in another file or in the same one', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-clouds-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const { certificatePem: cert, keyPem: key } = await ownCertificate(directory, ['mortar']);
  expect((await read(cloudWith('', 'cert: c, key: k'), { c: cert, k: key })).tls).toEqual({ cert, key });
  expect((await read(cloudWith('', 'cert: c'), { c: cert + key })).tls.key).toContain(key);
});

test.each([
  ['another name', 'lab:', 'north:', 'no cloud is called lab; available: north'],
  ['no password', 'password: 0123', '', 'clouds.lab.auth needs password'],
  ['no project', 'project_name: storage', '', 'clouds.lab.auth needs project_name or project_id'],
  ['no address', /auth_url.*/, '', 'clouds.lab.auth needs auth_url'],
  ['Keystone v2', '/v3/', '/v2.0', 'auth_url must be the HTTP address of Keystone v3'],
  ['another interface', 'internalURL', 'secret', 'interface must be one of public, internal, admin'],
  ['another login', 'region_name: north', 'auth_type: v3totp', 'auth_type must be password or'],
  ['no verification', 'region_name: north', 'verify: False', 'verify cannot be false: set cacert'],
  ['a password like an alias', '0123', '*secret', 'put texts with special characters in quotes'],
  [
    'a password like a comment',
    '0123',
    '"secret',
    'invalid YAML; put texts with special characters in quotes',
  ],
  ['a tab', '    region_name', '\tregion_name', 'line 10: invalid YAML; indent with spaces instead of tabs'],
  ['a mark of Markdown', /^\n/, '```yaml\n', 'line 1: invalid YAML; remove this line, which marks code in'],
  ['a password like a list', '0123', '[secret]', 'password must be a text: put it in quotes'],
  ['an unknown profile', /auth:\n.*/, 'profile: ovh\n    auth:', 'needs auth_url; the profile is not in /'],
  [
    'a client certificate without a key',
    'cacert:',
    'cert:',
    'cert and key must be a certificate and its key',
  ],
  [
    'a wrong address',
    'region_name',
    'compute_endpoint_override',
    'compute_endpoint_override must be an HTTP',
  ],
  ['a missing certificate', 'CACERT', '/missing.pem', '/missing.pem cannot be read'],
])('%s is refused, without the values', async (_, from, to, message) => {
  const error = await read(password.replace(from, to)).catch((caught: Error) => caught);
  expect(error).toMatchObject({ code: 'bad-config', message: expect.stringContaining(message) });
  expect(String(error)).not.toMatch(/0123|secret/);
});

test.each(['', 'clouds:', '[]', 'clouds: [a]'])('a file with %j has no clouds', async (text) => {
  await expect(read(text)).rejects.toThrow(
    'no cloud is called lab; the file has no clouds in a table "clouds"',
  );
});

test('a file in another encoding is named with its line, and not as unreadable', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-clouds-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const path = join(directory, 'clouds.yaml');
  await writeFile(path, Buffer.from(password.replace('name: storage', 'name: Büro'), 'latin1'));
  await expect(readCloud(path, 'lab')).rejects.toThrow(
    `${path}: line 8 is not UTF-8, but in another encoding such as Windows-1252; save the text as UTF-8`,
  );
});
