// Selects the part of the tests to run: `npm test` runs `main`, `test:gate` and `test:owed` the remaining ones, and a run of selected
// files all of them.

export type TestPart = 'main' | 'rest' | 'all';

/** Returns the value that the runner has set in MORTAR_TEST_PART; `all` if vitest was started by hand. */
export function testPart(): TestPart {
  const part = process.env.MORTAR_TEST_PART ?? 'all';
  if (part === 'main' || part === 'rest' || part === 'all') return part;
  throw new Error(`MORTAR_TEST_PART must be main, rest or all, and is "${part}"`);
}
