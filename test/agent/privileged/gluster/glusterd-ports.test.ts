// The ports that glusterd.vol gives.
import { expect, test } from 'vitest';
import { parseGlusterdPorts } from '../../../../agent/privileged/gluster/glusterd-ports.ts';

const volfile = (...options: string[]) =>
  `volume management\n    type mgmt/glusterd\n${options.map((option) => `    ${option}\n`).join('')}end-volume\n`;

test.each([
  ['there is none', '', [24_007, 24_007], [49_152, 65_535]],
  [
    'it is Debian’s',
    volfile(
      'option transport.socket.listen-port 24007',
      '#   option base-port 49152',
      'option max-port  60999',
    ),
    [24_007, 24_007],
    [49_152, 60_999],
  ],
  [
    'an operator moved the bricks',
    volfile('option base-port 50000', 'option max-port 50100'),
    [24_007, 24_007],
    [50_000, 50_100],
  ],
  [
    'glusterd listens elsewhere',
    volfile('option transport.socket.listen-port 34007'),
    [34_007, 34_007],
    [49_152, 65_535],
  ],
  [
    'the limit is commented out, as in the file of an older package',
    volfile('option transport.socket.listen-port 24007', '#   option max-port 60999'),
    [24_007, 24_007],
    [49_152, 65_535],
  ],
  ['a port is none', volfile('option max-port 99999'), [24_007, 24_007], [49_152, 65_535]],
])('where %s', (_, text, own, bricks) => {
  expect(parseGlusterdPorts(text)).toEqual([own, bricks]);
});

test('a range that ends before it begins is left out', () => {
  expect(parseGlusterdPorts(volfile('option base-port 50000', 'option max-port 40000'))).toEqual([
    [24_007, 24_007],
  ]);
});
