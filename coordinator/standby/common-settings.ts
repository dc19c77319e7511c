// The settings of coordinator.toml that must be the same in a group: otherwise a takeover would end the alerts, or lose the disk provider.
import { canonicalJson } from '../../shared/lib/canonical-json.ts';
import { sha256Hex } from '../../shared/lib/hash.ts';
import type { CoordinatorConfig } from '../config.ts';

/** Hashes by the name of the setting, because the values contain secrets. */
export type CommonSettings = Readonly<Record<string, string>>;

export function commonSettings({ notify, disks, nats }: CoordinatorConfig): CommonSettings {
  const hash = (value: unknown): string => sha256Hex(canonicalJson(value ?? null));
  // Each may link to its own page.
  return { '[notify]': hash({ ...notify, page: null }), '[disks]': hash(disks), 'nats.url': hash(nats.url) };
}

export function differingSettings(own: CommonSettings = {}, other: CommonSettings = {}): string[] {
  return Object.keys(own).filter((name) => own[name] !== other[name]);
}
