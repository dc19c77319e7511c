// Replaces a configuration bundle while the privileged process is killed around each of its actions, with or without a power failure.
// /etc/hosts must be complete at any time, an accepted bundle must persist, and the rest must complete when the bundle is sent again.
import { describe, expect, test } from 'vitest';
import { renderBlock } from '../../../agent/privileged/configuration/hosts-block.ts';
import { type Bundle, hashOfContent } from '../../../shared/model/configuration/bundle.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { signAsCoordinator } from '../../../shared/protocol/signing.ts';
import { readTextFile } from '../../../shared/runtime/files.ts';
import { spreadCases } from '../../support/random/random-cases.ts';
import {
  type CrashWorld,
  createCrashWorld,
  type Loss,
  losses,
  type Run,
  self,
  signingKeys,
} from './crash-world.ts';
import type { CrashPoint } from './deed-gate.ts';

const outside = '127.0.0.1 localhost\n127.0.1.1 one\n';
const bundleOf = (generation: number): Bundle => ({
  ...{ kind: 'bundle', server: self, epoch: generation, generation },
  content: {
    // Edits are not reverted, so every write is caused by the new bundle.
    drift: 'report',
    hosts: [{ address: `10.0.0.${generation}`, names: ['alpha' as ServerName, 'gluster1' as ServerName] }],
  },
});
const [before, after] = [bundleOf(1), bundleOf(2)];
const textWith = ({ content }: Bundle) => renderBlock(content.hosts) + outside;

describe.each(losses)('with the loss of %s', (loss) => {
  test('a bundle comes to the same end, wherever it is cut', async () => {
    const calm = await carryOut(null, 'nothing');
    expect(calm.deeds.length).toBeGreaterThan(15);
    expect(calm.deeds.join()).toContain('rename to /etc/hosts');
    for (const [deed, words] of spreadCases([...calm.deeds.entries()])) {
      for (const side of ['before', 'after'] as const) {
        const end = await carryOut({ deed, side }, loss);
        expect(end.isKilled, `killed ${side} ${words} (${deed})`).toBe(true);
      }
    }
  });
});

async function carryOut(point: CrashPoint | null, loss: Loss) {
  const world = await createCrashWorld();
  const { filesystem } = world.pool.server(self);
  const text = () => readTextFile(filesystem, '/etc/hosts', { maxBytes: 10_000 });
  world.pool.server(self).putFile('/etc/hosts', outside);
  const first = world.start();
  expect(await take(world, first, before)).toBe('taken');
  world.kill(first, 'nothing');
  await world.recover();

  let run = world.start(point, loss);
  const { deeds } = run;
  const answer = await take(world, run, after);
  const isKilled = answer === null;
  if (isKilled) {
    await world.recover();
    // Before any program runs again, the file must be one of the two complete versions.
    expect([textWith(before), textWith(after)]).toContain(await text());
    run = world.start();
    const { state } = await lookOf(world, run);
    expect([before, after].map(({ generation }) => generation)).toContain(state.generation);
    // An accepted bundle is applied even if the coordinator does not send it again.
    await world.pass(11_000);
    expect(await text()).toBe(textWith(state.generation === 2 ? after : before));
    expect(await take(world, run, after)).toBe('taken');
  }
  expect(await text()).toBe(textWith(after));
  expect((await filesystem.readdir('/etc')).filter((name) => name.startsWith('.hosts'))).toEqual([]);
  world.kill(run, loss);
  await world.recover();
  expect(await text()).toBe(textWith(after));
  const last = world.start();
  expect((await lookOf(world, last)).state).toMatchObject({
    ...{ generation: 2, hash: hashOfContent(after.content) },
    parts: { hosts: { state: 'applied', repaired: null } },
  });
  expect(await take(world, last, before)).toMatch(/epoch 1 is outdated/);
  return { deeds, isKilled };
}

/** Null if the process was killed before it responded. */
function take(world: CrashWorld, run: Run, bundle: Bundle): Promise<string | null> {
  const signed = signAsCoordinator(bundle, signingKeys);
  const answer = run.answers.then((answers) =>
    answers.configure(signed).then(
      () => 'taken',
      (error: Error) => error.message,
    ),
  );
  return world.resultOf(run, answer);
}

async function lookOf(world: CrashWorld, run: Run) {
  const look = await world.resultOf(
    run,
    run.answers.then(({ looks }) => looks.configuration()),
  );
  if (look === null) throw new Error('it was killed while it looked');
  return look;
}
