// Puts new firewall rules on trial while the privileged process is killed around each of its actions, with or without a power failure, and
// no agent confirms the rules. A minute later the previous rules must be in force, or the new ones if they were confirmed. The next
// declaration must succeed.
import { describe, expect, test } from 'vitest';
import { renderRules, rulesOf } from '../../../agent/privileged/configuration/firewall/firewall-rules.ts';
import { parseGlusterdPorts } from '../../../agent/privileged/gluster/glusterd-ports.ts';
import type { Bundle, FirewallContent } from '../../../shared/model/configuration/bundle.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { signAsCoordinator } from '../../../shared/protocol/signing.ts';
import { createFakeNft } from '../../support/agent/fake-nft.ts';
import { spreadCases } from '../../support/random/random-cases.ts';
import { nftOf } from '../gluster/nft-program.ts';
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

/** Enough for the limit of one trial, and for a second trial if the first one never started. */
const longMs = 70_000;
const bundleOf = (generation: number, allow: string): Bundle => ({
  ...{ kind: 'bundle', server: self, epoch: 1, generation },
  content: {
    drift: 'repair',
    hosts: [{ address: '10.0.0.1', names: ['alpha' as ServerName] }],
    firewall: { allow: [allow], gluster: true, natsPort: null },
  },
});
const [first, second, third] = [bundleOf(1, '10.0.0.1'), bundleOf(2, '10.0.0.2'), bundleOf(3, '10.0.0.3')];

describe.each(losses)('with the loss of %s', (loss) => {
  test('rules that are not confirmed are reverted in the end, wherever it is cut', async () => {
    const calm = await carryOut(null, 'nothing');
    expect(calm.deeds.join()).toContain('run nft -f -');
    for (const [deed, words] of spreadCases([...calm.deeds.entries()])) {
      // Only commands continue after the process that started them is gone.
      const sides = words.startsWith('run ')
        ? (['before', 'during', 'after'] as const)
        : (['before', 'after'] as const);
      for (const side of sides) {
        const end = await carryOut({ deed, side }, loss);
        expect(end.isKilled, `killed ${side} ${words} (${deed})`).toBe(true);
      }
    }
  });
});

async function carryOut(point: CrashPoint | null, loss: Loss) {
  const world = await createCrashWorld();
  const listing = () => nftOf(world.pool.server(self).daemon.machine).listing();
  const before = world.start();
  expect(await takeAndConfirm(world, before, first)).toBe('confirmed');
  expect(listing()).toBe(await printed(first));
  world.kill(before, 'nothing');
  await world.recover();

  let run = world.start(point, loss);
  const isKilled = (await takeAndConfirm(world, run, second)) === null;
  const deeds = [...run.deeds];
  if (isKilled) {
    await world.recover();
    run = world.start();
    await world.pass(longMs);
    const { parts } = (await lookOf(world, run)).state;
    const isNew = listing() === (await printed(second));
    if (isNew) expect(parts.firewall).toMatchObject({ state: 'applied', unconfirmed: null, reverted: null });
    else expect(listing()).toBe(await printed(first));
    // An accepted bundle is known after the restart, and its rules are not tried again.
    if (!isNew) expect(['applied', 'refused']).toContain(parts.firewall?.state);
  } else expect(listing()).toBe(await printed(second));
  expect(await takeAndConfirm(world, run, third)).toBe('confirmed');
  expect(listing()).toBe(await printed(third));
  expect((await lookOf(world, run)).state).toMatchObject({
    ...{ generation: 3, parts: { firewall: { state: 'applied', unconfirmed: null, reverted: null } } },
  });
  return { deeds, isKilled };
}

/** Returns nft's listing of the rules of `bundle`. */
async function printed({ content }: Bundle): Promise<string | null> {
  const nft = createFakeNft();
  const text = renderRules(rulesOf(content.firewall as FirewallContent, parseGlusterdPorts('')));
  const limits = { timeoutMs: 1, maxOutputBytes: 1 };
  const input = `add table inet mortar\ndelete table inet mortar\n${text}`;
  await nft.runCommand({ file: 'nft', args: ['-f', '-'], input, ...limits });
  return nft.listing();
}

/** Null if the process was killed before both were done. Rules that are already in force need no trial. */
function takeAndConfirm(world: CrashWorld, run: Run, bundle: Bundle): Promise<string | null> {
  const work = run.answers.then(async ({ configure, confirm, looks }) => {
    await configure(signAsCoordinator(bundle, signingKeys));
    const { unconfirmed } = (await looks.configuration()).state.parts.firewall ?? {};
    if (unconfirmed) await confirm(unconfirmed.generation);
    return 'confirmed';
  });
  return world.resultOf(run, work);
}

async function lookOf(world: CrashWorld, run: Run) {
  const look = await world.resultOf(
    run,
    run.answers.then(({ looks }) => looks.configuration()),
  );
  if (look === null) throw new Error('it was killed while it looked');
  return look;
}
