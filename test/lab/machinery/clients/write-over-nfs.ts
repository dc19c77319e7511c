// Writes files from an NFSv4 client, as the machine's kernel may have no NFS. Debian's nfs-cp can only copy small files: it sends up to
// 1 MiB at once, and its library fails to encode more than 3.8 KiB for version 4. Its success also does not mean that a file is on the disks.
import type { Server } from '../servers/server.ts';

/** Copies standard input to a new file. Succeeds only if the gateway has confirmed that the file is on the disks. */
const program = `
import ctypes, glob, os, sys

address, share, name = sys.argv[1:]
nfs = ctypes.CDLL(glob.glob('/usr/lib/*/libnfs.so.??')[0])
nfs.nfs_init_context.restype = ctypes.c_void_p
nfs.nfs_get_error.restype = ctypes.c_char_p
context = ctypes.c_void_p(nfs.nfs_init_context())
file = ctypes.c_void_p()
written = 0

def call(function, *arguments):
    result = getattr(nfs, function)(context, *arguments)
    if result < 0:
        print(written)
        sys.exit(nfs.nfs_get_error(context).decode())
    return result

call('nfs_set_version', 4)
call('nfs_mount', address.encode(), f'/{share}'.encode())
call('nfs_open2', f'/{name}'.encode(), os.O_CREAT | os.O_WRONLY, 0o644, ctypes.byref(file))
while part := sys.stdin.buffer.read(3500):
    written += call('nfs_write', file, ctypes.c_uint64(len(part)), part)
call('nfs_fsync', file)
call('nfs_close', file)
print(written)
`;

const programPath = '/run/write-over-nfs.py';

export interface NfsWrite {
  /** The bytes that the gateway accepted before an error. */
  readonly bytes: number;
  /** Empty if all bytes are on the disks. */
  readonly error: string;
}

/** Writes `bytes` zeros to the new file `name` of a share, until an error. This is slow: each MiB takes 300 round trips. */
export async function writeOverNfs(
  client: Server,
  address: string,
  share: string,
  name: string,
  bytes: number,
): Promise<NfsWrite> {
  await client.writeFile(programPath, program);
  const script = `head -c ${bytes} /dev/zero | python3 ${programPath} ${address} ${share} ${name}`;
  const { stdout, stderr } = await client.run(['sh', '-c', script]);
  return { bytes: Number(stdout), error: stderr };
}

/**
 * Writes one small file after the other. Each has the time of its start as name and content. Returns how to stop it, which returns
 * the names of the confirmed files.
 */
export async function writeSteadily(
  client: Server,
  address: string,
  share: string,
): Promise<() => Promise<string[]>> {
  const script = `
    while :; do
      now=$(date +%s.%N)
      echo $now | timeout 3 python3 -S ${programPath} ${address} ${share} $now >/dev/null 2>&1 && echo $now >>/run/written
      sleep 0.5
    done`;
  await client.writeFile(programPath, program);
  await client.writeFile('/run/write', script);
  await client.sh('systemd-run --quiet --unit=writer sh /run/write');
  return async () => (await client.sh('systemctl stop writer; cat /run/written')).trim().split('\n');
}
