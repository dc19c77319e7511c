// Rules on trial: confirmed, taken back, and what is left of them when the process ends in between.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  createFirewallPart,
  type FirewallPart,
  trialMs,
} from '../../../../../agent/privileged/configuration/firewall/firewall-part.ts';
import type { FirewallContent } from '../../../../../shared/model/configuration/bundle.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { createFakeNft, type FakeNft } from '../../../../support/agent/fake-nft.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

const log = { debug() {}, info() {}, warn() {}, error() {} };
const rules = (...allow: string[]): FirewallContent => ({ allow, gluster: true, natsPort: null });
const first = { content: rules('10.0.0.1'), generation: 1 };
const second = { content: rules('10.0.0.1', '10.0.0.2'), generation: 2 };
const none = { content: undefined, generation: 3 };

let directory: string;
let nft: FakeNft;
let clock: ReturnType<typeof createManualClock>;
let part: FirewallPart;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-firewall-'));
  nft = createFakeNft();
  clock = createManualClock(1_000_000);
  await start();
});
afterEach(async () => {
  await part.stop();
  await rm(directory, { recursive: true });
});

/** A new process, after the one before was killed. */
async function start(): Promise<void> {
  await part?.stop();
  part = createFirewallPart({
    ...{ filesystem: systemFilesystem, stateDirectory: directory, runCommand: nft.runCommand },
    ...{ glusterdVolfile: join(directory, 'glusterd.vol'), clock, log },
  });
  await part.begin();
}

/** Time for what the timer does. */
async function pass(ms: number): Promise<void> {
  await clock.advance(ms);
  await part.stop();
}

async function confirmed(wanted: typeof first): Promise<void> {
  expect(await part.write(wanted)).toBeNull();
  await part.confirm(wanted.generation);
}

test('where nothing was ever asked for, nft is not run', async () => {
  expect(await part.look(none)).toEqual({ kind: 'as-wanted', facts: { unconfirmed: null, reverted: null } });
  expect(nft.runs()).toBe(0);
});

test('new rules are in force on trial, and stay when they are confirmed', async () => {
  expect(await part.look(first)).toMatchObject({ kind: 'differs' });
  expect(await part.write(first)).toBeNull();
  expect(nft.listing()).toContain('elements = { 10.0.0.1 }');
  const until = clock.now() + trialMs;
  expect(await part.look(first)).toMatchObject({
    kind: 'pending',
    facts: { unconfirmed: { generation: 1, until } },
  });
  await part.confirm(1);
  expect(await part.look(first)).toEqual({ kind: 'as-wanted', facts: { unconfirmed: null, reverted: null } });
  await pass(2 * trialMs);
  expect(await part.look(first)).toMatchObject({ kind: 'as-wanted' });
});

test('rules that are not confirmed are taken back, and the same are not tried again, in a later generation either', async () => {
  await confirmed(first);
  const before = nft.listing();
  expect(await part.write(second)).toBeNull();
  await pass(trialMs);
  expect(nft.listing()).toBe(before);
  expect(await part.look(second)).toMatchObject({
    kind: 'refused',
    sentence: expect.stringMatching(
      /generation 2 were reverted at 1970-01-01T00:17:10Z: no other server confirmed within 30s/,
    ),
    facts: { reverted: { generation: 2 } },
  });
  await expect(part.confirm(2)).rejects.toThrow(/no rules of generation 2 are on trial/);
  expect(await part.look({ ...second, generation: 3 })).toMatchObject({
    kind: 'refused',
    facts: { reverted: { generation: 2 } },
  });
  const other = { content: rules('10.0.0.1', '10.0.0.3'), generation: 4 };
  expect(await part.look(other)).toMatchObject({ kind: 'differs', facts: { reverted: null } });
  expect((await part.look({ ...first, generation: 5 })).kind).toBe('as-wanted');
});

test('a trial goes on, and is not started again, when a generation comes that changes other things', async () => {
  await confirmed(first);
  await part.write(second);
  await clock.advance(20_000);
  expect(await part.look({ ...second, generation: 3 })).toMatchObject({
    kind: 'pending',
    facts: { unconfirmed: { generation: 2 } },
  });
});

test('without [firewall] in between, the same rules are tried again', async () => {
  await confirmed(first);
  await part.write(second);
  await pass(trialMs);
  expect(await part.write(none)).toBeNull();
  expect(await part.look({ ...second, generation: 4 })).toMatchObject({ kind: 'differs' });
});

test('the first rules that are not confirmed leave no table behind', async () => {
  await part.write(first);
  await pass(trialMs);
  expect(nft.listing()).toBeNull();
});

test('a generation that comes during a trial begins a trial of its own, and what it falls back to was confirmed', async () => {
  await confirmed(first);
  const before = nft.listing();
  await part.write(second);
  await clock.advance(20_000);
  const third = { content: rules('10.0.0.3'), generation: 3 };
  expect(await part.look(third)).toMatchObject({ kind: 'differs' });
  await part.write(third);
  await clock.advance(20_000);
  expect(await part.look(third)).toMatchObject({ kind: 'pending' });
  await pass(10_000);
  expect(nft.listing()).toBe(before);
});

describe('a process that was killed', () => {
  test('during a trial is followed by one that waits for the rest of it', async () => {
    await confirmed(first);
    const before = nft.listing();
    await part.write(second);
    await clock.advance(20_000);
    await start();
    expect(await part.look(second)).toMatchObject({ kind: 'pending' });
    await pass(10_000);
    expect(nft.listing()).toBe(before);
    expect(await part.look(second)).toMatchObject({ kind: 'refused' });
  });

  test('and came back after the limit takes the rules back at once', async () => {
    await part.write(first);
    await part.stop();
    await clock.advance(trialMs);
    expect(nft.listing()).not.toBeNull();
    await start();
    expect(nft.listing()).toBeNull();
    expect(await part.look(first)).toMatchObject({
      kind: 'refused',
      sentence: expect.stringMatching(/restarted before another one confirmed/),
    });
  });

  test('with the whole machine leaves the confirmed rules in force, and what was on trial is not tried again', async () => {
    await confirmed(first);
    const before = nft.listing();
    await part.write(second);
    nft.edit(null);
    await start();
    expect(nft.listing()).toBe(before);
    expect(await part.look(second)).toMatchObject({ kind: 'refused' });
  });

  test('and whose machine’s clock was set back by minutes does not leave the trial open for these', async () => {
    await part.write(first);
    await part.stop();
    clock = createManualClock(900_000);
    await start();
    expect(nft.listing()).toBeNull();
  });

  test('after a boot puts its confirmed rules in force again', async () => {
    await confirmed(first);
    const before = nft.listing();
    nft.edit(null);
    await start();
    expect(nft.listing()).toBe(before);
    expect(await part.look(first)).toMatchObject({ kind: 'as-wanted' });
  });
});

test('an edit by hand is seen with its difference, and put back without a trial', async () => {
  await confirmed(first);
  const before = nft.listing() ?? '';
  nft.edit(before.replace('\t\tdrop', '\t\taccept'));
  expect(await part.look(first)).toMatchObject({
    kind: 'differs',
    difference: ['- drop', '+ accept'].map((line) => line.replace(' ', '   ')),
  });
  expect(await part.write(first)).toBeNull();
  expect(nft.listing()).toBe(before);
  expect(await part.look(first)).toMatchObject({ kind: 'as-wanted' });
});

test('without [firewall] the table is taken away, and what was on trial as well', async () => {
  await confirmed(first);
  await part.write(second);
  expect(await part.look(none)).toMatchObject({ kind: 'differs' });
  expect(await part.write(none)).toBeNull();
  expect(nft.listing()).toBeNull();
  await clock.advance(trialMs);
  expect(nft.listing()).toBeNull();
  expect(await part.look(none)).toMatchObject({ kind: 'as-wanted' });
});

test('a table that nft does not take away is known to be there, by the next process too, and goes away later', async () => {
  await confirmed(first);
  nft.setTrouble('busy');
  expect(await part.write(none)).toMatch(/busy/);
  expect(await part.look(none)).toMatchObject({ kind: 'differs' });
  nft.setTrouble(null);
  await start();
  expect(await part.look(none)).toMatchObject({ kind: 'differs' });
  expect(await part.write(none)).toBeNull();
  expect(nft.listing()).toBeNull();
  expect(await part.look(none)).toMatchObject({ kind: 'as-wanted' });
});

test('rules on trial that nft does not take away are taken back at their limit', async () => {
  await confirmed(first);
  const before = nft.listing();
  await part.write(second);
  nft.setTrouble('busy');
  expect(await part.write({ ...first, generation: 3 })).toMatch(/busy/);
  nft.setTrouble(null);
  await pass(trialMs);
  expect(nft.listing()).toBe(before);
});

test('the ports are those of glusterd.vol, and rules with others are tried again', async () => {
  await confirmed(first);
  await writeFile(join(directory, 'glusterd.vol'), 'option base-port 50000\noption max-port 50100\n');
  expect(await part.look(first)).toMatchObject({ kind: 'differs' });
  await part.write(first);
  expect(nft.listing()).toContain('tcp dport { 24007, 50000-50100 }');
  expect(await part.look(first)).toMatchObject({ kind: 'pending' });
});

test('a machine without nft says which package it lacks', async () => {
  nft.setTrouble('missing');
  const sentence = expect.stringMatching(/^cannot run nft: install the package nftables/);
  expect(await part.look(first)).toMatchObject({ kind: 'refused', sentence });
  expect(await part.write(first)).toEqual(sentence);
});

test('rules that nft does not take leave what was there, and nothing is on trial', async () => {
  await confirmed(first);
  nft.setTrouble('Could not process rule');
  expect(await part.write(second)).toMatch(/nft has not took|nft has not taken|Could not process rule/);
  expect(await part.look(second)).toMatchObject({ kind: 'differs', facts: { unconfirmed: null } });
});

test('rules that nft does not take leave no earlier trial in force, even if that is reported later', async () => {
  await confirmed(first);
  const before = nft.listing();
  const third = { content: rules('10.0.0.3'), generation: 3 };
  await part.write(second);
  nft.setTrouble('busy');
  expect(await part.write(third)).toMatch(/busy/);
  await expect(part.confirm(3)).rejects.toThrow(/no rules of generation 3 are on trial/);
  nft.setTrouble(null);
  await pass(trialMs);
  expect(nft.listing()).toBe(before);
});

test('rules that a stopped nft may have taken are not in force', async () => {
  await confirmed(first);
  const before = nft.listing();
  nft.setTrouble('slow');
  expect(await part.write(second)).toMatch(/it was stopped after 10s/);
  expect(nft.listing()).toBe(before);
  expect(await part.look(second)).toMatchObject({ kind: 'differs', facts: { unconfirmed: null } });
});

test('rules that cannot be taken back at first are taken back later', async () => {
  await part.write(first);
  nft.setTrouble('busy');
  await clock.advance(trialMs);
  expect(nft.listing()).not.toBeNull();
  nft.setTrouble(null);
  await pass(5_000);
  expect(nft.listing()).toBeNull();
});

test('an invalid record stops the process, which says what to do', async () => {
  await writeFile(join(directory, 'firewall'), '{}\n');
  await expect(start()).rejects.toThrow(/does not contain a valid record of rules; .* remove the file/);
});
