// Random values with texts that some reader of YAML takes for something else.
import * as fc from 'fast-check';

const pieces = [
  ...' \t\n\r:#-?,[]{}"\'\\&*!|>%@`=~._+eExob0179\0\u007f\u0085\u009b\u00a0\u2028\u202e\ufeff\uffff😀',
  ...[
    '<<',
    '---',
    '...',
    'null',
    'yes',
    'Off',
    'y',
    '.inf',
    '.NaN',
    '0o',
    '2026-12-01',
    ' 1:30:00',
    '\ud800',
  ],
];

const texts = fc.oneof(
  fc.string({ unit: fc.constantFrom(...pieces), maxLength: 4 }),
  fc.string({ unit: fc.constantFrom(...pieces), maxLength: 25, size: 'max' }),
  fc.string({ unit: 'binary' }),
);

/** JSON has no negative zero. */
const numbers = fc.double({ noNaN: true, noDefaultInfinity: true }).map((number) => number + 0);

export const awkwardValues = fc.anything({
  key: texts.filter((key) => key.length <= 50),
  values: [texts, texts, texts, numbers, fc.integer(), fc.constantFrom(true, false, null)],
  maxDepth: 2,
});
