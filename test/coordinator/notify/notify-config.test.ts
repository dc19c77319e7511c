// Who is to be told, as people write it into coordinator.toml.
import { expect, test } from 'vitest';
import { CoordinatorConfig } from '../../../coordinator/config.ts';
import { createTargets } from '../../../coordinator/notify/create-targets.ts';
import { newsEvents } from '../../../shared/model/findings/notification.ts';
import { parseConfig } from '../../../shared/runtime/config-file.ts';

const read = (...lines: string[]) =>
  parseConfig('coordinator.toml', lines.join('\n'), CoordinatorConfig).notify;

const email = [
  '[notify.email]',
  'host = "mail.example"',
  'from = "Mortar <m@example.org>"',
  'to = ["o@example.org"]',
];

test('notifications are off by default; a webhook needs an address, a mail a recipient', () => {
  expect(createTargets(read())).toEqual([]);
  const notify = read('[notify.webhooks.chat]', 'url = "https://chat.example/hooks/s3cret"', ...email);
  const wanted = { severity: 'warning', events: newsEvents };
  expect(createTargets(notify)).toMatchObject([
    { name: 'chat', address: 'https://chat.example', wanted },
    { name: 'email', address: 'smtp://mail.example:587', wanted },
  ]);
});

test('an address that only looks like one is refused by its key, and not told', () => {
  const notify = read('[notify.webhooks.chat]', 'url = "https://chat.example:99999/hooks/s3cret"');
  expect(() => createTargets(notify)).toThrow(/^notify\.webhooks\.chat\.url is not a valid webhook address/);
});

test.each([
  [
    ['[notify.webhooks.chat]', 'url = "https://u:s3cret@chat.example"'],
    /notify\.webhooks\.chat\.url must be an address/,
  ],
  [['[notify.webhooks.chat]', 'url = "chat.example"'], /url must be an address like "https:/],
  [['[notify.webhooks.chat]', 'url = "http://c"', 'evens = []'], /unknown key notify\.webhooks\.chat\.evens/],
  [['[notify.webhooks.email]', 'url = "http://c"'], /notify\.webhooks\.email/],
  [
    ['[notify.webhooks.c]', 'url = "http://c"', 'events = ["all"]'],
    /events\[0\] must be "finding", "finding-over"/,
  ],
  [[...email, 'codes = ["share-ful"]'], /notify\.email\.codes\[0\].*share-full/],
  [[...email, 'severity = "bad"'], /notify\.email\.severity must be "info", "warning" or "critical"/],
  [
    ['[notify.email]', 'host = "smtp.x.org:25"', ...email.slice(2)],
    /notify\.email\.host must be an address or a name without a port.*\(found "smtp\.x\.org:25"\)/,
  ],
  [email.slice(0, 3), /notify\.email\.to is missing/],
])('%j is refused, without what may be secret', (lines, problem) => {
  expect(() => read(...lines)).toThrow(problem);
  expect(() => read(...lines)).not.toThrow(/s3cret/);
});
