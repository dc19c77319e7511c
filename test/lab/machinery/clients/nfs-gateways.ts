// Looks at the NFS gateways of a lab: their exports, and which of them has the common address.
import type { MortarLab } from '../../mortar.ts';
import type { Server } from '../servers/server.ts';

export const exportManager = [
  'org.ganesha.nfsd',
  '/org/ganesha/nfsd/ExportMgr',
  'org.ganesha.nfsd.exportmgr',
];

/** `shares` are in the volume films. */
export function watchGateways(mortar: MortarLab, gateways: Server[], address: string, shares: string[]) {
  async function holders(): Promise<Server[]> {
    const running = gateways.filter((server) => server.isRunning());
    const texts = await Promise.all(running.map((server) => server.sh('ip -brief address')));
    return running.filter((_, index) => texts[index]?.includes(` ${address}/`));
  }
  return {
    holders,
    holder: () =>
      mortar.until('one gateway to have the address', async () => {
        const [one, ...others] = await holders();
        return others.length === 0 && (one ?? null);
      }),
    exported: (server: Server) =>
      mortar.until(`the exports of ${server.name}`, async () => {
        const { stdout } = await server.run(['busctl', 'call', ...exportManager, 'ShowExports']);
        return shares.every((share) => stdout.includes(`"/mortar/films/${share}"`));
      }),
  };
}
