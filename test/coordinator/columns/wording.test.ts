// The bar that shows how full a volume is.
import { expect, test } from 'vitest';
import { bar } from '../../../coordinator/columns/wording.ts';

test('a filesystem that has grown since its last report shows as empty', () => {
  expect(bar(240)).toBe('[----------]   0%');
});
