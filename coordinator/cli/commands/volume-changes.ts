// The commands that plan a change of a volume. Without --dry-run, the plan is created and waits for approval. They exit with 2 if the
// change is not possible now.
import { Option } from 'commander';
import { MortarError } from '../../../shared/lib/errors.ts';
import { placeIn } from '../../../shared/model/plan/typed-choices.ts';
import type { ReplicaTarget } from '../../../shared/model/report/replication.ts';
import { throttles } from '../../../shared/model/volume/throttles.ts';
import { type MortarCommand, oneOf } from '../mortar-command.ts';
import { planCommand, showPreview } from './preview.ts';

interface Options {
  readonly onto?: string;
  readonly subvolume?: string;
  readonly moveBusy?: true;
  readonly layoutOnly?: true;
  readonly throttle?: (typeof throttles)[number];
  readonly from?: string;
}

export function addVolumeChangeCommands(program: MortarCommand): void {
  planCommand(program, 'grow <volume>', 'Plan the expansion of a volume').action(
    (volume: string, _, command: MortarCommand) => showPreview(command, plansPath(volume), { goal: 'grow' }),
  );

  planCommand(program, 'replace-brick <volume> <brick>', 'Plan the replacement of a brick')
    .option('--onto <server[:slot]>', 'Place for the new brick (default: the best slot)')
    .action(async (volume: string, brick: string, options: Options, command: MortarCommand) => {
      const onto = options.onto === undefined ? undefined : placeIn(options.onto);
      await showPreview(command, plansPath(volume), { goal: 'replace-brick', brick: brickIn(brick), onto });
    });

  planCommand(program, 'shrink <volume>', 'Plan the removal of a subvolume from a volume')
    .option('--subvolume <number>', 'Number of the subvolume (default: the emptiest)')
    .option('--move-busy', 'Also move files that are being written, at their risk')
    .action(async (volume: string, options: Options, command: MortarCommand) => {
      const subvolume = options.subvolume === undefined ? undefined : indexIn(options.subvolume);
      await showPreview(command, plansPath(volume), {
        goal: 'shrink',
        subvolume,
        moveBusy: options.moveBusy,
      });
    });

  const speed = new Option('--throttle <speed>', 'Speed (default: longWork.throttle of the policy)');
  planCommand(program, 'rebalance <volume>', 'Plan a rebalance of files between subvolumes')
    .option('--layout-only', 'Fix the layout for new files without moving any')
    .addOption(oneOf(speed, throttles).conflicts('layoutOnly'))
    .action((volume: string, { layoutOnly, throttle }: Options, command: MortarCommand) =>
      showPreview(command, plansPath(volume), { goal: 'rebalance', layoutOnly, throttle }),
    );

  const summary = 'Plan the replication of a volume to another cluster';
  planCommand(program, 'geo-replicate <volume> <target>', summary)
    .option('--from <server>', 'Server that can log in to the other cluster')
    .action(async (volume: string, target: string, { from }: Options, command: MortarCommand) =>
      showPreview(command, plansPath(volume), {
        goal: 'geo-replicate',
        target: await targetIn(target),
        from,
      }),
    );
}

export function plansPath(volume: string): `/v1/volumes/${string}/plans` {
  return `/v1/volumes/${encodeURIComponent(volume)}/plans`;
}

/** Splits at the first ":/", so an IPv6 address keeps its colons. Gluster shows hosts as they were entered. */
function brickIn(text: string): { host: string; path: string } {
  const [, host, path] = /^(.+?):(\/.+)$/.exec(text) ?? [];
  if (host !== undefined && path !== undefined) return { host: host.toLowerCase(), path };
  throw new MortarError('bad-input', `invalid brick "${text}": expected HOST:/PATH; see 'mortar bricks'`);
}

/** The command counts subvolumes from 1, the API from 0. */
function indexIn(text: string): number {
  if (/^[1-9][0-9]{0,5}$/.test(text)) return Number(text) - 1;
  throw new MortarError(
    'bad-input',
    `invalid subvolume "${text}": expected its number; see 'mortar volume show VOLUME'`,
  );
}

async function targetIn(text: string): Promise<ReplicaTarget> {
  // Loads the schemas, which most commands do not need.
  const { parseTarget } = await import('../../../shared/model/report/replication.ts');
  const target = parseTarget(text);
  if (target !== null) return target;
  throw new MortarError(
    'bad-input',
    `invalid target "${text}": expected USER@HOST::VOLUME, for example root@backup1::films`,
  );
}
