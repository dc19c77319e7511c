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

export function tabIn({ tab }: Route['filters']): VolumeTab {
  return volumeTabNames.find((name) => name === tab) ?? 'summary';
}
