// Steps with new bricks wait until their ports are proved open, and an expansion ends with a proof.
import { expect, test } from 'vitest';
import { foreseeWaits } from '../../../../coordinator/core/execution/foresee-waits.ts';
import { portFindings } from '../../../../coordinator/core/health/findings/port-findings.ts';
import { whyPortsClosed } from '../../../../coordinator/core/reach/port-gate.ts';
import {
  inquiriesForPlans,
  routineInquiries,
  sampleOf,
} from '../../../../coordinator/core/reach/write-port-inquiries.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { RangeBlock } from '../../../../shared/model/report/firewall.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { addBrick, fillingCluster, policies, recordOf } from '../../../support/plans/plan-in-flight.ts';
import { run as runReplacement, started } from '../../../support/plans/running-replacement.ts';
import {
  activate,
  answer,
  createPool,
  finishRebalances,
  stateOf,
} from '../../../support/plans/simulated-pool.ts';
import { type Checked, checking, closedRange } from '../../../support/reports/port-checks.ts';
import { connectedTo } from '../../../support/reports/section-changes.ts';
import { all, type Change } from '../health/cause-states.ts';

const client = '192.0.2.1';
const withClient = connectedTo([client], [client]);
const unchanged: Change = (report) => report;

function expansion(cluster: ClusterSpec = fillingCluster) {
  const pool = createPool(cluster);
  function run(checked: Checked = {}, change = unchanged, turns = 8) {
    for (let turn = 0; turn < turns; turn += 1) {
      activate(pool, { policies, change: all(change, checking({ askedAt: pool.now, ...checked })) });
      pool.now += 1_000;
      finishRebalances(pool);
    }
    return recordOf(pool);
  }
  return { pool, run, isAdded: () => pool.orders.some(({ step }) => step.kind === 'add-brick') };
}

test.each<[string, Checked, string]>([
  [
    'a rule of the target',
    { rules: { gluster2: closedRange } },
    'traffic from gluster1 to the brick ports 50000-60999 of gluster2 is blocked: on gluster2 the rule "tcp dport 50000-60999 drop" in chain in of table inet own drops it',
  ],
  [
    'a rule of the source',
    { rules: { gluster1: { ...closedRange, way: 'out', peers: ['gluster2'] } } },
    'from gluster1 to the brick ports 50000-60999 of gluster2',
  ],
  ['a rule for lo', { rules: { gluster1: { ...closedRange, way: 'loopback', peers: [] } } }, 'over lo'],
  [
    'a rule for a client without an agent',
    { rules: { gluster2: { ...closedRange, peers: [client] } } },
    `from ${client} to`,
  ],
  [
    'a rule that a probe confirms',
    { held: 60_999, failed: [60_999, 'timeout'], rules: { gluster2: closedRange } },
    'of gluster2 is blocked',
  ],
  [
    'a rule that only the probe of another host has passed',
    { held: 60_999, rules: { gluster2: { ...closedRange, peers: ['10.0.0.1', client] } } },
    `traffic from ${client} to`,
  ],
  [
    'a timeout',
    { failed: [49_152, 'timeout'] },
    'gluster1 cannot reach port 49152 of gluster2 (no response); no rule',
  ],
  ['a rejection by ICMP', { failed: [49_152, 'no-route'] }, '(rejected, or no route)'],
  [
    'a reset at a port that is held',
    { held: 60_999, failed: [60_999, 'refused'] },
    'port 60999 of gluster2 (rejected)',
  ],
  [
    'a timeout that a rule may explain',
    { failed: [49_152, 'timeout'], rules: { gluster2: { ...closedRange, isCertain: false } } },
    'may drop it',
  ],
])('%s holds the expansion back until it is gone', (_, checked, words) => {
  const { pool, run, isAdded } = expansion();
  run(checked, withClient);
  pool.now += 60 * minuteMs;
  expect(run(checked, withClient).steps[addBrick]?.message).toContain(words);
  expect(isAdded()).toBe(false);
  run({}, withClient);
  expect(isAdded()).toBe(true);
});

test.each<[string, Checked]>([
  ['a refusal at a port without a listener', { failed: [49_152, 'refused'] }],
  ['a rule for another host', { rules: { gluster2: { ...closedRange, peers: ['192.0.2.9'] } } }],
  ['a rule that only may apply', { rules: { gluster2: { ...closedRange, isCertain: false } } }],
  ['a rule of the target that a probe has passed', { held: 60_999, rules: { gluster2: closedRange } }],
  [
    'such a rule of the source',
    { held: 60_999, rules: { gluster1: { ...closedRange, way: 'out', peers: ['gluster2'] } } },
  ],
  [
    'such a rule for lo',
    { held: 60_999, rules: { gluster1: { ...closedRange, way: 'loopback', peers: [] } } },
  ],
])('%s does not hold it back', (_, checked) => {
  expect(expansion().run(checked).status).toBe('done');
});

test.each<[string, Partial<RangeBlock>]>([
  ['gluster2', {}],
  ['gluster1', { way: 'out', peers: ['gluster2'] }],
  ['gluster1', { way: 'loopback', peers: [] }],
])('a rule of %s is a finding unless a probe has passed it (%#)', (server, change) => {
  const isFound = (held: number): boolean => {
    const checked = checking({ askedAt: morning, held, rules: { [server]: { ...closedRange, ...change } } });
    const state = buildState(fillingCluster, { change: checked });
    return portFindings(state, viewCluster(state, morning)).some(({ code }) => code === 'brick-range-closed');
  };
  expect([isFound(49_153), isFound(60_999)]).toEqual([true, false]);
});

test('the alert about low space asks to open the ports', () => {
  const { pool, run } = expansion();
  const rules = { gluster2: closedRange };
  run({ rules });
  const { findings } = activate(pool, { policies, change: checking({ askedAt: pool.now, rules }) });
  expect(findings?.find(({ code }) => code === 'volume-low-on-space')).toMatchObject({
    sentence: expect.stringContaining('its expansion waits for a firewall'),
    remedy: expect.stringContaining('Open the ports'),
  });
});

test('an answer from before the start of the plan does not count', () => {
  const { pool, run, isAdded } = expansion();
  const record = run({ askedAt: morning - 1 });
  expect([isAdded(), record.steps[addBrick]?.message]).toEqual([
    false,
    expect.stringContaining('are checking'),
  ]);
  const cluster = viewCluster(stateOf(pool, { change: all(withClient, checking()) }), pool.now);
  expect(inquiriesForPlans([record], cluster).get('gluster2' as ServerName)).toMatchObject({
    targets: [{ host: 'gluster2' }, { host: 'gluster1' }],
    clients: [client],
  });
  run({}, unchanged, 1);
  expect(isAdded()).toBe(true);
});

test('hosts that do not answer for long are named', () => {
  const { pool, run } = expansion();
  run({ askedAt: morning - 1 });
  pool.now += minuteMs;
  expect(run({ askedAt: morning - 1 }).steps[addBrick]?.message).toMatch(
    /no answer yet from gluster. and gluster.$/,
  );
});

test('a probe that has missed a stopped glusterd blames no firewall', () => {
  const { pool, run } = expansion();
  const checked = checking({ askedAt: pool.now, failed: [24_007, 'refused'] });
  const step = run({}, unchanged, 1).plan.steps[addBrick]!;
  const why = (change: Change) => whyPortsClosed(step, viewCluster(stateOf(pool, { change }), pool.now));
  const stopped = onServer('gluster2', ({ ports }) => ({ ports: { ...ports, value: [] } as never }));
  expect([why(checked), why(all(checked, stopped))]).toEqual([expect.stringContaining('24007'), null]);
});

test('a server whose glusterd has just restarted is not left unchecked', () => {
  const { pool, run, isAdded } = expansion();
  const restarted = onServer('gluster2', ({ ports }) => ({
    ports: { ...ports, value: seenValue(ports).filter(({ port }) => port !== 24_007) } as never,
  }));
  for (let turn = 0; turn < 8; turn += 1)
    activate(pool, { policies, change: all(checking({ askedAt: pool.now }), restarted) });
  expect(recordOf(pool).steps[addBrick]?.message).toContain('does not report the ports of its glusterd');
  expect(isAdded()).toBe(false);
  expect(run().status).toBe('done');
});

test('an operator can turn the check off, and the plan says so', () => {
  const vol1 = { ...fillingCluster.volumes.vol1! };
  vol1.options = { ...vol1.options, 'user.mortar-check-ports': 'off' };
  const { status, plan } = expansion({ ...fillingCluster, volumes: { vol1 } }).run({
    rules: { gluster2: closedRange },
  });
  expect([status, plan.risks]).toEqual([
    'done',
    [{ code: 'ports-unproved', sentence: expect.stringContaining('is off') }],
  ]);
});

test.each<[Checked, Change, string[]]>([
  [{}, unchanged, []],
  [{}, withClient, []],
  [{}, connectedTo(['172.17.0.2'], []), []],
  [{ rules: { gluster2: closedRange } }, unchanged, []],
])('the plan names what is not proved (%#)', (checked, change, parts) => {
  const { risks = [] } = expansion().run(checked, change, 1).plan;
  expect(risks.map(({ sentence }) => sentence)).toEqual(parts.map((part) => expect.stringContaining(part)));
});

test('a closed range is foreseen before the step that waits for it', () => {
  const pool = expansion();
  const checked = { rules: { gluster2: closedRange } };
  const record = pool.run(checked, unchanged, 1);
  const state = stateOf(pool.pool, { change: checking({ askedAt: pool.pool.now, ...checked }) });
  expect(foreseeWaits(state, viewCluster(state, pool.pool.now), record)).toEqual([
    expect.stringMatching(/^step \d+ will be waiting: traffic from gluster1/),
  ]);
});

test('a client without an agent is a note', () => {
  const { reasons } = expansion().run({}, withClient, 1).plan;
  expect(reasons).toContain(`no agent probes the ports of the new bricks from ${client}`);
});

test('a replacement waits too', () => {
  const pool = started();
  const step = recordOf(pool).plan.steps.find((each) => each.kind === 'replace-brick')!;
  const isOrdered = () => pool.orders.some((order) => order.step.kind === 'replace-brick');
  runReplacement(pool, 4, {
    change: checking({ askedAt: pool.now, rules: { [step.new.host]: closedRange } }),
  });
  expect(isOrdered()).toBe(false);
  runReplacement(pool, 1, { change: checking({ askedAt: pool.now }) });
  expect(isOrdered()).toBe(true);
});

test('the result of the proof stays in the plan', () => {
  const { pool, run } = expansion();
  pool.interfere = ({ step }) => (step.kind === 'prove-expansion' ? 'lost' : undefined);
  expect(run().status).toBe('running');
  answer(pool, 'done', 'not proved: something');
  const { status, steps } = run();
  expect([status, steps.at(-1)?.message]).toEqual(['done', 'not proved: something']);
});

test('in a large pool, the routine asks each host about a few servers, and covers all', () => {
  const state = buildState(
    { ...fillingCluster, servers: alikeServers(20, { b1: {} }) },
    { change: checking() },
  );
  const inquiries = [...routineInquiries(viewCluster(state, morning))];
  expect(inquiries.map(([, { targets }]) => targets.length)).toEqual(Array(20).fill(8));
  const probed = inquiries.flatMap(([name, { targets }]) => targets.filter(({ server }) => server !== name));
  expect(new Set(probed.map(({ server }) => server)).size).toBe(20);
});

test.each([
  [60_999, 1, 8],
  [49_161, 3, 3],
  [49_153, 2, 0],
])('up to port %i and with %i new bricks, %i ports are held', (last, adding, count) => {
  const [server] = viewCluster(buildState(fillingCluster), morning).servers;
  const { ports, held } = sampleOf(server!, { first: 49_152, last }, adding);
  expect([ports.includes(last), held.length]).toEqual([true, count]);
});
