// The steps that a new client needs before a mount command of GlusterFS works, as items of a list.

/** More would push the mount command off the screen. */
const mostLines = 8;

export function ClientSetup({ hostsLines = [] }: { hostsLines: readonly string[] | undefined }) {
  return (
    <>
      <li>
        Install the client:
        <pre>apt install glusterfs-client</pre>
      </li>
      {hostsLines.length > 0 && (
        <li>
          Unless DNS has these names, add to <code>/etc/hosts</code>:
          {hostsLines.length <= mostLines ? (
            <pre>{hostsLines.join('\n')}</pre>
          ) : (
            <details>
              <summary>{hostsLines.length} lines</summary>
              <pre>{hostsLines.join('\n')}</pre>
            </details>
          )}
        </li>
      )}
    </>
  );
}
