"""Two clients that create the same names at the same moment, and append, rename and fill meanwhile. Node has no fallocate.

Usage: racers.py VOLUME begin|race|check FILE_BYTES. The volume is mounted on /mnt/VOLUME-1 to -3; the third mount only checks.
"""
import glob, json, os, random, subprocess, sys, threading, time, uuid

volume, action, file_bytes = sys.argv[1], sys.argv[2], int(sys.argv[3])
mounts = [f'/mnt/{volume}-{number}' for number in (1, 2, 3)]
state_path = f'/tmp/{volume}.json'
# `written` has the offsets of the acknowledged bytes of each file.
state = {'directories': [], 'old': [], 'written': {}, 'races': 0, 'errors': []}


def write(client, path, offset, first_name=None):
    target = f'{mounts[client]}/{path}'
    name = first_name or target
    try:
        with open(os.open(name, os.O_WRONLY | os.O_CREAT), 'wb') as file:
            os.pwrite(file.fileno(), b'x', offset)
            os.fsync(file.fileno())
        if first_name:
            os.rename(name, target)
        state['written'].setdefault(path, []).append(offset)
    except OSError as error:
        state['errors'].append(error.strerror)


def write_together(path, offset):
    """A client that hangs is mounted again, which makes its call fail."""
    barrier = threading.Barrier(2)

    def work(client):
        barrier.wait()
        write(client, path, offset + client)

    threads = [threading.Thread(target=work, args=[client], daemon=True) for client in (0, 1)]
    for thread in threads:
        thread.start()
    for thread, mount in zip(threads, mounts):
        thread.join(40)
        if thread.is_alive():
            subprocess.run(f'umount -fl {mount}; mount -t glusterfs localhost:/{volume} {mount}', shell=True, check=True)


def new_name():
    return f"{random.choice(state['directories'])}/{uuid.uuid4().hex}"


def take_turn():
    write_together(new_name(), 0)
    state['races'] += 1
    if state['races'] % 8 == 0:
        old = random.choice(state['old'])
        write_together(old, max(state['written'][old]) + 1)
        write(0, new_name(), 0, f'{mounts[0]}/{new_name()}')
    time.sleep(0.15)


def add_directory():
    state['directories'].append(uuid.uuid4().hex)
    os.mkdir(f"{mounts[0]}/{state['directories'][-1]}")


def fill(between):
    while (space := os.statvfs(mounts[0])).f_bavail > 0.2 * space.f_blocks:
        with open(f'{mounts[0]}/{new_name()}', 'wb') as file:
            os.posix_fallocate(file.fileno(), 0, file_bytes)
        between()


def damage_of(path, offsets):
    copies = [copy for copy in glob.glob(f'/bricks/*/{volume}-1/{path}') if os.stat(copy).st_mode & 0o777]
    if len(copies) > 1:
        return 'doubled'
    try:
        with open(f'{mounts[2]}/{path}', 'rb') as file:
            data = file.read()
    except OSError as error:
        return error.strerror
    return None if all(data[offset:offset + 1] == b'x' for offset in offsets) else 'lost write'


if action == 'begin':
    for _ in range(6):
        add_directory()
    state['old'] = [new_name() for _ in range(30)]
    for path in state['old']:
        write(0, path, 0)
    fill(lambda: None)
else:
    with open(state_path) as file:
        state = json.load(file)
if action == 'race':
    while os.path.exists(f'/tmp/{volume}.changing'):
        take_turn()
    add_directory()
    fill(take_turn)
if action == 'check':
    damage = [*filter(None, (damage_of(*entry) for entry in state['written'].items()))]
    print(json.dumps({'races': state['races'], 'errors': state['errors'], 'damage': damage}))
with open(state_path, 'w') as file:
    json.dump(state, file)
