// The summary of the slots that were considered.
import { expect, test } from 'vitest';
import { describeSlots } from '../../../coordinator/cli/candidates.ts';
import type { Candidate } from '../../../shared/model/plan/plan.ts';

const refused = (server: string, reason: string) =>
  ({ server, slot: '/bricks/b1', verdict: 'refused', reason }) as Candidate;

test('variants of one reason do not hide the others', () => {
  const candidates = [
    ...['oak', 'elm', 'ash', 'fir'].map((name) =>
      refused(name, `${name} already holds ${name}:/a of the same subvolume`),
    ),
    refused('yew', 'it has 900 MiB free, but 3 GiB are needed'),
    refused('box', 'it has 2 GiB free, but 3 GiB are needed'),
    ...['bay', 'fig'].map((name) => refused(name, 'its filesystem is read-only')),
    refused('gum', 'gum is offline'),
  ];
  expect(describeSlots(candidates, 3)).toEqual([
    'oak:/bricks/b1 (and 3 similar): oak already holds oak:/a of the same subvolume',
    'yew:/bricks/b1 (and 1 similar): it has 900 MiB free, but 3 GiB are needed',
    'bay:/bricks/b1 (and 1 more): its filesystem is read-only',
    '1 more slot: see --json',
  ]);
});
