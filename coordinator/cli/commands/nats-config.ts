// `mortar nats-config`: prints the configuration that makes a cluster of nats-servers the bus.
import { unbroken } from '../fold.ts';
import type { MortarCommand } from '../mortar-command.ts';

export function addNatsConfigCommand(program: MortarCommand): void {
  program
    .apiCommand('nats-config', 'Print the configuration for an existing NATS cluster')
    .apiAction(async (run) => {
      run.show(await run.client.get('/v1/nats-config'), ({ text }) =>
        // A line break in a comment would make it invalid.
        unbroken(text),
      );
    });
}
