// The bodies for chats, by the forms of their URLs. Nothing is sent.
import { expect, test } from 'vitest';
import { chatMessageFor } from '../../../coordinator/notify/chat-message.ts';
import { writeRemedy } from '../../../shared/model/findings/remedy.ts';
import { sampleNotification } from './sample-notification.ts';

const command = `ls /var/lib/glusterd/peers/* /${'a'.repeat(300)}`;
const news = Array.from({ length: 50 }, (_, at) => ({
  ...sampleNotification.news[0]!,
  code: `c${at}`,
  ...writeRemedy({ remedy: 'Look.', command }),
}));
const many = { ...sampleNotification, news };

test.each([
  ['text', 'discord.com/api/webhooks/12/a-b?thread_id=3', 'content', 2_000],
  ['text', 'discordapp.com/api/v10/webhooks/12/a_b/slack', 'text', 2_000],
  ['discord', 'relay.example/a', 'content', 2_000],
  ['text', 'chat.googleapis.com/v1/spaces/A/messages?key=b', 'text', 4_000],
  ['text', `chat.example/hooks/${'a'.repeat(24)}/${'b'.repeat(48)}`, 'text', 5_000],
  ['text', 'chat.example/hooks/k4xg', 'text', 16_000],
] as const)('%s for %s fills "%s" up to %i characters, and counts the rest', (format, url, field, most) => {
  const body = chatMessageFor(format, new URL(`https://${url}`))(many, null) as Record<string, string>;
  const text = body[field]!;
  expect(text.length).toBeLessThanOrEqual(most);
  expect(text.length).toBeGreaterThan(most - 500);
  expect(new Set(text.match(/^ls.*/gm))).toEqual(new Set([command]));
  expect(text.match(/^critical/gm)!.length + Number(/There are (\d+) more/.exec(text)?.[1])).toBe(50);
});

test.each([
  ['text', 'prod-15.uksouth.logic.azure.com:443/workflows/3a/triggers/manual/paths/invoke?sig=b'],
  [
    'text',
    'a.api.powerplatform.com/powerautomate/automations/direct/workflows/3a/triggers/manual/paths/invoke',
  ],
  ['teams', 'relay.example/a'],
] as const)('%s for %s is a card with whole commands', (format, url) => {
  const body = chatMessageFor(format, new URL(`https://${url}`))(many, null) as { attachments: unknown };
  const block = {
    type: 'RichTextBlock',
    inlines: [{ type: 'TextRun', text: expect.stringContaining(command) }],
  };
  const content = { type: 'AdaptiveCard', body: expect.arrayContaining([block]) };
  expect(body).toMatchObject({
    type: 'message',
    attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive', content }],
  });
  expect(Buffer.byteLength(JSON.stringify(body.attachments), 'utf16le')).toBeLessThan(28_000);
});
