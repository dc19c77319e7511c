// Mortar turns the changelog of a volume on for a move, unless it is on already.
import type { Volume } from './volume.ts';

export const changelogOption = 'changelog.changelog';

/** GlusterFS ignores the case but stores it. So the option itself shows who has set it, and a program that sets `on` takes it over. */
export const ownChangelogValue = 'Enable';

export function hasOwnChangelog({ options }: Pick<Volume, 'options'>): boolean {
  return options[changelogOption] === ownChangelogValue;
}
