// Selects the cases to run: `npm test` runs a sample of the random ones, and every other run all of them.

export type TestPart = 'main' | 'all';

/** Returns the value that the runner has set in MORTAR_TEST_PART; `all` if vitest was started by hand. */
export function testPart(): TestPart {
  const part = process.env.MORTAR_TEST_PART ?? 'all';
  if (part === 'main' || part === 'all') return part;
  throw new Error(`MORTAR_TEST_PART must be main or all, and is "${part}"`);
}
