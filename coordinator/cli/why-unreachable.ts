// Explains in one sentence why there was no response from the coordinator.
import { MortarError, systemCodeOf } from '../../shared/lib/errors.ts';
import { hostFromUrl, isLoopbackAddress } from '../../shared/lib/ip-address.ts';

/** Time limit for finding out whether a port speaks TLS, in ms. */
const handshakeMs = 3_000;

/** Returns why the request to `url` failed with `error` after up to `timeoutMs`. `shown` is the address as the user wrote it. */
export async function whyUnreachable(
  url: URL,
  shown: string,
  error: unknown,
  timeoutMs: number,
  isChange = false,
): Promise<string> {
  const doubt = isChange
    ? '\nthe change may or may not have been made; before you repeat it, check: mortar journal'
    : '';
  if (error instanceof Error && ['AbortError', 'TimeoutError'].includes(error.name)) {
    return `no response from the coordinator at ${shown} within ${timeoutMs / 1000}s; see: systemctl status mortar-coordinator${doubt}`;
  }
  const code = systemCodeOf(error);
  if (code === 'EACCES') {
    return `permission denied for ${shown}: run this as root or as a member of the group mortar-coordinator, or set MORTAR_URL and MORTAR_TOKEN`;
  }
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN')
    return `cannot connect to the coordinator at ${shown}: the host name ${url.hostname} is unknown; check --url or MORTAR_URL`;
  if (url.protocol === 'https:' && /^(ERR_SSL_|EPROTO)/.test(code ?? ''))
    return `${shown} does not use TLS; write ${shown.replace(/^https/i, 'http')}`;
  // A TLS port closes a connection with plain HTTP without a word.
  if (url.protocol === 'http:' && code !== 'ECONNREFUSED' && (await usesTls(url)))
    return `${shown} uses TLS; write ${shown.replace(/^http/i, 'https')}`;
  if (isChange && code === 'ECONNRESET')
    return `the coordinator at ${shown} has closed the connection${doubt}`;
  const isLocal = isOnThisMachine(url);
  const elsewhere = isLocal
    ? '. To use a coordinator on another host, create a token there (mortar token create NAME), and run the printed export lines here'
    : '';
  const mayLackPort = code === 'ECONNREFUSED' && url.port === '' && url.pathname === '/';
  const port = mayLackPort
    ? `. Most coordinators use port 7480: ${isLocal ? 'http' : 'https'}://${url.hostname}:7480`
    : '';
  return `cannot connect to the coordinator at ${shown}; see: systemctl status mortar-coordinator${port}${elsewhere}`;
}

async function usesTls(url: URL): Promise<boolean> {
  const place = { host: hostFromUrl(url.hostname), port: Number(url.port || 80), fingerprint: '' };
  try {
    // During an update of the package, this file may be missing.
    const { connectSecurely } = await import('../../shared/runtime/connect-securely.ts');
    (await connectSecurely({ ...place, signal: AbortSignal.timeout(handshakeMs) })).destroy();
    return true;
  } catch (error) {
    // The certificate has a fingerprint, so it is another one.
    return error instanceof MortarError;
  }
}

/** Whether requests to `url` stay on this host. */
export function isOnThisMachine({ protocol, hostname }: URL): boolean {
  const host = hostFromUrl(hostname);
  return protocol === 'unix:' || host === 'localhost' || isLoopbackAddress(host);
}
