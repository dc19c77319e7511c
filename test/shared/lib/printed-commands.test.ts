// A shortened text has each command whole, or not at all.
import { expect, test } from 'vitest';
import { shortenText } from '../../../shared/lib/printed-commands.ts';

test.each([
  'mortar volume rebalance films --layout-only',
  "gluster volume set films auth.allow '/a(b), /c; d. e'",
])('no limit cuts %s', (command) => {
  const text = `To fix it: ${command}. Then wait for the plan`;
  for (let most = 12; most <= text.length; most += 1) {
    const short = shortenText(text, most);
    expect(short.length).toBeLessThanOrEqual(most);
    if (short !== 'To fix it: …') expect(short).toContain(`${command}.`);
  }
  expect(shortenText(text, text.length)).toBe(text);
});
