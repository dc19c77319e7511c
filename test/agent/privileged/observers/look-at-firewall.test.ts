// The output of nft in both forms, or the reason why it is missing.
import { expect, test } from 'vitest';
import { lookAtFirewall } from '../../../../agent/privileged/observers/look-at-firewall.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';

/** nft that answers by its arguments, or fails as a whole. */
function nft(answers: Record<string, string | { stderr: string }>, failure?: MortarError) {
  const asked: string[] = [];
  const runCommand: RunCommand = async ({ file, args }) => {
    asked.push([file, ...args].join(' '));
    if (failure !== undefined) throw failure;
    const answer = answers[args.join(' ')] ?? { stderr: 'no such command' };
    const [code, stdout, stderr] = typeof answer === 'string' ? [0, answer, ''] : [1, '', answer.stderr];
    return { code, stdout, stderr, signal: null, isTimedOut: false, durationMs: 1 };
  };
  return { runCommand, asked };
}

const json = '{"nftables": [{"chain": {"hook": "input"}}]}';

test('rules are printed in both forms', async () => {
  const { runCommand } = nft({ '-j list ruleset': json, '--stateless --handle list ruleset': 'table' });
  expect(await lookAtFirewall(runCommand)).toEqual({ json, listing: 'table', problem: null });
});

test('where no chain is called by the kernel nothing more is asked', async () => {
  const { runCommand, asked } = nft({ '-j list ruleset': '{"nftables": []}' });
  expect(await lookAtFirewall(runCommand)).toEqual({ json: '', listing: '', problem: null });
  expect(asked).toEqual(['nft -j list ruleset']);
});

test.each([
  [
    'may not see them',
    nft({ '-j list ruleset': { stderr: 'Operation not permitted' } }),
    /cannot print the rules: Operation not permitted/,
  ],
  ['stops half-way', nft({ '-j list ruleset': json }), /cannot print the rules: no such command/],
  ['is not there', nft({}, new MortarError('command-failed', 'cannot run nft')), /cannot run nft/],
  ['has too many', nft({}, new MortarError('output-too-large', 'wrote more than 1 byte')), /wrote more/],
])('an nft that %s says so', async (_, { runCommand }, problem) => {
  expect(await lookAtFirewall(runCommand)).toEqual({
    json: '',
    listing: '',
    problem: expect.stringMatching(problem),
  });
});
