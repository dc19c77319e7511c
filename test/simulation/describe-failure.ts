// Formats a failed run for developers: the violated law, the world, the last events, and the command to repeat it.
import type { Run } from './simulation.ts';

export function describeFailure({ seed, focus, scenario, failure, simulatedMs }: Run): string {
  if (failure === null) return `seed ${seed} keeps all laws`;
  const { law, name, sentence, happening, lines } = failure;
  const servers = scenario.servers.map(({ name: server, zone }) =>
    zone === null ? server : `${server} in ${zone}`,
  );
  const volumes = scenario.volumes.map(
    ({ name: volume, kind, members, bricks, policy }) =>
      `${volume} (${kind} of ${members}, ${bricks.length} bricks, ${policy.mode})`,
  );
  return [
    `seed ${seed} breaks law ${law}: ${name}`,
    `  ${sentence}`,
    `  event ${happening}, ${(simulatedMs / 1000).toFixed(3)} s after the start`,
    `  servers: ${servers.join(', ')}; Gluster ${scenario.glusterVersion}`,
    `  volumes: ${volumes.join(', ')}`,
    `  troubles: ${scenario.faults.join(', ') || 'none'}`,
    `  the last ${lines.length} events:`,
    ...lines.map((line) => `    ${line}`),
    `  to see all of it: npm run simulate -- --seed ${seed} --trace${focus === undefined ? '' : ` --focus ${focus}`}`,
  ].join('\n');
}
