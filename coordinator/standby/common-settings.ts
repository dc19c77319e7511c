// The settings of coordinator.toml that must be the same in a group: otherwise a takeover would end the alerts, or lose the disk provider.
import { canonicalJson } from '../../shared/lib/canonical-json.ts';
import { sha256Hex } from '../../shared/lib/hash.ts';
import type { CoordinatorConfig } from '../config.ts';
import { sharedSettings } from './settings/adopted-settings.ts';

/** Hashes by the name of the setting, because the values contain secrets. */
export type CommonSettings = Readonly<Record<string, string>>;

export function commonSettings(config: CoordinatorConfig): CommonSettings {
  const { '[notify]': notify, '[disks]': disks, 'nats.url': url } = sharedSettings(config);
  const hash = (value: unknown): string => sha256Hex(canonicalJson(value ?? null));
  // Each may link to its own page.
  return { '[notify]': hash({ ...notify, page: null }), '[disks]': hash(disks), 'nats.url': hash(url) };
}

export function differingSettings(own: CommonSettings = {}, other: CommonSettings = {}): string[] {
  return Object.keys(own).filter((name) => own[name] !== other[name]);
}
