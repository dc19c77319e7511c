// What `mortar init` and `mortar server install` do: go through the hosts in turn, then show the cluster and the next steps.
import { hostname } from 'node:os';
import { counted } from '../../../shared/lib/counted.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { hostInUrl } from '../../../shared/lib/ip-address.ts';
import { version } from '../../../shared/lib/version.ts';
import type { ServerView } from '../../api/views/server-view.ts';
import { type CoordinatorConfig, readCoordinatorConfig } from '../../config.ts';
import { type Client, createClient } from '../client.ts';
import { readStatus, renderStatus } from '../commands/status.ts';
import { fold, unbroken } from '../fold.ts';
import { lookAtUnit, tellSystemd } from '../own-unit.ts';
import { printable } from '../table.ts';
import type { Terminal } from '../terminal.ts';
import { awaitFirstLooks } from './await-first-looks.ts';
import { destinationOf, outdatedHosts, peersWithoutAgent, withoutJoined } from './choose-hosts.ts';
import { installAgent } from './install-agent.ts';
import { renderNextSteps } from './next-steps.ts';
import { describeOffer, offerPackages } from './offer-packages.ts';
import { packPackages } from './pack-packages.ts';

export interface InstallOptions {
  readonly packages?: string;
  readonly user?: string;
  readonly print?: true;
}

const ownName = hostname().toLowerCase();

export async function setUpThisHost(terminal: Terminal, options: InstallOptions): Promise<void> {
  const { client, config } = await openOwnCoordinator();
  await tellSystemd(['enable', '--now']);
  terminal.write('The coordinator is running.\n');
  if (await installInTurn(terminal, client, [ownName], options)) await showCluster(terminal, client);
  terminal.write(fold(describePage(config.http), terminal.width));
}

export async function setUpHosts(
  terminal: Terminal,
  named: string[],
  options: InstallOptions,
): Promise<void> {
  // A typing error shows before the first host is changed.
  for (const host of named.length > 0 ? named : ['HOST']) destinationOf(host, options.user);
  const { client, config } = await openOwnCoordinator();
  // Without a coordinator, no host is changed.
  const servers = await readServers(client);
  const found = [...outdatedHosts(servers, version, ownName), ...peersWithoutAgent(servers)];
  const hosts = [...new Set(named.length > 0 ? named : found)];
  if (hosts.length === 0) terminal.write(`All known hosts have mortar-agent ${version}.\n`);
  else if (options.print) {
    const archive = await offerPackages(client, config.group.name ?? ownName, options.packages);
    return terminal.write(await describeOffer(client, archive, hosts, withoutJoined(hosts, servers).length));
  }
  if (await installInTurn(terminal, client, hosts, options)) await showCluster(terminal, client);
}

async function openOwnCoordinator(): Promise<{ client: Client; config: CoordinatorConfig }> {
  if ((await lookAtUnit()) === null)
    throw new MortarError(
      'not-found',
      'this host has no coordinator; run this where mortar-coordinator is installed',
    );
  const config = await readCoordinatorConfig('/etc/mortar/coordinator.toml');
  return { client: createClient(`unix:${config.http.socket}`), config };
}

/** Returns false if all hosts have failed. */
async function installInTurn(
  terminal: Terminal,
  client: Client,
  hosts: readonly string[],
  { packages, user }: InstallOptions,
): Promise<boolean> {
  let packed: Promise<Buffer> | undefined;
  const failed: string[] = [];
  for (const host of hosts) {
    const say = (text: string): string => `${printable(host)}: ${printable(text)}\n`;
    try {
      const done = await installAgent(client, host === ownName ? null : destinationOf(host, user), () => {
        terminal.write(say(`installing mortar-agent ${version}`));
        packed ??= packPackages(version, packages);
        return packed;
      });
      terminal.write(say(done));
    } catch (error) {
      if (!(error instanceof MortarError)) throw error;
      for (const line of error.message.split('\n')) terminal.complain(`mortar: ${say(line)}`);
      failed.push(host);
    }
  }
  if (failed.length === 0) return true;
  terminal.exitWith(1);
  const count = `${failed.length} of ${counted(hosts.length, 'host')}`;
  terminal.complain(`mortar: ${count} failed: ${printable(failed.join(', '))}. You can repeat the command\n`);
  return failed.length < hosts.length;
}

/** A client has nothing that its summary lacks, and there may be a thousand. */
async function readServers(client: Client) {
  const servers = [];
  for (const each of await client.list('/v1/servers'))
    servers.push(each.role === 'server' ? await client.get(`/v1/servers/${each.name}`) : each);
  return servers;
}

async function showCluster(terminal: Terminal, client: Client): Promise<void> {
  await awaitFirstLooks(client);
  const status = await readStatus(client);
  const steps = renderNextSteps({
    servers: (await readServers(client)).filter((each): each is ServerView => each.role === 'server'),
    disks: await client.list('/v1/disks'),
    findings: status.health.findings,
    hasTarget: (await client.get('/v1/notifications')).items.length > 0,
  });
  terminal.write(fold(`\n${renderStatus(status, terminal)}${steps}`, terminal.width));
}

function describePage({ host, port, tls }: CoordinatorConfig['http']): string {
  const isLocal = /^(127\.|::1$|localhost$)/.test(host);
  const place = `${['0.0.0.0', '::'].includes(host) ? ownName : hostInUrl(host)}:${port}`;
  const tunnel = `To reach it from your computer:\n  ${unbroken(`ssh -L ${port}:${place} ${ownName}`)}\n`;
  return `
The dashboard is at ${isLocal && tls === undefined ? 'http' : 'https'}://${place}
${isLocal ? tunnel : ''}To sign in, create a token here, and paste the value of MORTAR_TOKEN:
  mortar token create NAME --role admin
`;
}
