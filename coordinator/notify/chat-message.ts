// The body that each chat expects, within its limit of length, PURE. Chats are recognised by the form of their URLs.
import type { Notification } from '../../shared/model/findings/notification.ts';
import { plainText, textOf } from '../core/notifications/write-text.ts';
import { chatText } from './chat-text.ts';
import type { WebhookConfig } from './notify-config.ts';

type ChatFormat = Exclude<WebhookConfig['format'], 'data'>;
/** `page` is the base address for links. */
type Write = (notification: Notification, page: string | null) => object;

const discordChars = 2_000;
/** Teams drops a card of more than 28 KB, counted in UTF-16 and with its JSON, after the workflow has accepted it. */
const teamsChars = 4_000;

const formats: Readonly<Record<ChatFormat, Write>> = {
  text: textUpTo(),
  discord: (notification, page) => ({
    content: chatText(notification, page, discordChars),
    allowed_mentions: { parse: [] },
  }),
  teams: teamsCard,
};

/** What the format `text` means for a host and path. The first match counts. */
const knownChats: readonly (readonly [url: RegExp, write: Write])[] = [
  [/\/api(\/v\d+)?\/webhooks\/\d+\/[\w-]+\/slack\/?$/, textUpTo(discordChars)],
  [/\/api(\/v\d+)?\/webhooks\/\d+\/[\w-]+\/?$/, formats.discord],
  // The standard workflow of Teams reads only the card. One that an operator has built may read the text.
  [/\/workflows\/.+\/paths\/invoke\/?$/, (...news) => ({ ...formats.text(...news), ...teamsCard(...news) })],
  [/^(hooks\.slack\.com|chat\.googleapis\.com|api\.telegram\.org|webexapis\.com)\//, textUpTo(4_000)],
  // Rocket.Chat
  [/\/hooks\/\w{17,24}\/\w{48}$/, textUpTo(5_000)],
];

/** Returns the function that writes the bodies for the chat at `url`. */
export function chatMessageFor(format: ChatFormat, { hostname, pathname }: URL): Write {
  if (format !== 'text') return formats[format];
  return knownChats.find(([url]) => url.test(`${hostname}${pathname}`))?.[1] ?? formats.text;
}

/** Only the text: some chats reject unknown fields. */
function textUpTo(mostChars?: number): Write {
  return (notification, page) => ({ text: chatText(notification, page, mostChars) });
}

/** An Adaptive Card. Its Markdown has no code blocks, but a TextRun has no markup at all, so commands stay as they are. */
function teamsCard(notification: Notification, page: string | null): object {
  const paragraphs = textOf(notification, page, { ...plainText, mostChars: teamsChars }).split('\n\n');
  const body = paragraphs.map((text) => ({ type: 'RichTextBlock', inlines: [{ type: 'TextRun', text }] }));
  const content = {
    type: 'AdaptiveCard',
    version: '1.2',
    msteams: { width: 'Full' },
    body,
    actions: page === null ? [] : [{ type: 'Action.OpenUrl', title: 'Open the dashboard', url: page }],
  };
  return {
    type: 'message',
    attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive', content }],
  };
}
