// A notification as the loop hands it over.
import { type Notification, newsEvents } from '../../../shared/model/findings/notification.ts';

export const sampleNotification: Notification = {
  id: 'msg_1',
  at: 1_795_255_200_000,
  news: [
    {
      event: 'finding',
      severity: 'critical',
      code: 'volume-full',
      subject: 'vol1',
      sentence: 'vol1 has 2% free',
      remedy: 'Let it grow.',
      at: 1_795_255_100_000,
      place: '/findings?code=volume-full',
    },
  ],
  more: 0,
};

export const everything = { severity: 'info' as const, events: [...newsEvents] };
