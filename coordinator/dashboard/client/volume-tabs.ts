// The tabs of a volume's screen and their addresses, PURE.
import { linkTo, type Route } from './route.ts';

export const volumeTabs = {
  summary: 'Summary',
  capacity: 'Capacity',
  bricks: 'Bricks',
  protection: 'Protection',
  performance: 'Performance',
  settings: 'Settings',
} as const;
export type VolumeTab = keyof typeof volumeTabs;

export const volumeTabNames = Object.keys(volumeTabs) as VolumeTab[];

export function linkToTab(volume: string, tab: VolumeTab): string {
  return linkTo('volumes', volume, tab === 'summary' ? {} : { tab });
}

/** Links of earlier versions have no tab, but may have the period of the load charts. */
export function tabIn({ tab, load }: Route['filters']): VolumeTab {
  return volumeTabNames.find((name) => name === tab) ?? (load === undefined ? 'summary' : 'performance');
}
