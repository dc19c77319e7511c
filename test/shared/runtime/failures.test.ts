// A daemon survives failures, but not failed assertions.
import { expect, test, vi } from 'vitest';
import { AssertionError } from '../../../shared/lib/assert.ts';
import { describeFailure, tryOrNull, warnOfFailure } from '../../../shared/runtime/failures.ts';

const createLog = () => ({ debug() {}, info() {}, warn: vi.fn(), error() {} });

test('a failure is logged with its reason', () => {
  const log = createLog();
  warnOfFailure(log, 'cannot read')(new Error('EIO'));
  expect(log.warn.mock.calls).toEqual([[{ error: 'EIO' }, 'cannot read']]);
});

test('a failed assertion is thrown again', () => {
  const error = new AssertionError('impossible');
  expect(() => describeFailure(error)).toThrow(error);
  expect(() => warnOfFailure(createLog(), 'cannot read')(error)).toThrow(error);
});

test('tryOrNull returns the result, or null after an error', () => {
  expect(tryOrNull(() => JSON.parse('0'))).toBe(0);
  expect(tryOrNull(() => JSON.parse('{'))).toBeNull();
});
