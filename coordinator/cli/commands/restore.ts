// `mortar restore`: replaces the state on this host with a backup, or with the state of a stopped coordinator. It works on files, because
// the coordinator here is stopped before and started afterwards.
import { networkInterfaces } from 'node:os';
import { resolve } from 'node:path';
import { counted } from '../../../shared/lib/counted.ts';
import { normalizeAddress } from '../../../shared/lib/ip-address.ts';
import { isWithinNetwork, networkAround, parseNetwork } from '../../../shared/lib/ip-network.ts';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import type { Restored } from '../../store/restore-backup.ts';
import { jsonOption, type MortarCommand } from '../mortar-command.ts';
import { lookAtUnit, tellSystemd } from '../own-unit.ts';

const ownDirectory = '/var/lib/mortar-coordinator';
const unseenGroup =
  'No group of coordinators answered on the hosts that the backup names. If standbys were added on other hosts since, stop them before you thaw.';

export function addRestoreCommand(program: MortarCommand): void {
  const { terminal } = program;
  program
    .command('restore <file>')
    .description('Restore a backup or a state directory on this host')
    .option('--state-directory <path>', 'Value of state_directory in coordinator.toml', ownDirectory)
    .option('--alone', 'End the group of coordinators of this host or backup')
    .addOption(jsonOption())
    .action(async (file: string, options: { stateDirectory: string; alone?: boolean; json?: boolean }) => {
      // Imported here because no other command needs a database.
      const { restoreBackup } = await import('../../store/restore-backup.ts');
      const directory = resolve(options.stateDirectory);
      const endsGroup = options.alone === true;
      if (!endsGroup) {
        const { refuseBesideGroup, refuseGroupMember } = await import(
          '../../standby/members/running-group.ts'
        );
        refuseGroupMember(directory);
        await refuseBesideGroup(resolve(file));
      }
      const unit = directory === ownDirectory ? await lookAtUnit() : null;
      if (unit === 'running') await tellSystemd(['stop']);
      let restored: Restored;
      try {
        restored = restoreBackup(resolve(file), directory, Date.now(), { endsGroup });
      } catch (error) {
        if (unit === 'running') await tellSystemd(['start']);
        throw error;
      }
      // Enable it too, because an earlier move to another host may have disabled it.
      if (unit !== null) await tellSystemd(['enable', '--now']);
      if (options.json === true) return terminal.write(`${JSON.stringify(restored, null, 2)}\n`);
      terminal.write(`${describe(restored, unit !== null, endsGroup).join('\n')}\n`);
    });
}

function describe(restored: Restored, isRunning: boolean, endsGroup: boolean): string[] {
  const { openPlans, policies, revokedTokens, unconfirmed, isFrozen, replaced, address } = restored;
  const start = isRunning ? [] : ['systemctl start mortar-coordinator'];
  const look = isFrozen ? ['check mortar plans and mortar policy', 'then mortar thaw'] : [];
  const confirm = unconfirmed.length > 0 ? ['mortar server confirm'] : [];
  const next = [...start, ...confirm, ...look].join('; ');
  return [
    `Restored ${counted(openPlans, 'open plan')} and the policies of ${counted(policies, 'volume')}.`,
    ...(revokedTokens === 0
      ? []
      : [
          `Revoked ${counted(revokedTokens, 'API token')} of the backup. To create new ones: mortar token create`,
        ]),
    ...(unconfirmed.length === 0
      ? []
      : [
          `Unconfirmed: ${counted(unconfirmed.length, 'server')}. They stay out, because some may have been forgotten since the backup.`,
        ]),
    ...(isFrozen && unconfirmed.length === 0
      ? ['If a server was forgotten since the backup, check that mortar servers does not list it.']
      : []),
    ...(replaced === null ? [] : [`The previous state is kept in ${replaced}`]),
    ...adviseAddress(address),
    ...(isFrozen && !endsGroup ? [unseenGroup] : []),
    ...(isFrozen ? [`The cluster is frozen. Next: ${next}`] : next === '' ? [] : [`Next: ${next}`]),
  ];
}

/** Returns advice if this host lacks the address at which servers look for the coordinator. */
function adviseAddress(address: string | null): string[] {
  if (address === null || normalizeAddress(address) === null) return [];
  const places = Object.entries(networkInterfaces()).flatMap(([device, all = []]) =>
    all.map((each) => ({ ...each, device })),
  );
  if (places.some((place) => place.address === address)) return [];
  const wanted = parseNetwork(address);
  const near = places.find(({ cidr }) => {
    const [own = '', length = ''] = cidr?.split('/') ?? [];
    const network = parseNetwork(own);
    return (
      wanted !== null && network !== null && isWithinNetwork(wanted, networkAround(network, Number(length)))
    );
  });
  const length = near?.cidr?.split('/')[1] ?? (address.includes(':') ? '128' : '32');
  return [
    `Servers look for the coordinator at ${address}, but this host does not have that address. To add it:`,
    `  ip address add ${address}/${length} dev ${shellWord(near?.device ?? 'DEVICE')}`,
  ];
}
