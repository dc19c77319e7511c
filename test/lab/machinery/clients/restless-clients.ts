// Clients that do all that a change of bricks can harm: they hold deleted and replaced files, and create, change, rename and remove
// directories below a default ACL and a setgid bit. Each works in a directory of its own.
import { expect } from 'vitest';
import type { Server } from '../servers/server.ts';
import { expectIntact } from './expect-intact.ts';

/** Gives user 1000 all rights. The servers have no setfacl. */
export const openAcl =
  '0200000001000700ffffffff02000700e803000004000500ffffffff10000700ffffffff20000000ffffffff';

const program = `
import errno, json, os, random, sys, threading, time
action, top, record = sys.argv[1:4]
ACLS = ['system.posix_acl_access', 'system.posix_acl_default']
errors, lost, longest, expected = [], [], 0, {}

def state(path):
    status = os.stat(path)
    names = [name for name in os.listxattr(path) if name in ACLS or name.startswith('user.')]
    return [status.st_uid, status.st_gid, status.st_mode, {name: os.getxattr(path, name).hex() for name in names}]

def call(function, *args):
    global longest
    for attempt in range(20):
        began = time.monotonic()
        try: return function(*args)
        except OSError as error:
            errors.append(f'{errno.errorcode[error.errno]} {function.__name__} {args[0]}')
            if error.errno != errno.ESTALE or attempt == 19: raise
            time.sleep(0.05)
        finally: longest = max(longest, time.monotonic() - began)

def put(path, content):
    with open(path, 'wb') as file: file.write(content)

class Nameless:
    def __init__(self, name, is_replaced, is_written):
        self.name, self.is_written, self.content = name, is_written, os.urandom(5000)
        call(put, name, self.content)
        self.file = call(os.open, name, os.O_RDWR if is_written else os.O_RDONLY)
        call(os.pread, self.file, 1, 0)
        if is_replaced: call(put, name + '.new', b'new'); call(os.rename, name + '.new', name)
        else: call(os.unlink, name)
    def use(self):
        try:
            if self.is_written:
                more = os.urandom(700)
                call(os.pwrite, self.file, more, len(self.content)); call(os.fsync, self.file)
                self.content += more
            os.posix_fadvise(self.file, 0, 0, os.POSIX_FADV_DONTNEED)
            if call(os.pread, self.file, 1 << 24, 0) != self.content: lost.append(f'{self.name} has other content')
        except OSError: lost.append(self.name)

def is_running(pause):
    time.sleep(pause)
    return not os.path.exists(record + '.stop')

def hold_long(name, pause):
    kinds = [(False, True), (False, False), (True, False)] + [(True, True)] * int(sys.argv[4])
    files = [Nameless(f'{name}-{n}', *kind) for n, kind in enumerate(kinds)]
    ready.release()
    while is_running(0.2):
        if not pause and not lost:
            for each in files: each.use()
    for each in files: each.use()

def hold_briefly():
    files, n = [], 0
    while is_running(0.2):
        files.append(Nameless(f'temporary-{n}', False, True)); n += 1
        files[len(files) // 2].use()
        if len(files) > 8: files[0].use(); os.close(files.pop(0).file)

def make_directory(path, n):
    call(os.mkdir, path)
    attributes = {name: '${openAcl}' for name in ACLS} if n % 2 else {}
    for name in ACLS:
        if attributes: call(os.setxattr, path, name, bytes.fromhex(attributes[name]))
        else: call(os.removexattr, path, name)
    if n % 3 == 0: call(os.setxattr, path, 'user.n', b'1'); attributes['user.n'] = '31'
    owner, mode = (1001 + n % 7, 40 + n % 5), (0o2770 if n % 4 == 1 else 0o770) if n % 2 else 0o750
    call(os.chown, path, *owner); call(os.chmod, path, mode); call(put, path + '/file', b'content')
    expected[path] = [*owner, 0o40000 | mode, attributes]

def change_directories():
    n = 20
    while is_running(0.1):
        n += 1
        make_directory(f'{random.choice("ab")}/{n}', n)
        path = random.choice(list(expected))
        if n % 3 == 0:
            moved = ('b' if path[0] == 'a' else 'a') + path[1:]
            call(os.rename, path, moved); expected[moved] = expected.pop(path)
        elif n % 3 == 1:
            call(os.unlink, path + '/file'); call(os.rmdir, path); del expected[path]
        else:
            call(os.chown, path, 2000 + n, -1); expected[path][0] = 2000 + n

os.makedirs(top, exist_ok=True); os.chdir(top)
if action == 'verify':
    expected = json.load(open(record))['expected']
    # Names come first, because a listing would show the client where the files are.
    def read(path):
        try: return [state(path), open(path + '/file').read()]
        except OSError as error: return str(error)
    wrong = [f'{path}: {read(path)} instead of {wanted}' for path, wanted in expected.items() if read(path) != [wanted, 'content']]
    listed = {f'{parent}/{name}' for parent in 'ab' for name in os.listdir(parent)}
    print(json.dumps(wrong + sorted(listed ^ set(expected)))); sys.exit()
for parent in 'ab':
    os.mkdir(parent); os.chown(parent, 0, 77); os.setxattr(parent, ACLS[1], bytes.fromhex('${openAcl}')); os.chmod(parent, 0o2775)
for n in range(20): make_directory(f'a/{n}', n)
ready = threading.Semaphore(0)
work = [lambda: hold_long('idle', True)]
if action == 'busy': work += [lambda: hold_long('busy', False), hold_briefly, change_directories]
threads = [threading.Thread(target=each) for each in work]
for thread in threads: thread.start()
for _ in work[:2]: ready.acquire()
longest = 0; put(record + '.ready', b'')
for thread in threads: thread.join()
put(record, json.dumps({'errors': errors, 'lost': lost, 'longestMs': longest * 1000, 'expected': expected}).encode())`;

export interface RestlessClient {
  readonly server: Server;
  /** The directory of the volume that it mounts. It must exist. */
  readonly mounted?: string;
  /** It uses its open files only at the end. */
  readonly isIdle?: boolean;
}

export interface Restlessness {
  /** Such as `ESTALE rename a/7`. Only a call with that error is repeated. */
  readonly errors: string[];
  /** The open files that could not be read or written. */
  readonly lost: string[];
  readonly longestMs: number;
}

/** Resolves when the clients have their files open. With `writesReplaced`, they also write to files that a rename has replaced. */
export async function startRestlessClients(
  volume: string,
  clients: readonly RestlessClient[],
  writesReplaced: boolean,
) {
  const onEach = (script: (name: string, client: RestlessClient) => string) =>
    Promise.all(
      clients.map((client, at) =>
        client.server.sh(script(`${volume}-${at}`, client), { timeoutMs: 300_000 }),
      ),
    );
  const mount = (name: string, { mounted = '' }: RestlessClient) =>
    `mkdir -p /mnt/${name}; mount -t glusterfs -o acl $(hostname):/${volume}${mounted} /mnt/${name}`;
  const run = (action: string, name: string) =>
    `python3 /var/tmp/restless.py ${action} /mnt/${name}/${name} /var/tmp/${name} ${Number(writesReplaced)}`;
  for (const { server } of clients) await server.writeFile('/var/tmp/restless.py', program);
  await onEach(
    (
      name,
      client,
    ) => `${mount(name, client)}; systemd-run --quiet --unit ${name} ${run(client.isIdle ? 'idle' : 'busy', name)}
      until [ -e /var/tmp/${name}.ready ]; do systemctl is-active --quiet ${name}; sleep 0.1; done`,
  );
  return {
    async stop(): Promise<Restlessness> {
      const outputs = await onEach(
        (name) =>
          `touch /var/tmp/${name}.stop; while systemctl is-active --quiet ${name}; do sleep 0.1; done; cat /var/tmp/${name}`,
      );
      const all: Restlessness[] = outputs.map((output) => JSON.parse(output));
      return {
        errors: all.flatMap(({ errors }) => errors),
        lost: all.flatMap(({ lost }) => lost),
        longestMs: Math.max(...all.map(({ longestMs }) => longestMs)),
      };
    },
    /** Returns the directories that new mounts do not show as their clients have left them. */
    async findWrong(): Promise<string[]> {
      const outputs = await onEach(
        (name, client) => `umount /mnt/${name}; ${mount(name, client)}; ${run('verify', name)}`,
      );
      return outputs.flatMap((output) => JSON.parse(output));
    },
    unmount: () => onEach((name) => `systemctl kill --signal KILL ${name} || true; umount -l /mnt/${name}`),
  };
}

/** Expects that all bricks of a volume have the same directories, with the same owners, modes, ACLs and attributes. */
export async function expectEqualDirectories(servers: readonly Server[], volume: string): Promise<void> {
  const list = `
import os, sys
for brick in sys.argv[1:]:
    os.chdir(brick); lines = []
    for path, names, _ in os.walk('.'):
        names[:] = [name for name in names if not name.startswith('.glusterfs')]
        status = os.stat(path)
        wanted = sorted(name for name in os.listxattr(path) if name.startswith(('user.', 'system.', 'trusted.gfid')) or '.limit-' in name)
        lines.append(f'{path!a} {status.st_uid}:{status.st_gid} {status.st_mode:o} ' + ' '.join(os.getxattr(path, name).hex() for name in wanted))
    print(*sorted(lines), sep='\\n', end='\\f')`;
  const outputs = await Promise.all(
    servers.map((server) =>
      server.sh(`python3 - $(ls -d /bricks/b?/${volume}-?/.glusterfs 2>&- | xargs -r dirname)`, {
        input: list,
      }),
    ),
  );
  const [first = '', ...others] = outputs.join('').split('\f').slice(0, -1);
  expect(others.length).toBeGreaterThan(0);
  for (const other of others)
    await expectIntact(() =>
      expect(
        [...new Set(first.split('\n')).symmetricDifference(new Set(other.split('\n')))].slice(0, 20),
      ).toEqual([]),
    );
}
