// Which outcome counts for a server with hosts in two networks.
import { expect, test } from 'vitest';
import { probeHosts } from '../../../agent/mesh/probe-hosts.ts';
import type { TcpProbe } from '../../../agent/mesh/tcp-probe.ts';
import type { HostName } from '../../../shared/model/names.ts';

const hosts = ['san1', 'fd00::1'] as HostName[];

test.each([
  ['a server that reaches both', true, 24_007, '', 'san1 open'],
  ['a server that misses the second', true, 24_007, 'fd00::1', 'fd00::1 timeout'],
  ['a server that misses both', true, 24_007, 'san1 fd00::1', 'san1 timeout'],
  ['a brick port that is open in the main network', true, 50_000, 'fd00::1', 'san1 open'],
  ['a brick port that is closed there', true, 50_000, 'san1', 'san1 timeout'],
  ['a client in one network', false, 24_007, 'san1', 'fd00::1 open'],
  ['a client in neither', false, 50_000, 'san1 fd00::1', 'san1 timeout'],
])('%s', async (_, needsAll, port, silent, expected) => {
  const probe: TcpProbe = async (host) => ({
    result: silent.includes(host) ? 'timeout' : 'open',
    address: null,
  });
  const { host, result } = await probeHosts(probe, {
    hosts,
    brickHostCount: 2,
    port,
    timeoutMs: 1,
    needsAll,
  });
  expect(`${host} ${result}`).toBe(expected);
});

test.each([24_007, 50_000])('a client does not reach port %i by a host without bricks', async (port) => {
  const probe: TcpProbe = async (host) => ({ result: host === 'san1' ? 'timeout' : 'open', address: null });
  const attempt = { hosts, brickHostCount: 1, port, timeoutMs: 1, needsAll: false };
  expect(await probeHosts(probe, attempt)).toMatchObject({ host: 'san1', result: 'timeout' });
});
