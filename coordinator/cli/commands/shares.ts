// `mortar shares [NAME]`: lists shares with their use, or shows one with the commands for its clients.
import type { Command } from 'commander';
import type { S3View } from '../../api/views/s3-view.ts';
import type { ShareView } from '../../api/views/share-view.ts';
import { showAllOrOne } from '../all-or-one.ts';
import { listCommand } from '../api-command.ts';
import { unbroken } from '../fold.ts';
import type { List } from '../list/list.ts';
import { printable } from '../table.ts';
import type { Terminal } from '../terminal.ts';
import { moment, size } from '../wording.ts';

export function addSharesCommand(program: Command, terminal: Terminal): void {
  addShareList(program, 'shares [share]', terminal);
}

/** Adds the command under the name in `usage` to `parent`. */
export function addShareList(parent: Command, usage: string, terminal: Terminal): void {
  const command = listCommand(parent, usage, 'List shares, or show how to mount one');
  showAllOrOne<ShareView, ShareView>(command, terminal, '/v1/shares', shareList, renderShare);
}

const shareList: List<ShareView> = {
  fields: [
    { title: 'SHARE', names: 'item', value: ({ name }) => name },
    { title: 'VOLUME', names: 'volume', value: ({ volume }) => volume },
    {
      title: 'USED',
      kind: 'bytes',
      value: ({ usedBytes }) => usedBytes,
      whole: ({ sizeBytes }) => sizeBytes,
    },
    { title: 'SIZE', kind: 'bytes', value: ({ sizeBytes }) => sizeBytes },
    { title: 'FULL', kind: 'time', canDrop: true, value: ({ fullAt }) => fullAt?.likely ?? null },
    { title: 'CLIENTS', canShrink: true, value: ({ allow }) => allow.join(', ') || 'none' },
    { title: 'STATE', words: ['pending', 'ready', 'failed'], value: ({ state }) => state },
    {
      ...{ title: 'MOUNT COMMAND', isText: true, isWide: true },
      value: ({ mounts }) => mounts[0]?.command ?? null,
    },
  ],
  sort: 'share',
  empty: 'No shares. To create one: mortar share create --help\n',
};

/** Returns a share in detail, with commands to copy. */
export function renderShare(share: ShareView): string {
  const {
    name,
    volume,
    sizeBytes,
    usedBytes,
    fullAt,
    allow,
    state,
    reason,
    mounts,
    glusterProblem,
    nfsProblem,
    s3,
  } = share;
  const head = [
    `${name}: ${size(sizeBytes)} on ${volume}, ${state}${reason === null ? '' : `: ${reason}`}`,
    `used: ${size(usedBytes)}${fullAt == null ? '' : `, full on ${moment(fullAt.likely)} at its present growth`}`,
    `clients: ${allow.join(', ') || `none; to allow one: mortar share allow ${name} ADDRESS`}`,
    ...(glusterProblem == null ? [] : [glusterProblem]),
    ...(nfsProblem == null ? [] : [`NFS does not work yet: ${nfsProblem}`]),
  ];
  const ways = mounts.map(
    ({ protocol, command, fstab }) =>
      `\nTo mount it with ${protocol}, as root on a client:\n  ${unbroken(command)}\nTo mount it at every boot, add to /etc/fstab:\n  ${unbroken(fstab)}\n`,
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
