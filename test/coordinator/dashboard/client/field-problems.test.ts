// Sentences of the API at the fields of a form.
import { expect, test } from 'vitest';
import { placeProblems } from '../../../../coordinator/dashboard/client/field-problems.ts';

const fields = {
  name: { label: 'Name' },
  sizeBytes: { label: 'Size' },
  mount: { label: 'Mount point' },
  host: { label: 'Mail server' },
  to: { label: 'Recipients' },
  allow: { label: 'Clients' },
  volume: { label: 'Volume', choices: ['films', 'archive'] },
  useFiles: { label: 'Keep files', keys: ['--use-files'] },
  'level.freePercent': { label: 'Threshold' },
  'target.freePercent': { label: 'Target' },
};
const typed = { name: 'team', allow: '10.0.0.1, 10.0.0.300', 'level.freePercent': '70' };

test.each([
  ['create.sizeBytes must be a size', { sizeBytes: 'Size must be a size' }],
  ['team cannot admit 10.0.0.300', { allow: 'team cannot admit 10.0.0.300' }],
  ['disks.0.mount must be a path', { mount: 'Mount point must be a path' }],
  [
    'email.host is missing; it must be a host; email.to[1] must be an address (found "email.host")',
    {
      host: 'Mail server is missing; it must be a host',
      to: 'Recipients must be an address (found "email.host")',
    },
  ],
  [
    'target.freePercent must be above level.freePercent',
    { 'level.freePercent': 'Target must be above “Threshold”' },
  ],
  ['disks.0.mount must be a path; disks.1.mount must be a path', { mount: 'Mount point must be a path' }],
  ['archive has no room for team', { volume: 'archive has no room for team' }],
  ['it has files: use --use-files', { useFiles: 'it has files: use “Keep files”' }],
  ['there is a volume team already', { name: 'there is a volume team already' }],
  ['the share team already exists', { name: 'the share team already exists' }],
  ['10.0.0.300 is not an address', { allow: '10.0.0.300 is not an address' }],
])('%s', (sentence, at) => {
  expect(placeProblems([sentence], fields, typed, { ...typed, volume: 'archive' })).toEqual({ at, rest: [] });
});

test.each(['no host has a name; try again', 'run: mortar policy v --set level.freePercent=5'])(
  '"%s" stays as it is',
  (sentence) => {
    expect(placeProblems([sentence], fields, typed)).toEqual({ at: {}, rest: [sentence] });
  },
);
