// Containers share the clock of the kernel. So only Mortar's programs get a clock that can be set; files keep their true times.
import type { Server } from '../servers/server.ts';

const offsetFile = '/etc/lab-clock-offset';

const preload = `const now = Date.now;
let offset = 0;
const look = () => (offset = Number(require('node:fs').readFileSync('${offsetFile}', 'utf8')));
look();
setInterval(look, 500).unref();
Date.now = () => now() + offset;
`;

export async function installClock(server: Server): Promise<void> {
  await server.writeFile(offsetFile, '0');
  await server.writeFile('/etc/lab-clock.cjs', preload);
  const dropIn = '[Service]\nEnvironment="NODE_OPTIONS=--require /etc/lab-clock.cjs"\n';
  await server.writeFile('/etc/systemd/system/mortar-.service.d/clock.conf', dropIn);
}

/** Sets the clock of `server` to the true time plus `offsetMs`. */
export async function setClock(server: Server, offsetMs: number): Promise<void> {
  await server.sh(
    `echo ${offsetMs} >${offsetFile}.new; sync ${offsetFile}.new; mv ${offsetFile}.new ${offsetFile}; sync /etc`,
  );
}
