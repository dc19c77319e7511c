// The commands of the whole catalogue in each format of notifications.
import { expect, test } from 'vitest';
import { subjectOf, textOf } from '../../../coordinator/core/notifications/write-text.ts';
import { chatText, mostChatChars } from '../../../coordinator/notify/chat-text.ts';
import type { News, Notification } from '../../../shared/model/findings/notification.ts';
import { wordsBeforeCommand, writeRemedy } from '../../../shared/model/findings/remedy.ts';
import { awkwardValues, findingsWith } from '../core/health/awkward-remedies.ts';
import { sampleNotification } from './sample-notification.ts';

function about(...changes: Partial<News>[]): Notification {
  return {
    ...sampleNotification,
    news: changes.map((change) => ({ ...sampleNotification.news[0]!, ...change })),
  };
}

const outsideCode = (text: string) => text.replace(/^```\n[^`\n]+\n```$|`[^`\n]+`/gm, '');
const command = "gluster volume set _films auth.allow '/a(10.0.*|web*),/(*)'";

test.each(['films', ...awkwardValues])('chats and mails have every remedy byte for byte with %j', (value) => {
  for (const finding of findingsWith(value)) {
    const { remedy, command } = finding;
    const text = chatText(about(finding), null);
    expect(text).toContain(wordsBeforeCommand(finding));
    if (command !== undefined) expect(text).toContain(`\n\`\`\`\n${command.text}\n\`\`\`\n`);
    expect(text).not.toMatch(/<!|@all|&amp;/);
    expect(outsideCode(text)).not.toMatch(/[`*~\\]|\]\(| _/);
    expect(textOf(about(finding), null)).toContain(remedy);
  }
});

test('a command in a sentence or a consequence is code', () => {
  const sentence = `it differs. Run first: ${command}`;
  const text = chatText(about({ sentence, consequences: [sentence] }), null);
  expect(text.split(`Run first: \`${command}\`\n`)).toHaveLength(3);
});

test.each(['` *b* @ann', '\n```\n[a](http://b)', '<!channel>', '@here', "'`' <@U1>"])(
  'a reason that looks like a command is neither markup nor a mention: %j',
  (typed) => {
    const words = `frozen. Run: mortar thaw ${typed}`;
    const text = chatText(about({ sentence: words, remedy: words }), null);
    expect(text).not.toMatch(/<[!@]|@\w/);
    expect(outsideCode(text)).not.toMatch(/[`*]|\]\(/);
  },
);

test('a full message has whole commands, and accounts for all news', () => {
  const long = `umount /${'a'.repeat(3_000)} && mount -a`;
  const news = Array.from({ length: 50 }, (_, at) => ({
    code: `c${at}`,
    ...writeRemedy({ remedy: 'Mount it.', command: long }),
  }));
  const text = chatText(about(...news), null);
  expect(text.length).toBeLessThanOrEqual(mostChatChars);
  expect(new Set(text.match(/^umount.*/gm))).toEqual(new Set([long]));
  expect(text.match(/^critical/gm)!.length + Number(/There are (\d+) more/.exec(text)?.[1])).toBe(50);
});

test('a finding with a command beyond the limit is sent without it', () => {
  const text = chatText(
    about(writeRemedy({ remedy: 'Unmount it.', command: `umount /${'a'.repeat(mostChatChars)}` })),
    null,
  );
  expect(text).toMatch(/^critical: vol1 has 2% free\n.*\nmortar health\n/s);
  expect(text).not.toContain('umount');
});

test('the subject of a mail has no part of a command', () => {
  expect(subjectOf(about({ sentence: `${'a'.repeat(70)}. Run first: ${command}` }))).toMatch(/Run first: …$/);
});
