// Reads one cloud of clouds.yaml, the file in which all OpenStack tools find their credentials. Errors never quote its values.
import { dirname, resolve } from 'node:path';
import { createSecureContext } from 'node:tls';
import type { TlsFiles } from '../../outbound/send-request.ts';
import { originalPath, pathNamedBy } from '../../settings/adopted-files.ts';
import { type CloudSettings, readCloudSettings, readCloudText } from './cloud-settings.ts';
import { type EndpointChoice, type Service, services } from './find-endpoint.ts';
import { type Login, writeLogin } from './write-login.ts';

export interface Cloud extends Login {
  /** The address of Keystone, which ends with /v3. */
  readonly authUrl: string;
  readonly endpoints: Readonly<Record<Service, EndpointChoice>>;
  readonly tls: TlsFiles;
  /** Sentences about settings without an effect, which may explain a refused login. */
  readonly ignored: readonly string[];
}

const knownInterfaces = ['public', 'internal', 'admin'];

/** Returns the cloud called `name`. Throws MortarError('bad-config') with what is missing. */
export async function readCloud(path: string, name: string): Promise<Cloud> {
  const settings = await readCloudSettings(path, name);
  return {
    ...writeLogin(settings),
    authUrl: authUrlOf(settings),
    endpoints: { Cinder: choiceOf(settings, 'Cinder'), Nova: choiceOf(settings, 'Nova') },
    tls: await readTls(settings, path),
    ignored: settings.ignored(),
  };
}

function authUrlOf(settings: CloudSettings): string {
  const url = addressIn(settings.need('auth_url'), settings);
  if (url === null || /\/v2/.test(url.pathname))
    throw settings.refuse('auth.auth_url must be the HTTP address of Keystone v3');
  return `${url.origin}${url.pathname.replace(/\/+$/, '').replace(/\/v3$/, '')}/v3`;
}

function choiceOf(settings: CloudSettings, service: Service): EndpointChoice {
  const own = (key: string) => services[service].types.map((type) => `${type.replace('-', '_')}_${key}`);
  const written = settings.list(...own('interface'), 'interface');
  const interfaces = written.map((name) => name.toLowerCase().replace(/url$/, ''));
  if (!interfaces.every((name) => knownInterfaces.includes(name)))
    throw settings.refuse(`interface must be one of ${knownInterfaces.join(', ')}`);
  const override = [...own('endpoint_override'), ...own('endpoint')].find((key) => settings.text(key));
  const url = override === undefined ? undefined : addressIn(settings.need(override), settings);
  if (url === null) throw settings.refuse(`${override} must be an HTTP address`);
  return {
    region: settings.text(...own('region_name'), 'region_name'),
    interfaces: interfaces.length === 0 ? ['public'] : interfaces,
    type: settings.text(...own('service_type')),
    name: settings.text(...own('service_name')),
    address: url?.href ?? null,
  };
}

function addressIn(text: string, settings: CloudSettings): URL | null {
  const url = URL.parse(text.replaceAll('{region_name}', () => settings.need('region_name')));
  return url !== null && /^https?:$/.test(url.protocol) && url.username === '' ? url : null;
}

/** Returns the paths of the certificates and the key of the cloud called `name`. Throws as `readCloud` does. */
export async function findTlsFiles(path: string, name: string): Promise<string[]> {
  const named = Object.values(tlsNames(await readCloudSettings(path, name)));
  return named.flatMap((each) => (each === null ? [] : locate(each, path)));
}

function tlsNames(settings: CloudSettings): Record<'cacert' | 'cert' | 'key', string | null> {
  const verify = settings.text('verify') ?? '';
  if (/^(false|no|off)$/i.test(verify))
    throw settings.refuse('verify cannot be false: set cacert to the certificate of the CA');
  const cacert = settings.text('cacert') ?? (verify.includes('/') ? verify : null);
  const cert = settings.text('cert');
  return { cacert, cert, key: cert === null ? null : settings.text('key') };
}

function locate(named: string, cloudsFile: string): string {
  return pathNamedBy(cloudsFile, resolve(dirname(originalPath(cloudsFile)), named));
}

async function readTls(settings: CloudSettings, cloudsFile: string): Promise<TlsFiles> {
  const read = (path: string) => readCloudText(locate(path, cloudsFile));
  const { cacert, cert, key } = tlsNames(settings);
  const trust = cacert === null ? {} : { ca: await read(cacert) };
  if (cert === null) return trust;
  const pair = { cert: await read(cert), key: await read(key ?? cert) };
  try {
    createSecureContext(pair);
  } catch {
    throw settings.refuse('cert and key must be a certificate and its key in PEM, without a passphrase');
  }
  return { ...trust, ...pair };
}
