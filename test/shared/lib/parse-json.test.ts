// JSON with the mistakes that people and programs make in it.
import { expect, test } from 'vitest';
import { jsonPlaces, parseJson } from '../../../shared/lib/parse-json.ts';

test.each([
  ['', 'the text is empty'],
  ['```json\n{}\n```\n', 'line 1, column 1: remove this line, which marks code in Markdown'],
  ['{\n  // ours\n  "a": 1\n}', 'line 2, column 3: remove the comment, which JSON does not have'],
  ['{ "a": NaN }', 'line 1, column 8: write a number, or null for none'],
  ['{ "a": -Infinity }', 'line 1, column 8: write a number, or null for none'],
  ['{ "a": True }', 'line 1, column 8: write true, false or null, in lower case'],
  ['{ “a”: 1 }', 'line 1, column 3: write texts in straight double quotes'],
  ["{ 'a': 1 }", 'line 1, column 3: write texts in straight double quotes'],
  ['{\n  "a": 1,\n}\n', 'line 3, column 1: remove the comma before }'],
  ['[1, 2,]', 'line 1, column 7: remove the comma before ]'],
  ['{ "a": }', 'line 1, column 8: unexpected }'],
  ['{ "a": 1 "b": 2 }', 'line 1, column 10: unexpected "b":'],
  ['{ "a": "b }', 'line 1, column 8: the text has no closing quote, or a line break in it'],
  ['{ "a": yes }', 'line 1, column 8: unexpected yes'],
  ['[01]', 'line 1, column 3: unexpected 1]'],
  ['{} {}', 'line 1, column 4: unexpected {}'],
  ['{ "a": 1', 'line 1, column 9: the end is missing'],
])('%j', (text, sentence) => {
  expect(() => parseJson(text)).toThrow(`invalid JSON: ${sentence}`);
});

test('nothing of a request is quoted', () => {
  const secret = { isRequest: true };
  expect(() => jsonPlaces('{ "password": "hun"ter2"}', secret)).toThrow('line 1, column 20: unexpected text');
  expect(() => jsonPlaces('{ "url": https://a/s3cret }', secret)).toThrow(
    'line 1, column 10: unexpected text',
  );
});

test('keys and list entries have their places', () => {
  const places = jsonPlaces('{"a": [1,\n {"b\\u00fc": []}, 2],\n"c": 3}');
  const at = (pointer: string) => `${places.get(pointer)?.line}:${places.get(pointer)?.column}`;
  expect(['/a', '/a/0', '/a/1', '/a/1/bü', '/a/2', '/c'].map(at)).toEqual([
    '1:2',
    '1:8',
    '2:2',
    '2:3',
    '2:19',
    '3:1',
  ]);
});

test('valid JSON is read', () => {
  expect(parseJson(' {"a": [1e3, "ü\\n", null]}\n')).toEqual({ a: [1000, 'ü\n', null] });
});
