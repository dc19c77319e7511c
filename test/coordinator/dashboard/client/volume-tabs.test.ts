// Each tab of a volume has an address, and those of earlier versions still lead to their content.
import { expect, test } from 'vitest';
import { readRoute } from '../../../../coordinator/dashboard/client/route.ts';
import { linkToTab, tabIn, volumeTabNames } from '../../../../coordinator/dashboard/client/volume-tabs.ts';

test.each([
  ...volumeTabNames.map((tab) => [linkToTab('films', tab), tab]),
  ['#/volumes/films?range=hour', 'summary'],
  ['#/volumes/films?tab=performance&load=day', 'performance'],
  ['#/volumes/films?tab=constructor', 'summary'],
])('%s opens the tab %s', (address = '', tab) => {
  expect(tabIn(readRoute(address).filters)).toBe(tab);
});
