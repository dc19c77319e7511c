// The oracle, PURE: compares Mortar's view of a cluster with those of Gluster and a client at the same time.
import type { ListedFinding } from '../../../../shared/model/findings/finding.ts';
import type { ClientSight } from './client.ts';
import { type Cluster, namesOf } from './cluster-model.ts';

/** A volume as shown by `gluster volume info` or by Mortar, with bricks in Gluster's order as HOST:PATH. */
export interface KnownVolume {
  readonly name: string;
  readonly bricks: readonly string[];
}

export interface MortarVolume extends KnownVolume {
  /** The space that clients can use; null if Mortar does not know it. */
  readonly space: { readonly sizeBytes: number; readonly freeBytes: number } | null;
  /** The free bytes of its subvolumes together, without regard to a quota; null if one of them is unknown. */
  readonly bricksFreeBytes: number | null;
}

export interface Views {
  /** Only its damage, its quotas and the spelling of its servers are used; the rest may have changed. */
  readonly cluster: Cluster;
  readonly gluster: readonly KnownVolume[];
  readonly clients: readonly ClientSight[];
  readonly mortar: readonly MortarVolume[];
  readonly findings: readonly ListedFinding[];
}

const tolerance = 0.01;

/** Findings that advise against the structure of a volume. They may occur at any time and do not explain errors. */
const advice: readonly string[] = [
  ...['two-copies', 'copies-together', 'brick-on-root', 'versions-differ'],
  // It explains missing files, but no other errors.
  'files-hidden',
  // It explains a smaller space in df.
  'df-too-small',
];

/** Returns one sentence per difference; empty if Mortar is right. */
export function compareViews(views: Views): string[] {
  return [
    ...compareVolumes(views),
    ...compareSpace(views),
    ...compareErrors(views),
    ...findFalseAlarms(views),
  ];
}

function compareVolumes({ gluster, mortar }: Views): string[] {
  // Host names are case-insensitive, and Mortar writes them in lower case.
  const lines = (volumes: readonly KnownVolume[]) =>
    volumes.map(({ name, bricks }) => `${name}: ${bricks.map(withSmallHost).join(' ')}`).sort();
  const [real, told] = [lines(gluster), lines(mortar)];
  return [
    ...real.filter((line) => !told.includes(line)).map((line) => `Mortar does not have the volume ${line}`),
    ...told.filter((line) => !real.includes(line)).map((line) => `Gluster does not have the volume ${line}`),
  ];
}

function compareSpace({ cluster, clients, mortar, findings }: Views): string[] {
  return clients.flatMap((client) => {
    const known = mortar.find(({ name }) => name === client.volume);
    if (client.errors.length > 0 || known === undefined) return [];
    if (known.space === null) return [`Mortar does not know the space of ${client.volume}, and df does`];
    const { sizeBytes, freeBytes } = known.space;
    const isExplained = findings.some(
      (finding) => finding.code === 'df-too-small' && speaksOf(finding, [known.name]),
    );
    if (isExplained && client.sizeBytes < sizeBytes) return [];
    const isNear = (one: number, other: number) => Math.abs(one - other) <= tolerance * client.sizeBytes;
    // With a quota on the root, df shows what is left of the quota, even if the disks have less.
    const hasQuota = cluster.volumes.some(
      ({ name, quotaDirectory }) => name === known.name && quotaDirectory === '/',
    );
    const writableBytes = hasQuota
      ? Math.min(client.freeBytes, known.bricksFreeBytes ?? freeBytes)
      : client.freeBytes;
    return isNear(sizeBytes, client.sizeBytes) && isNear(freeBytes, writableBytes)
      ? []
      : [
          `df of ${client.volume} says ${inMebibytes(client.freeBytes)} of ${inMebibytes(client.sizeBytes)} free, and Mortar ${inMebibytes(freeBytes)} of ${inMebibytes(sizeBytes)}`,
        ];
  });
}

/**
 * Each client error needs a finding about the volume, one of its bricks or one of their servers. Damage of the cluster needs a finding too.
 */
function compareErrors({ cluster, gluster, clients, findings }: Views): string[] {
  const told = findings.filter(({ severity, code }) => severity !== 'info' && !advice.includes(code));
  const isTold = (words: readonly string[]) => told.some((finding) => speaksOf(finding, words));
  const unexplained = clients.flatMap(({ volume, errors }) => {
    const bricks = gluster.find(({ name }) => name === volume)?.bricks ?? [];
    const hosts = bricks.map((brick) => brick.slice(0, brick.indexOf(':/')));
    const areFilesMissing = errors.every((error) => /No such file|cannot be read$/.test(error));
    const areHidden = findings.some(({ code, subject }) => code === 'files-hidden' && subject === volume);
    return errors.length === 0 || (areFilesMissing && areHidden) || isTold([volume, ...hosts])
      ? []
      : [
          `a client of ${volume} gets errors, and Mortar has no finding about it: ${errors.slice(0, 3).join('; ')}`,
        ];
  });
  const { wound } = cluster;
  if (wound === null || isTold(namesOf(cluster, wound.server))) return unexplained;
  const what =
    wound.disk === null ? 'was installed again' : `has a new, empty disk at /bricks/b${wound.disk}`;
  return [...unexplained, `gluster${wound.server} ${what}, and Mortar has no finding about it`];
}

/** While no client has errors, the only critical findings allowed are those caused by the damage. */
function findFalseAlarms({ cluster, clients, findings }: Views): string[] {
  if (clients.some(({ errors }) => errors.length > 0)) return [];
  const known = cluster.wound === null ? [] : namesOf(cluster, cluster.wound.server);
  return findings
    .filter((finding) => finding.severity === 'critical' && !speaksOf(finding, known))
    .map(({ code, subject, sentence }) => `all is well, and Mortar has ${code} ${subject}: ${sentence}`);
}

function speaksOf({ subject, sentence }: ListedFinding, words: readonly string[]): boolean {
  // A colon ends a word, except in an IPv6 address.
  const said = `${subject} ${sentence}`.toLowerCase().match(/[\da-f:]+::[\da-f]+|[^\s,:;/()"]+/g);
  return words.some((word) => said?.includes(word.toLowerCase()));
}

function withSmallHost(brick: string): string {
  const colon = brick.indexOf(':/');
  return `${brick.slice(0, colon).toLowerCase()}${brick.slice(colon)}`;
}

function inMebibytes(bytes: number): string {
  return `${Math.round(bytes / 1024 ** 2)} MiB`;
}
