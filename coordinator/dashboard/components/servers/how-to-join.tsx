// The first step after the installation: how to join a server.
import { useMay } from '../../client/caller.ts';
import { linkTo } from '../../client/route.ts';

export function HowToJoin() {
  return (
    <>
      No servers. To add one, install <code>mortar-agent</code> on it. Then run{' '}
      <code>mortar join-token create</code> on the coordinator host
      {useMay('admin') && (
        <>
          , or choose “Add server” under <a href={linkTo('servers')}>Servers</a>,
        </>
      )}{' '}
      to get the command that joins it.
    </>
  );
}
