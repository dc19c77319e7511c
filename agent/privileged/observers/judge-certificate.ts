// Judges the TLS files of GlusterFS, PURE. A server is also a client of its own bricks, so its authorities must trust its certificate.
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { isDueForRenewal } from '../../../shared/lib/due-for-renewal.ts';
import { keepLast } from '../../../shared/lib/memoize.ts';
import { atTime, dayMs } from '../../../shared/lib/time.ts';
import type { TlsProblem } from '../../../shared/model/report/gluster.ts';

/** The files must be renewed by hand, often on every client. */
const noticeMs = 30 * dayMs;
/** Authorities that sign each other form a circle. */
const longestChain = 6;
/** serverAuth and clientAuth. */
const purposes = ['1.3.6.1.5.5.7.3.1', '1.3.6.1.5.5.7.3.2'];

/** Their paths, or their texts. */
export interface TlsFiles {
  readonly certificate: string;
  readonly key: string;
  readonly authorities: string;
}

export type Verdict = Pick<TlsProblem, 'isUsable' | 'sentence'>;

/** What is wrong at `now` (ms since 1970) with the files at `paths`; null if nothing. */
export function judgeCertificate(paths: TlsFiles, texts: TlsFiles, now: number): Verdict | null {
  const [own, ...intermediates] = certificatesIn(texts.certificate);
  if (own === undefined) return unusable(`${paths.certificate} contains no certificate in PEM format`);
  if (!isKeyOf(own, texts.key))
    return unusable(`${paths.key} is not the unencrypted key of ${paths.certificate}`);
  if (purposes.some((purpose) => own.keyUsage?.includes(purpose) === false))
    return unusable(`${paths.certificate} needs the extended key usages serverAuth and clientAuth`);
  const trusted = authoritiesIn(texts.authorities);
  if (trusted.length === 0) return unusable(`${paths.authorities} is empty or damaged`);
  const chain = bestChain(own, { intermediates, trusted, now });
  if (chain === undefined)
    return unusable(`${paths.authorities} lacks the authority of ${paths.certificate}`);
  const verdicts = chain.flatMap((each) => {
    const name =
      each === own
        ? paths.certificate
        : `the authority "${each.subject.replaceAll('\n', ', ')}" of ${paths.certificate}`;
    return judgeTimes(name, each, now) ?? [];
  });
  const invalid = verdicts.find(({ isUsable }) => !isUsable);
  if (invalid !== undefined) return invalid;
  if (chain.length === 1 && isShadowed(own, trusted, now))
    return unusable(
      `${paths.authorities} has another certificate of the same name that hides ${paths.certificate}`,
    );
  return verdicts[0] ?? null;
}

/** OpenSSL compares a self-signed certificate only with the first valid one of its name, unless their key IDs differ. */
function isShadowed(own: X509Certificate, trusted: readonly X509Certificate[], now: number): boolean {
  const first = trusted.find(
    (each) => (isSignedBy(own, each) || own.checkIssued(each)) && endOf([each], now) > now,
  );
  return first?.raw.equals(own.raw) === false;
}

export function unusable(sentence: string): Verdict {
  return { isUsable: false, sentence };
}

function judgeTimes(name: string, certificate: X509Certificate, now: number): Verdict | null {
  const { from, until } = validityOf(certificate);
  if (now < from) return unusable(`${name} is not valid before ${atTime(from)}`);
  if (now >= until) return unusable(`${name} expired at ${atTime(until)}`);
  return isDueForRenewal({ from, until }, now, noticeMs)
    ? { isUsable: true, sentence: `${name} expires at ${atTime(until)}` }
    : null;
}

interface Trust {
  readonly intermediates: readonly X509Certificate[];
  readonly trusted: readonly X509Certificate[];
  readonly now: number;
}

/** The certificates from `first` to a trusted root; undefined if there is none. Old authorities often stay listed, so it prefers the chain that lasts longest. */
function bestChain(
  first: X509Certificate,
  trust: Trust,
  below: readonly X509Certificate[] = [],
): X509Certificate[] | undefined {
  const { intermediates, trusted, now } = trust;
  const chain = [...below, first];
  if (isSignedBy(first, first)) return trusted.some(({ raw }) => raw.equals(first.raw)) ? chain : undefined;
  if (chain.length === longestChain) return undefined;
  return [...trusted, ...intermediates]
    .filter((issuer) => !chain.includes(issuer) && isSignedBy(first, issuer))
    .map((issuer) => bestChain(issuer, trust, chain))
    .filter((found) => found !== undefined)
    .sort((a, b) => endOf(b, now) - endOf(a, now))[0];
}

/** When the first of them expires; 0 if one is not valid yet. */
function endOf(certificates: readonly X509Certificate[], now: number): number {
  return Math.min(...certificates.map(validityOf).map(({ from, until }) => (now < from ? 0 : until)));
}

function isSignedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return (
    (certificate.issuer === issuer.subject || certificate.checkIssued(issuer)) &&
    certificate.verify(issuer.publicKey)
  );
}

function validityOf({ validFromDate, validToDate }: X509Certificate): { from: number; until: number } {
  return { from: validFromDate.getTime(), until: validToDate.getTime() };
}

function isKeyOf(certificate: X509Certificate, key: string): boolean {
  try {
    return certificate.checkPrivateKey(createPrivateKey(key));
  } catch {
    return false;
  }
}

/** Empty if one of them is damaged, because OpenSSL then refuses the whole file. */
function certificatesIn(text: string): X509Certificate[] {
  const blocks =
    text.match(/^\uFEFF?-----BEGIN [A-Z\d ]*CERTIFICATE-----[^-]*(-----END [A-Z\d ]+-----)?/gm) ?? [];
  try {
    return blocks.map((block) => new X509Certificate(block));
  } catch {
    return [];
  }
}

/** The list can have a certificate of each client. */
const authoritiesIn = keepLast(certificatesIn);
