// One agent's mesh in a world of a few lines: which ports answer is a function, helpers say what they are told to say.
import { describe, expect, test } from 'vitest';
import { createMesh, probeTimeoutMs } from '../../../agent/mesh/mesh.ts';
import type { MeshAction } from '../../../agent/mesh/mesh-action.ts';
import { tickMs } from '../../../agent/mesh/pace.ts';
import { glusterdPort, type Roster } from '../../../shared/model/mesh/roster.ts';
import { mostReadings, type ProbeResult, type Reading } from '../../../shared/model/mesh/view.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { named, rosterOf, rosterServer } from './rosters.ts';

interface World {
  /** What comes of a connection of the agent to a port. */
  port: (target: ServerName, port: number) => ProbeResult;
  /** What a helper says that is asked; null when no error message. */
  helper: (helper: ServerName, target: ServerName) => ProbeResult | null;
}

function live(roster: Roster, world: Partial<World> = {}) {
  const self = named(0);
  let state = 1;
  // A linear congruential generator: any chance will do, as long as it is the same each time.
  const random = () => {
    state = (state * 1_103_515_245 + 12_345) % 2_147_483_648;
    return state / 2_147_483_648;
  };
  const mesh = createMesh({ self, random });
  const due: { at: number; id: number; result: ProbeResult }[] = [];
  const actions: MeshAction[] = [];
  const readings = new Map<string, Reading>();
  let now = 1_000;
  const here: World = { port: () => 'open', helper: () => 'open', ...world };

  function act(more: MeshAction[]): void {
    for (const action of more) {
      actions.push(action);
      if (action.kind === 'view')
        for (const reading of action.view.readings) readings.set(reading.server, reading);
      if (action.kind === 'probe') {
        const result = here.port(action.target, action.port);
        due.push({ at: now + (result === 'timeout' ? action.timeoutMs : 1), id: action.id, result });
      }
      if (action.kind === 'ask') {
        const said = here.helper(action.helper, action.target);
        if (said !== null) act(mesh.answered(action.helper, action.target, said));
      }
    }
  }

  function pass(ms: number): void {
    for (const until = now + ms; now < until; now += tickMs) {
      act(mesh.tick(now));
      for (const done of due.filter(({ at }) => at <= now + tickMs)) {
        due.splice(due.indexOf(done), 1);
        act(mesh.probed(done.id, done.result, '10.0.0.1', now + tickMs - 1));
      }
    }
  }

  mesh.setRoster(roster, now);
  return {
    mesh,
    here,
    readings,
    actions,
    pass,
    act,
    now: () => now,
    /** The process stands still. */
    pause: (ms: number) => {
      now += ms;
    },
    of: <K extends MeshAction['kind']>(kind: K) =>
      actions.filter((action): action is Extract<MeshAction, { kind: K }> => action.kind === kind),
  };
}

test('every server in a small cluster is probed within some seconds, itself and each brick port too', () => {
  const servers = Array.from({ length: 30 }, (_, index) => rosterServer(index, { ports: [49_152] }));
  const agent = live(rosterOf(servers));
  agent.pass(30 * tickMs);
  const probed = new Set(agent.of('probe').map(({ target, port }) => `${target}:${port}`));
  expect(probed.size).toBe(60);
  agent.pass(20_000);
  expect(agent.readings.get('g7')).toMatchObject({
    reach: 'answers',
    result: 'open',
    open: [49_152],
    closed: [],
  });
});

test('in a cluster of a thousand every server is probed within bounded time, by a constant number of probes', () => {
  const agent = live(rosterOf(1000));
  agent.pass(60_000);
  const inMinute = agent.of('probe').length;
  expect(inMinute).toBeLessThanOrEqual(60_000 / tickMs / 2);
  agent.pass(2_000_000);
  expect(new Set(agent.of('probe').map(({ target }) => target)).size).toBe(1000);
  const sizes = agent.of('view').map(({ view }) => view.readings.length);
  expect(Math.max(...sizes)).toBeLessThanOrEqual(mostReadings);
});

describe('a server that does not answer', () => {
  test('and that no helper reaches is unreachable after the shortest suspicion, and a rumour says so', () => {
    const agent = live(rosterOf(5));
    agent.pass(10_000);
    agent.here.port = (target) => (target === 'g3' ? 'timeout' : 'open');
    agent.here.helper = () => 'timeout';
    agent.pass(2_500 + probeTimeoutMs + 2_500 + probeTimeoutMs);
    expect(agent.readings.get('g3')).toMatchObject({
      reach: 'unreachable',
      result: 'timeout',
      helpers: { reached: 0, failed: 3 },
    });
    expect(agent.of('rumour').map(({ target }) => target)).toEqual(['g3', 'g3']);
  });

  test('and that helpers reach is a matter of the way, said without a rumour', () => {
    const agent = live(rosterOf(5), { port: (target) => (target === 'g3' ? 'timeout' : 'open') });
    agent.pass(1_000 + 3 * probeTimeoutMs);
    expect(agent.readings.get('g3')).toMatchObject({
      reach: 'unreachable',
      helpers: { reached: 3, failed: 0 },
    });
    expect(agent.of('rumour')).toEqual([]);
  });

  test('takes long to be unreachable while no server says anything, and the agent doubts itself', () => {
    const agent = live(rosterOf(5), {
      port: (target) => (target === 'g3' ? 'timeout' : 'open'),
      helper: () => null,
    });
    agent.pass(9_000);
    expect(agent.readings.get('g3')?.reach).toBe('suspect');
    agent.pass(6_000);
    expect(agent.readings.get('g3')?.reach).toBe('unreachable');
  });

  test('is well again with its first answer', () => {
    const agent = live(rosterOf(5), { port: (target) => (target === 'g3' ? 'timeout' : 'open') });
    agent.pass(8_000);
    agent.here.port = () => 'open';
    agent.pass(3_000);
    expect(agent.readings.get('g3')).toMatchObject({ reach: 'answers', helpers: { reached: 0, failed: 0 } });
  });

  test.each<[ProbeResult, number]>([
    ['timeout', 10_000],
    ['no-route', 3_000],
  ])('has no closed brick port when it answers again (%s for %i ms)', (result, outageMs) => {
    const ports = Array.from({ length: 24 }, (_, index) => 49_152 + index);
    const agent = live(rosterOf([rosterServer(0), rosterServer(1, { ports }), rosterServer(2)]));
    agent.pass(10_000);
    agent.here.port = (target) => (target === 'g1' ? result : 'open');
    agent.pass(outageMs);
    agent.here.port = () => 'open';
    agent.pass(5_000);
    expect(agent.readings.get('g1')).toMatchObject({ reach: 'answers', closed: [] });
  });

  test.each<[ProbeResult, Reading['reach']]>([
    ['refused', 'answers'],
    ['no-route', 'unreachable'],
    ['no-name', 'unreachable'],
  ])('but %s is "%s"', (result, reach) => {
    const agent = live(rosterOf(5), { port: (target) => (target === 'g3' ? result : 'open') });
    agent.pass(15_000);
    expect(agent.readings.get('g3')).toMatchObject({ reach, result });
  });
});

test('what failed because of this server itself is not held against other servers', () => {
  const agent = live(rosterOf(5), { port: (target) => (target === 'g3' ? 'failed' : 'open') });
  agent.pass(60_000);
  expect(agent.readings.get('g3')).toBeUndefined();
});

test('a pause of the process makes no server suspect, and its timeouts longer', () => {
  const agent = live(rosterOf(5));
  agent.pass(10_000);
  agent.here.port = () => 'timeout';
  agent.pass(tickMs);
  agent.pause(60_000);
  agent.here.port = () => 'open';
  agent.pass(tickMs * 2);
  expect(agent.of('ask')).toEqual([]);
  expect(agent.of('probe').at(-1)?.timeoutMs).toBe(2 * probeTimeoutMs);
  agent.pass(20_000);
  expect([...agent.readings.values()].every(({ reach }) => reach === 'answers')).toBe(true);
});

test('a pause does not use up a suspicion', () => {
  const agent = live(rosterOf(5), {
    port: (target) => (target === 'g3' ? 'timeout' : 'open'),
    helper: () => 'timeout',
  });
  agent.pass(2_000);
  agent.pause(60_000);
  agent.here.port = () => 'open';
  agent.pass(3_000);
  expect(agent.of('rumour').length).toBeLessThanOrEqual(1);
  expect(agent.readings.get('g3')?.reach).not.toBe('unreachable');
});

test('a brick port that is closed twice is said to be, and its server still answers', () => {
  const servers = [rosterServer(0), rosterServer(1, { ports: [49_152, 49_153] }), rosterServer(2)];
  const agent = live(rosterOf(servers), { port: (_, port) => (port === 49_153 ? 'timeout' : 'open') });
  agent.pass(10_000);
  expect(agent.readings.get('g1')).toMatchObject({
    reach: 'answers',
    open: [49_152],
    closed: [{ port: 49_153, result: 'timeout' }],
  });
});

test('the own address is probed like any other, without asking any server', () => {
  const agent = live(rosterOf(5), { port: (target) => (target === 'g0' ? 'timeout' : 'open') });
  agent.pass(15_000);
  expect(agent.readings.get('g0')?.reach).toBe('unreachable');
  expect(agent.of('ask')).toEqual([]);
});

test('who is asked tries, and answers every server that asked', () => {
  const agent = live(rosterOf(100));
  agent.act(agent.mesh.asked(named(1), named(50), agent.now()));
  agent.act(agent.mesh.asked(named(2), named(50), agent.now()));
  agent.act(agent.mesh.asked(named(2), 'stranger' as ServerName, agent.now()));
  agent.pass(1_000);
  expect(agent.of('answer')).toEqual([
    { kind: 'answer', asker: 'g1', target: 'g50', result: 'open' },
    { kind: 'answer', asker: 'g2', target: 'g50', result: 'open' },
  ]);
});

test('a flood of questions makes no flood of connections', () => {
  const agent = live(rosterOf(100));
  for (let index = 1; index < 100; index += 1)
    agent.act(agent.mesh.asked(named(1), named(index), agent.now()));
  expect(agent.of('probe').filter(({ port }) => port === glusterdPort)).toHaveLength(16);
});

test('a rumour makes its target the next to be probed', () => {
  const agent = live(rosterOf(30));
  agent.pass(12_000);
  const rumoured = named(17);
  const before = agent.actions.length;
  agent.mesh.rumoured(named(5), rumoured, agent.now() + 2_000);
  agent.pass(2 * tickMs);
  const targets = agent.actions.slice(before).map((action) => action.kind === 'probe' && action.target);
  expect(targets).toContain(rumoured);
});

test('a change is said three times, and then only in the full views', () => {
  const agent = live(rosterOf(3));
  agent.pass(60_000);
  const before = agent.of('view').length;
  agent.here.port = (target) => (target === 'g1' ? 'refused' : 'open');
  agent.pass(10_000);
  const views = agent.of('view').slice(before);
  expect(
    views.filter(({ view }) => !view.isFull).map(({ view }) => view.readings.map(({ server }) => server)),
  ).toEqual([['g1'], ['g1'], ['g1']]);
  agent.pass(120_000);
  const full = agent.of('view').filter(({ view }) => view.isFull);
  expect(
    full
      .at(-1)
      ?.view.readings.map(({ server }) => server)
      .sort(),
  ).toEqual(['g0', 'g1', 'g2']);
  expect(full.length).toBeGreaterThanOrEqual(6);
  expect(full.length).toBeLessThanOrEqual(9);
});

test('a server that left the roster is forgotten', () => {
  const agent = live(rosterOf(4));
  agent.pass(10_000);
  agent.mesh.setRoster(rosterOf(3, '2'), agent.now());
  const before = agent.actions.length;
  agent.pass(40_000);
  expect(JSON.stringify(agent.actions.slice(before))).not.toContain('"g3"');
});
