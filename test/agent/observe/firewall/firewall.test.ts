// What the observer of the firewall needs to know, and what it says when it does not.
import { expect, test } from 'vitest';
import { observeFirewall } from '../../../../agent/observe/firewall/firewall.ts';
import type { Look } from '../../../../agent/observe/observer.ts';
import type { NameResolution } from '../../../../shared/model/report/network.ts';
import type { Sections } from '../../../../shared/model/report/report.ts';
import { sampleGluster, sampleSections } from '../../../support/reports/sample-sections.ts';

const resolution = (name: string, address: string, isLocal: boolean): NameResolution => ({
  ...{ name, addresses: [address], error: null, isLocal, isLoopback: address.startsWith('127.') },
});
const sections = sampleSections({
  gluster: sampleGluster(),
  names: [
    resolution('gluster1', '10.0.0.1', true),
    resolution('old', '127.0.1.1', true),
    resolution('gluster2', '10.0.0.2', false),
  ],
  ports: [
    { protocol: 'tcp', address: '0.0.0.0', port: 50_000, pid: 5, process: 'glusterfsd' },
    { protocol: 'tcp', address: '0.0.0.0', port: 22, pid: 6, process: 'sshd' },
  ],
});
/** A firewall that drops all that comes in. */
const json = JSON.stringify({
  nftables: [
    { chain: { family: 'inet', table: 'all', name: 'input', type: 'filter', hook: 'input', policy: 'drop' } },
  ],
});

function observe(answer: { json?: string; problem?: string }, of: Sections = sections) {
  let looks = 0;
  const look = (async () => {
    looks += 1;
    return { json: '', listing: '', problem: null, ...answer };
  }) as Look;
  const observer = observeFirewall(look, () => of);
  return { look: () => observer.look(), looks: () => looks };
}

test('own addresses, those of others and the ports of bricks are what is needed', async () => {
  const { blocks } = await observe({ json }).look();
  expect(blocks.map(({ way, ports, peers }) => ({ way, ports, peers }))).toEqual([
    { way: 'loopback', ports: [24_007, 50_000], peers: [] },
    { way: 'in', ports: [24_007, 50_000], peers: ['10.0.0.2'] },
  ]);
});

test('without rules, without glusterd, and with unparsable rules nothing is found', async () => {
  expect(await observe({}).look()).toEqual({ blocks: [], problem: null });
  expect(await observe({ json: '{' }).look()).toEqual({
    blocks: [],
    problem: 'nft printed rules in an unknown format',
  });
  expect(await observe({ problem: 'nft is not there' }).look()).toEqual({
    blocks: [],
    problem: 'nft is not there',
  });
  const gluster = {
    kind: 'failed' as const,
    code: 'not-installed',
    message: '',
    failedAt: 1,
    lastSeenAt: null,
  };
  const client = observe({ json }, { ...sections, gluster });
  expect([await client.look(), client.looks()]).toEqual([{ blocks: [], problem: null }, 0]);
});

test('rules are not evaluated again if only their counters have changed', async () => {
  const counting = (packets: number) => json.replace(']}', `,{"counter": {"packets": ${packets}}}]}`);
  const answer = { json: counting(1) };
  const { look } = observe(answer);
  const { blocks } = await look();
  answer.json = counting(2);
  expect((await look()).blocks).toBe(blocks);
});
