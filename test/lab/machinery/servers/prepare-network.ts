// Writes the files that give a server the addresses and names of its lab's layout.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  addressIn,
  addressOptions,
  type Network,
  nameIn,
  networksOf,
  withPrefix,
} from '../host/addresses.ts';
import { type LabRecord, oneTo, serverName } from '../host/lab-record.ts';

/** The interface of each network inside a server, and the variable in /etc/lab-address with its address. */
export const interfaces: Record<Network, { device: string; variable: string }> = {
  main: { device: 'host0', variable: 'ADDRESS' },
  storage: { device: 'san0', variable: 'STORAGE_ADDRESS' },
};

export function prepareNetwork(record: LabRecord, index: number, etc: string): void {
  const addresses = networksOf(record.layout).map(
    (network) => `${interfaces[network].variable}=${withPrefix(addressIn(network, record, index))}\n`,
  );
  writeFileSync(join(etc, 'lab-address'), addresses.join(''));
  writeFileSync(
    join(etc, 'hosts'),
    `127.0.0.1\tlocalhost\n::1\tlocalhost\n${hostLines(record, index).join('')}`,
  );
  const dropIns = join(etc, 'systemd/system/lab-network.service.d');
  mkdirSync(dropIns, { recursive: true });
  writeFileSync(join(dropIns, 'layout.conf'), networkDropIn(record));
  if (record.layout.family === 'ipv6') enableIpv6(record.image, etc);
}

function hostLines(record: LabRecord, index: number): string[] {
  if (record.layout.hosts === 'addresses') return [`127.0.1.1\t${serverName(index)}\n`];
  return networksOf(record.layout).flatMap((network) =>
    oneTo(record.servers).map(
      (server) => `${addressIn(network, record, server)}\t${nameIn(network, server)}\n`,
    ),
  );
}

function networkDropIn({ layout }: LabRecord): string {
  const commands = networksOf(layout).flatMap((network) => {
    const { device, variable } = interfaces[network];
    return [
      ['address', 'replace', `\${${variable}}`, 'dev', device, ...addressOptions(layout)],
      ['link', 'set', device, 'up'],
    ];
  });
  return `[Service]\nExecStart=\n${commands.map((words) => `ExecStart=/sbin/ip ${words.join(' ')}\n`).join('')}`;
}

/** Debian's file has the option as a comment. */
function enableIpv6(image: string, etc: string): void {
  const text = readFileSync(join(image, 'etc/glusterfs/glusterd.vol'), 'utf8');
  mkdirSync(join(etc, 'glusterfs'));
  writeFileSync(join(etc, 'glusterfs/glusterd.vol'), text.replace(/^#(?=.*address-family inet6)/m, ' '));
}
