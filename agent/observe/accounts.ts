// Reads the regular user accounts, but only on machines with a mounted volume or NFS directory, and only if they have changed.
import { type Account, mostAccounts } from '../../shared/model/report/account.ts';
import type { Sections } from '../../shared/model/report/report.ts';
import { seen } from '../../shared/model/report/section.ts';
import type { Files } from './files.ts';
import type { Observer } from './observer.ts';

const passwdPath = '/etc/passwd';
const limitMs = 5_000;
/** System accounts have lower numbers, which differ between machines without consequences. */
const firstUid = 1000;
const nobodyUid = 65_534;

/** Creates the observer. Without such a mount, it reports no accounts. */
export function observeAccounts(
  files: Pick<Files, 'stat' | 'readText'>,
  sections: () => Pick<Sections, 'mounts' | 'nfsMounts'>,
): Observer<'accounts'> {
  let last: { readonly modifiedAt: number | null; readonly accounts: Account[] } | null = null;
  return {
    limitMs,
    async look() {
      const { mounts, nfsMounts } = sections();
      if (!seen(mounts)?.length && !seen(nfsMounts)?.length) return [];
      const modifiedAt = (await files.stat(passwdPath))?.modifiedAt ?? null;
      if (last === null || last.modifiedAt !== modifiedAt) {
        last = { modifiedAt, accounts: parseAccounts(await files.readText(passwdPath)) };
      }
      return last.accounts;
    },
  };
}

/** Returns the regular accounts in `passwd`, sorted by name. Of several entries for one name, the first counts, as for the system. */
export function parseAccounts(passwd: string): Account[] {
  const accounts = new Map<string, number>();
  for (const [, name = '', uid] of passwd.matchAll(/^([^:+\n-][^:\n]{0,255}):[^:\n]*:(\d{1,9}):/gm)) {
    if (!accounts.has(name)) accounts.set(name, Number(uid));
  }
  return [...accounts]
    .flatMap(([name, uid]) => (uid >= firstUid && uid !== nobodyUid ? [{ name, uid }] : []))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .slice(0, mostAccounts);
}
