// `mortar shares [NAME]`: lists shares with their use, or shows one with the commands for its clients.
import { atTime } from '../../../shared/lib/time.ts';
import type { S3View } from '../../api/views/s3-view.ts';
import type { ShareView } from '../../api/views/share-view.ts';
import { labelOf } from '../../columns/field.ts';
import { shareFields } from '../../columns/shares.ts';
import { size } from '../../columns/wording.ts';
import { unbroken } from '../fold.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { renderClientSetup } from '../render-client-setup.ts';
import { printable } from '../table.ts';

export function addShareList(parent: MortarCommand, usage = 'shares [share]'): void {
  parent
    .listCommand(usage, 'List shares, or show how to mount one')
    .watchAction(async (run, name: string | undefined) => {
      if (name === undefined) return await run.showAll('/v1/shares', shareList);
      run.show(await run.client.get(sharePath(name)), renderShare);
    });
}

export function sharePath(name: string): `/v1/shares/${string}` {
  return `/v1/shares/${encodeURIComponent(name)}`;
}

const shareList: List<ShareView> = {
  fields: shareFields,
  sort: 'share',
  empty: 'No shares. To create one: mortar share create --help\n',
};

/** Returns a share in detail, with commands to copy. */
export function renderShare(share: ShareView, _width?: number | null, isWide?: boolean): string {
  const {
    name,
    volume,
    sizeBytes,
    usedBytes,
    fullAt,
    allow,
    standing,
    mounts,
    glusterProblem,
    nfsProblem,
    s3,
  } = share;
  const head = [
    `${name}: ${size(sizeBytes)} on ${volume}, ${labelOf(standing)}${standing.reason === null ? '' : `: ${standing.reason}`}`,
    `used: ${size(usedBytes)}${fullAt == null ? '' : `, full on ${atTime(fullAt.likely)} at its present growth`}`,
    `clients: ${allow.join(', ') || `none; to allow one: mortar share allow ${name} ADDRESS`}`,
    ...(share.owner == null ? [] : [`owner at its creation: ${share.owner}`]),
    ...(share.nfsRoot == null ? [] : [share.nfsRoot]),
    ...(share.volumeAccess === null
      ? []
      : [`other access: ${share.volumeAccess.sentence}, with the files of all its shares`]),
    ...(glusterProblem == null ? [] : [glusterProblem]),
    ...(nfsProblem == null ? [] : [`NFS does not work yet: ${nfsProblem}`]),
  ];
  const ways = mounts.map(
    ({ protocol, command, fstab }) =>
      `\n${protocol === 'glusterfs' ? renderClientSetup(share.hostsLines, isWide) : ''}To mount it with ${protocol}, as root on a client:\n  ${unbroken(command)}\nTo mount it at every boot, add to /etc/fstab:\n  ${unbroken(fstab)}\n`,
  );
  return `${head.map(printable).join('\n')}\n${ways.join('')}${s3 === null ? '' : renderObjects(name, s3)}`;
}

function renderObjects(share: string, { endpoint, problem, keys }: S3View): string {
  const names = keys.map((key) => key.name).join(', ') || 'none';
  const lines = [
    ...(endpoint === null ? [] : [`S3 and Swift: ${endpoint}`]),
    ...(problem === null ? [] : [`S3 and Swift do not work yet: ${problem}`]),
    `keys: ${names}; to create one: mortar share key create ${share}`,
    'Objects are not visible as files, and files are not visible as objects. Both count towards the size.',
  ];
  return `\n${lines.map(printable).join('\n')}\n`;
}
