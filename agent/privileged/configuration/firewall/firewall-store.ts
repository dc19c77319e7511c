// Stores the firewall rules that were confirmed, are on trial, or have failed. The record is written before the kernel is changed, so the
// next process knows what to revert.

import { type Static, Type } from 'typebox';
import { errorCodeOf, MortarError } from '../../../../shared/lib/errors.ts';
import { Generation } from '../../../../shared/model/configuration/bundle.ts';
import { Reverted } from '../../../../shared/model/configuration/configuration-state.ts';
import { Nullable } from '../../../../shared/model/schema.ts';
import { openStateFile, type StateEdges } from '../../host/state-file.ts';

const InForce = Type.Object({
  generation: Generation,
  /** The input for nft. */
  text: Type.String(),
  /** nft's listing right after the change; a later difference is a manual edit. Null before the change. */
  listing: Nullable(Type.String()),
});

export const FirewallRecord = Type.Object({
  confirmed: Nullable(InForce),
  /** Applies until this time (ms since 1970) unless confirmed. Without a listing, nft may not have received it yet. */
  trial: Nullable(Type.Object({ ...InForce.properties, until: Type.Integer({ minimum: 0 }) })),
  reverted: Nullable(
    Type.Object({
      ...Reverted.properties,
      /** Hash of the text, to recognise it. */
      hash: Type.String({ maxLength: 64 }),
    }),
  ),
});
export type FirewallRecord = Static<typeof FirewallRecord>;

export interface FirewallStore {
  /** Returns the stored record. Throws MortarError('bad-input') if the file is invalid. */
  read(): Promise<FirewallRecord>;
  /** Resolves when the record is stored durably. */
  keep(record: FirewallRecord): Promise<void>;
}

export const nothingKept: FirewallRecord = { confirmed: null, trial: null, reverted: null };

/** The file is read once. */
export function createFirewallStore(edges: StateEdges): FirewallStore {
  const file = openStateFile(edges, { name: 'firewall', schema: FirewallRecord, ifDamaged: 'throw' });
  let newest: FirewallRecord | null = null;

  function withAdvice(error: unknown): never {
    if (errorCodeOf(error) !== 'bad-input') throw error;
    throw new MortarError(
      'bad-input',
      `${file.path} does not contain a valid record of rules; check the active rules with "nft list table inet mortar", and remove the file`,
    );
  }

  return {
    async read() {
      newest ??= (await file.read().catch(withAdvice)) ?? nothingKept;
      return newest;
    },
    async keep(record) {
      await file.write(record);
      newest = record;
    },
  };
}
