// Only a text that is no JSON or does not fit its schema counts as invalid.
import { Type } from 'typebox';
import { expect, test } from 'vitest';
import { Compile } from '../../../shared/model/compile.ts';
import { parseIfValid } from '../../../shared/protocol/valid-json.ts';

test.each([
  ['{"id":1}', { id: 1 }],
  ['{"id":"1"}', null],
  ['{"id":', null],
])('%s is parsed as %j', (text, value) => {
  expect(parseIfValid(Compile(Type.Object({ id: Type.Number() })), text)).toEqual(value);
});

test('an error of the checker is thrown, so valid data is not discarded', () => {
  const checker = {
    Errors: () => [],
    Check(_value: unknown): _value is object {
      throw new Error('cannot compile');
    },
  };
  expect(() => parseIfValid(checker, '{}')).toThrow('cannot compile');
});
