// The options of a mount command in a remedy.
import { hostOfSource } from '../../../shared/model/declared/mount-rules.ts';
import { familyOptions } from '../../../shared/model/volume/ipv6.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { withWholeFiles } from '../../../shared/model/volume/whole-files.ts';

/** The value of `mount -o`: `known`, and what the type and the address family of `volume` need for `source`. */
export function mountOptions(known: readonly string[], volume: Volume | undefined, source: string): string {
  const ofFamily = volume === undefined ? [] : familyOptions(volume, hostOfSource(source));
  return [...withWholeFiles(known, volume?.kind), ...ofFamily].join(',') || 'defaults';
}
