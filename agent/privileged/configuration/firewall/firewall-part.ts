// Manages Mortar's nftables table as a part of the configuration. New rules are on trial: unless the agent confirms within the limit that
// this server is still reachable, they are reverted and not tried again. The trial is stored before the kernel is changed, so this also
// works after a crash or reboot.
import { describeError, errorCodeOf, MortarError } from '../../../../shared/lib/errors.ts';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import type { BundleContent } from '../../../../shared/model/configuration/bundle.ts';
import type { FirewallState, PartFacts } from '../../../../shared/model/configuration/configuration-state.ts';
import type { Timer } from '../../../../shared/runtime/clock.ts';
import { type PortEdges, readGlusterdPorts } from '../../gluster/glusterd-ports.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { createTurns } from '../../host/turns.ts';
import { describeDifference } from '../describe-difference.ts';
import { type Part, type PartLook, refusedBy } from '../part.ts';
import { renderRules, rulesOf, tableName } from './firewall-rules.ts';
import { createFirewallStore, type FirewallRecord, nothingKept } from './firewall-store.ts';
import { createNft } from './nft.ts';

/** Enough for several reachability tests by the agent, each of which takes a second and may lose a packet. */
export const trialMs = 30_000;
/** Delay before the next attempt if nft could not revert the rules. */
const againMs = 5_000;
/** The reconciler, a confirmation and the timer each use one turn. */
const maxWaiting = 8;

export type FirewallEdges = PortEdges & Pick<HostEdges, 'stateDirectory' | 'runCommand' | 'clock' | 'log'>;

export interface FirewallPart extends Part<'firewall'> {
  /**
   * Keeps the rules of `generation`, which are on trial, because the server is reachable. Throws MortarError('conflict') if they are not on
   * trial.
   */
  confirm(generation: number): Promise<void>;
}

/** Creates the firewall part of this machine; does no I/O. */
export function createFirewallPart(edges: FirewallEdges): FirewallPart {
  const { clock, log } = edges;
  const store = createFirewallStore(edges);
  const nft = createNft(edges.runCommand);
  const turns = createTurns(maxWaiting);
  let timer: Timer | null = null;

  function inTurn<T>(work: () => Promise<T>): Promise<T> {
    const turn = turns.take(work);
    if (turn === null) throw new MortarError('conflict', 'too many pending changes of the firewall rules');
    return turn;
  }

  /** Null if Mortar should have no table. */
  async function textOf(content: BundleContent['firewall']): Promise<string | null> {
    if (content === undefined) return null;
    const rules = rulesOf(content, await readGlusterdPorts(edges));
    return rules.ports.length === 0 ? null : renderRules(rules);
  }

  async function compare(
    text: string | null,
    { confirmed, trial }: FirewallRecord,
    facts: PartFacts<'firewall'>,
  ): Promise<PartLook<'firewall'>> {
    const { reverted } = facts;
    // nft is not run if rules were never configured. If they were and nothing is stored now, the table was removed.
    if (text === null && confirmed === null && trial === null) return { kind: 'as-wanted', facts };
    if (text !== null && trial?.text === text) return { kind: 'pending', facts };
    if (reverted !== null) {
      const when = new Date(reverted.at).toISOString().slice(0, 19);
      const sentence = `the rules of generation ${reverted.generation} were reverted at ${when}Z: ${reverted.sentence}`;
      return { kind: 'refused', sentence, facts };
    }
    const listing = await nft.list();
    // nft's own listing is only known for confirmed rules; other rules are compared with the text given to nft.
    const expected = text !== null && confirmed?.text === text ? confirmed.listing : null;
    if (text !== null && listing !== null && listing === expected) return { kind: 'as-wanted', facts };
    const difference = describeDifference(expected ?? text ?? '', listing ?? '');
    return { kind: 'differs', difference, facts };
  }

  async function tryRules(text: string, generation: number, record: FirewallRecord): Promise<void> {
    const until = Math.round(clock.now()) + trialMs;
    const trial = { generation, text, listing: null, until };
    await store.keep({ ...record, trial, reverted: null });
    waitUntil(until);
    try {
      await nft.replace(text);
    } catch (error) {
      // If nft was stopped, it may have applied the rules. If it refused them, the previous rules remain, including those of an earlier
      // trial.
      const mayBeChanged = record.trial !== null || errorCodeOf(error) === 'command-timed-out';
      const confirmed = mayBeChanged ? await restore(record) : record.confirmed;
      await store.keep({ ...record, confirmed, trial: null });
      throw error;
    }
    // With its listing the trial has started; without it, the next process starts it again.
    await store.keep({ ...record, trial: { ...trial, listing: await nft.list() }, reverted: null });
    log.info({ generation, until }, 'new rules are on trial');
  }

  function waitUntil(at: number): void {
    timer?.cancel();
    const inMs = Math.max(0, at - clock.now());
    timer = clock.after(
      inMs,
      () => void inTurn(() => takeBack('no other server confirmed within 30s that this server is reachable')),
    );
  }

  /** Replaces the rules on trial with the confirmed rules, if any. */
  async function takeBack(sentence: string): Promise<void> {
    try {
      const record = await store.read();
      if (record.trial === null) return;
      const { generation, text } = record.trial;
      const confirmed = await restore(record);
      const reverted = { generation, at: Math.round(clock.now()), sentence, hash: sha256Hex(text) };
      // Stored after the kernel was changed. A crash in between repeats the change, which has no effect.
      await store.keep({ confirmed, trial: null, reverted });
      log.warn({ generation }, `reverted the rules: ${sentence}`);
    } catch (error) {
      if (!(error instanceof MortarError)) throw error;
      log.error({ error: describeError(error) }, 'cannot revert the rules; trying again');
      timer = clock.after(againMs, () => void inTurn(() => takeBack(sentence)));
    }
  }

  async function restore({ confirmed }: FirewallRecord): Promise<FirewallRecord['confirmed']> {
    if (confirmed === null) {
      await nft.remove();
      return null;
    }
    await nft.replace(confirmed.text);
    return { ...confirmed, listing: await nft.list() };
  }

  async function goOn(): Promise<void> {
    const record = await store.read();
    const { confirmed, trial } = record;
    if (confirmed === null && trial === null) return;
    const listing = await nft.list();
    if (trial === null) {
      // A reboot removes the table. If it was edited in the meantime, the reconciler decides what to do.
      if (listing === null) await store.keep({ ...record, confirmed: await restore(record) });
      return;
    }
    if (trial.listing === null) {
      await store.keep({ ...record, confirmed: await restore(record), trial: null });
      return;
    }
    const leftMs = trial.until - clock.now();
    if (listing === trial.listing && leftMs > 0 && leftMs <= trialMs) waitUntil(trial.until);
    else await takeBack('this server restarted before another one confirmed that it is reachable');
  }

  return {
    name: `the table ${tableName} of nftables`,
    async begin() {
      try {
        await inTurn(goOn);
      } catch (error) {
        if (!(error instanceof MortarError) || error.code === 'bad-input') throw error;
        log.error({ error: describeError(error) }, 'cannot read the rules');
        waitUntil(clock.now() + againMs);
      }
    },
    async look(wanted) {
      const record = await store.read();
      let facts = factsOf(record, null);
      try {
        const text = await textOf(wanted.content);
        facts = factsOf(record, text);
        return await compare(text, record, facts);
      } catch (error) {
        return refusedBy(error, facts);
      }
    },
    async write({ content, generation }) {
      try {
        await inTurn(async () => {
          const record = await store.read();
          const text = await textOf(content);
          // The kernel is changed first, because the stored record says what may have to be reverted.
          if (text === null) {
            await nft.remove();
            await store.keep(nothingKept);
            timer?.cancel();
          } else if (text === record.confirmed?.text) {
            const confirmed = await restore({ ...record, confirmed: { ...record.confirmed, generation } });
            await store.keep({ ...nothingKept, confirmed });
            timer?.cancel();
          } else await tryRules(text, generation, record);
        });
        return null;
      } catch (error) {
        if (!(error instanceof MortarError)) throw error;
        return describeError(error);
      }
    },
    confirm: (generation) =>
      inTurn(async () => {
        const record = await store.read();
        const { trial } = record;
        // Without a listing, nft may not have accepted the rules.
        if (trial?.generation !== generation || trial.listing === null || clock.now() >= trial.until)
          throw new MortarError('conflict', `no rules of generation ${generation} are on trial`);
        const { until: _, ...confirmed } = trial;
        await store.keep({ confirmed, trial: null, reverted: null });
        timer?.cancel();
        log.info({ generation }, 'confirmed the rules on trial');
      }),
    async stop() {
      timer?.cancel();
      await turns.idle();
    },
  };
}

/** Returns the rules on trial, and whether the rules of `text` failed before. A later generation may contain the same rules. */
function factsOf({ trial, reverted }: FirewallRecord, text: string | null): PartFacts<'firewall'> {
  const unconfirmed: FirewallState['unconfirmed'] =
    trial === null ? null : { generation: trial.generation, until: trial.until };
  if (reverted === null || text === null || reverted.hash !== sha256Hex(text)) {
    return { unconfirmed, reverted: null };
  }
  const { hash: _, ...told } = reverted;
  return { unconfirmed, reverted: told };
}
