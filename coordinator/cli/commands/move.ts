// `mortar move ADDRESS`: the first step of moving the coordinator to another host. The second is `mortar restore` on that host.
import { MortarError } from '../../../shared/lib/errors.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { lookAtUnit, tellSystemd } from '../own-unit.ts';

interface Moved {
  address: string;
  isHere: boolean;
  untold: string[];
}

export function addMoveCommand(program: MortarCommand): void {
  program
    .apiCommand('move <address>', 'Point servers to a new coordinator and stop this one')
    .option('--force', 'Stop it even if some servers do not know the address')
    .apiAction(async (run, address: string, { force }: { force?: true }) => {
      const moved = await run.client.send('POST', '/v1/move', { address });
      if (moved.isHere) {
        run.show(moved, renderStay);
        // The exit code stops scripts: their next steps, such as copying the state, require a stopped coordinator.
        return run.terminal.exitWith(2);
      }
      if (moved.untold.length > 0 && force !== true) {
        const names = moved.untold.join(', ');
        throw new MortarError(
          'conflict',
          `these servers do not know the new address, because they are offline, or have a different address under nats.servers in agent.toml: ${names}. Correct that and repeat this, or add --force and join them again afterwards. To keep the coordinator here, run this command with its current address`,
        );
      }
      if ((await lookAtUnit()) === 'running') await tellSystemd(['disable', '--now']);
      run.show(moved, () =>
        [
          'The coordinator is stopped here. Copy /var/lib/mortar-coordinator to the new host, and run there:',
          '  mortar coordinator restore mortar-coordinator\n',
        ].join('\n'),
      );
    });
}

function renderStay({ address, untold }: Moved): string {
  const later =
    untold.length === 0 ? '' : ` These servers learn the address when they are online: ${untold.join(', ')}.`;
  return [
    `The coordinator stays at ${address} and keeps running.${later}`,
    'To use this address on another host, first run here: systemctl disable --now mortar-coordinator\n',
  ].join('\n');
}
