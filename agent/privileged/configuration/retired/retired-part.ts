// The retired servers as a part of the configuration: this host refuses them, and stops GlusterFS if it is one of them. The rules need no
// trial, because they leave the bus alone.
import { join } from 'node:path';
import { readTextOrNull, writeFileDurably } from '../../../../shared/runtime/files.ts';
import { type PortEdges, readGlusterdPorts } from '../../gluster/glusterd-ports.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { transactionOf } from '../firewall/firewall-rules.ts';
import { createNft } from '../firewall/nft.ts';
import { type Part, type PartLook, refusedBy, type Wanted } from '../part.ts';
import { refusalTable, renderRefusal } from './refusal-rules.ts';
import { readOwnPeer, type StoreEdges, stopGluster } from './stop-gluster.ts';

const maxRulesBytes = 1024 * 1024;

export function createRetiredPart(
  edges: PortEdges & StoreEdges & Pick<HostEdges, 'stateDirectory' | 'runCommand'>,
): Part<'retired'> {
  const { filesystem } = edges;
  const nft = createNft(edges.runCommand, refusalTable);
  /** mortar-retired.service loads it at boot. It exists whenever the table may, so other hosts never run nft. */
  const path = join(edges.stateDirectory, 'retired.nft');

  async function survey({ content = [] }: Wanted<'retired'>) {
    const own = content.length === 0 ? null : await readOwnPeer(edges);
    const addresses = content.flatMap((each) => each.addresses);
    const rules = addresses.length === 0 ? null : renderRefusal(addresses, await readGlusterdPorts(edges));
    return { isRetired: content.some(({ peer }) => peer === own), rules };
  }

  async function look(wanted: Wanted<'retired'>): Promise<PartLook<'retired'>> {
    const { isRetired, rules } = await survey(wanted);
    const differs = (line: string) => ({ kind: 'differs' as const, difference: [line], facts: {} });
    if (isRetired) return differs('+ the glusterd of a retired server');
    const stored = await readTextOrNull(filesystem, path, maxRulesBytes);
    if (rules === null && stored !== null) return differs(`+ table ${refusalTable}`);
    if (rules !== null && !(stored?.includes(rules.mark) && (await nft.list())?.includes(rules.mark)))
      return differs(`- table ${refusalTable}`);
    return { kind: 'as-wanted', facts: {} };
  }

  return {
    name: 'the refusal of retired servers',
    isAlwaysRepaired: true,
    async begin() {},
    look: (wanted) => look(wanted).catch((error) => refusedBy(error, {})),
    async write(wanted) {
      const { isRetired, rules } = await survey(wanted);
      if (isRetired) {
        const problem = await stopGluster(edges);
        if (problem !== null) return problem;
      }
      if (rules === null) {
        await nft.remove();
        await filesystem.rm(path, { force: true });
      } else {
        await writeFileDurably(filesystem, path, transactionOf(rules.text, refusalTable), { mode: 0o600 });
        await nft.replace(rules.text);
      }
      return null;
    },
    async stop() {},
  };
}
