// Checks the TLS files that GlusterFS uses on this server. It reads them only for new connections, so a volume with an expired
// certificate works until its clients connect again.
import { join } from 'node:path';
import { describeError, MortarError } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { Gluster, TlsProblem } from '../../../shared/model/report/gluster.ts';
import { isOptionOn, type Volume } from '../../../shared/model/volume/volume.ts';
import { isThere, readTextFile, readTextOrNull } from '../../../shared/runtime/files.ts';
import { createOneAtATime } from '../../../shared/runtime/one-at-a-time.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { judgeCertificate, type TlsFiles, unusable, type Verdict } from './judge-certificate.ts';

/** Enough for thousands of certificates, and for the library. */
const maxBytes = 8 * 1024 ** 2;
const limitMs = 5_000;
const keptMs = 10 * minuteMs;

export type TlsEdges = Pick<HostEdges, 'clock' | 'filesystem' | 'log' | 'runCommand' | 'storeDirectory'>;

/** A volume with TLS; without a name, the connections to glusterd. */
type Use = Pick<Volume, 'options'> & Partial<Pick<Volume, 'name'>>;

/** Returns a function that takes the result of each look, and sets `tlsProblems`. */
export function watchTls(edges: TlsEdges): (gluster: Gluster) => Promise<Gluster> {
  // Reads of hanging bricks can use up the limit of `HostEdges.oneAtATime`.
  const oneAtATime = createOneAtATime(edges.clock);
  let tlsProblems: TlsProblem[] = [];
  let checkedAt = 0;
  let build: { readonly version: string; readonly directory: string } | undefined;

  async function check({ version }: Gluster, uses: readonly Use[]): Promise<TlsProblem[]> {
    if (uses.length === 0) return [];
    if (build?.version !== version) build = { version, directory: await findDefaultDirectory(edges) };
    const { directory } = build;
    return oneAtATime.run('the TLS files', limitMs, () => findProblems(uses, directory, edges));
  }

  return async (gluster) => {
    try {
      tlsProblems = await check(gluster, await findUses(gluster, edges));
      checkedAt = edges.clock.elapsed();
    } catch (error) {
      // A slow disk or an unknown build of GlusterFS says nothing about the files, so the last result stays for a while.
      if (edges.clock.elapsed() - checkedAt > keptMs) tlsProblems = [];
      edges.log.warn({ error: describeError(error) }, 'the TLS files of GlusterFS cannot be checked');
    }
    return tlsProblems.length === 0 ? gluster : { ...gluster, tlsProblems };
  };
}

async function findUses({ volumes }: Gluster, { filesystem, storeDirectory }: TlsEdges): Promise<Use[]> {
  const encrypted = volumes.filter(
    (volume) => volume.status === 'started' && isOptionOn(volume, 'server.ssl', false),
  );
  return (await isThere(filesystem, join(storeDirectory, 'secure-access')))
    ? [...encrypted, { options: {} }]
    : encrypted;
}

async function findProblems(uses: readonly Use[], directory: string, edges: TlsEdges): Promise<TlsProblem[]> {
  const problems: TlsProblem[] = [];
  const byFiles = Map.groupBy(uses, (use) => JSON.stringify(pathsOf(use, directory)));
  for (const alike of byFiles.values()) {
    const paths = pathsOf(alike[0] as Use, directory);
    const verdict = await judgeFiles(paths, edges).catch((error) => unusable(describeError(error)));
    if (verdict === null) continue;
    const volumes = alike.flatMap(({ name }) => name ?? []);
    const isOfGlusterd = volumes.length < alike.length;
    problems.push({ ...verdict, sentence: verdict.sentence.slice(0, 1024), volumes, isOfGlusterd });
  }
  return problems;
}

function pathsOf({ options }: Use, directory: string): TlsFiles {
  return {
    certificate: options['ssl.own-cert'] ?? join(directory, 'glusterfs.pem'),
    key: options['ssl.private-key'] ?? join(directory, 'glusterfs.key'),
    authorities: options['ssl.ca-list'] ?? join(directory, 'glusterfs.ca'),
  };
}

async function judgeFiles(paths: TlsFiles, { filesystem, clock }: TlsEdges): Promise<Verdict | null> {
  const texts = { certificate: '', key: '', authorities: '' };
  for (const part of ['certificate', 'key', 'authorities'] as const) {
    const text = await readTextOrNull(filesystem, paths[part], maxBytes);
    if (text === null) return unusable(`${paths[part]} is missing`);
    texts[part] = text;
  }
  return judgeCertificate(paths, texts, clock.now());
}

/** It is compiled into a library, and no command prints it: /usr/lib/ssl on Debian 12, /etc/ssl on Debian 13. */
async function findDefaultDirectory({ runCommand, filesystem }: TlsEdges): Promise<string> {
  const { stdout } = await runCommand({
    file: '/usr/sbin/glusterfs',
    args: ['--print-xlatordir'],
    timeoutMs: limitMs,
    maxOutputBytes: 4096,
  });
  const library = join(stdout.trim(), '../rpc-transport/socket.so');
  const text = await readTextFile(filesystem, library, { maxBytes });
  const directory = /\0(\/[\w./-]+)\/glusterfs\.pem\0/.exec(text)?.[1];
  if (directory === undefined)
    throw new MortarError('bad-output', `${library} does not name their directory`);
  return directory;
}
