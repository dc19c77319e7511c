// Which serial numbers mean the same disk. A wrong "yes" would format another one.
import { expect, test } from 'vitest';
import { hasSerial } from '../../../shared/lib/serial-number.ts';

const id = '5b6dd2fa-7c2a-4f35-9a3c-1d0f5e2f0a01';
const short = id.slice(0, 20);
const digits = id.replaceAll('-', '');

test.each([short, id, id.toUpperCase(), digits])('the short form of a UUID means the disk %s', (serial) => {
  expect(hasSerial(['other', serial], short)).toBe(true);
});

test.each([
  [short, id.replace('-9a', '-8a')],
  [short, `${id}-1`],
  [short, `${short}a`],
  [id, short],
  [id, id.replace(/1$/, '2')],
  [id.slice(0, 19), id],
  [digits.slice(0, 20), digits],
  ['WD-123', 'WD-1234'],
  ['wd-1234', 'WD-1234'],
])('%s does not mean the disk %s', (wanted, serial) => {
  expect(hasSerial([serial], wanted)).toBe(false);
});
