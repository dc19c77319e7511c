# Serves shares with S3 and Swift: OpenStack Swift in one process, on one gateway. Each share is an account with a directory of its own, so its
# size limits the objects, and nothing is left elsewhere when it is deleted. Swift keeps one copy of them, because GlusterFS keeps the others.
import hashlib
import ipaddress
import json
import os
import secrets
import sqlite3
import subprocess
import sys
import time
import traceback
from array import array
from functools import lru_cache
from glob import glob

import eventlet
from eventlet import wsgi
from swift.account.server import AccountController
from swift.common import storage_policy, utils
from swift.common.db import DatabaseBroker
from swift.common.http_protocol import SwiftHttpProtocol
from swift.common.middleware.tempauth import TempAuth
from swift.common.ring.ring import RingData
from swift.common.swob import HTTPBadRequest, HTTPForbidden, HTTPNotFound, HTTPRequestEntityTooLarge, HTTPServiceUnavailable
from swift.common.wsgi import run_wsgi
from swift.container.backend import ContainerBroker
from swift.container.server import ContainerController
from swift.container.updater import ContainerUpdater
from swift.obj import updater
from swift.obj.diskfile import BaseDiskFileManager
from swift.obj.server import ObjectController
from swift.obj.updater import ObjectUpdater
from swift.proxy import server as proxy

from s3_request import extend_requests

# The agent replaces the file whenever shares or keys change.
HOME = '/var/lib/mortar/s3'
CONFIG = f'{HOME}/config.json'
RUN = '/run/mortar-s3'
# Owns the objects. It is the same on every gateway, and Debian and systemd give it to no other user.
USER = 65530
PREFIX = 'AUTH_'
# The part of a share that new objects leave free. Without it, the lists could not be changed, and no object be deleted.
RESERVED = 1 / 64
# GlusterFS needs less than half the time for such pieces than for those of Swift's default.
CHUNK = 1024 * 1024
# A brick that fails can block GlusterFS for its ping-timeout of 42 seconds.
PATIENCE = 60
SWEEP_SECONDS = 30
DAY = 86_400


def read_config():
    with open(CONFIG) as file:
        return json.load(file)


@lru_cache(maxsize=1)
def read_shares(_version):
    shares = read_config()['shares']
    for share in shares.values():
        share['allow'] = [ipaddress.ip_network(each) for each in share['allow']]
    return shares


def current_shares():
    """Returns the shares by name. A change needs no restart, so it interrupts no client."""
    return read_shares(os.stat(CONFIG).st_mtime_ns)


def secret_of(access_key: str) -> str | None:
    share, _, name = access_key.partition(':')
    return current_shares().get(share, {'keys': {}})['keys'].get(name)


class Cache:
    """What Swift otherwise keeps in memcached: tokens, and facts about accounts and containers."""

    def __init__(self, size=10_000):
        self.size = size
        self.kept = {}

    def get(self, key, **_):
        value, end = self.kept.get(key, (None, 0))
        return value if end == 0 or end > time.time() else None

    def set(self, key, value, time=0, **_):
        self.delete(key)
        if len(self.kept) >= self.size:
            del self.kept[next(iter(self.kept))]
        self.kept[key] = (value, time and now() + time)

    def delete(self, key, *_):
        self.kept.pop(key, None)


def now():
    return time.time()


def create_cache(_global_conf, **_conf):
    cache = Cache()

    def add_cache(app):
        def call(env, start_response):
            env['swift.cache'] = cache
            # Also part of all requests that Swift derives from this one.
            env['swift.infocache'] = {'client': env['REMOTE_ADDR']}
            return app(env, start_response)

        return call

    return add_cache


class Keys(TempAuth):
    """Admits clients with a key of their share."""

    def __call__(self, env, start_response):
        self.users = {
            f'{share}:{name}': {
                'key': secret,
                'url': f'$HOST/v1/{PREFIX}{share}',
                # A token has the groups of its key, and ends with it, even if a new key has the same name.
                'groups': ['.admin', hashlib.sha256(secret.encode()).hexdigest()],
            }
            for share, settings in current_shares().items()
            for name, secret in settings['keys'].items()
        }
        return super().__call__(env, start_response)

    def get_groups(self, env, token):
        groups = super().get_groups(env, token)
        if not groups:
            return groups
        share, user = groups.split(',')[:2]
        isValid = user in self.users and groups == self._get_user_groups(share, user, PREFIX + share)
        return groups if isValid else None


def check_share(app):
    """Refuses other addresses than those of the clients of a share, and objects for which it has no space."""

    def call(env, start_response):
        address = ipaddress.ip_address(env['swift.infocache']['client'])
        address = getattr(address, 'ipv4_mapped', None) or address
        has_key = env['swift.authorize']

        def authorize(req):
            _, account, _, name = req.split_path(1, 4, True)
            share = current_shares().get((account or '').removeprefix(PREFIX))
            if share is None or not any(address in network for network in share['allow']):
                return HTTPForbidden(request=req)
            if 'x-delete-at' in req.headers or 'x-delete-after' in req.headers:
                return HTTPBadRequest(request=req, body='Objects cannot expire on this gateway.\n')
            refusal = has_key(req)
            # Without its account, Swift would answer that the bucket does not exist.
            if refusal is None and not os.path.isdir(f"{share['directory']}/swift"):
                return HTTPServiceUnavailable(request=req, body='The volume of the share is not available.\n')
            if refusal is None and name and req.method == 'PUT' and (req.content_length or 0) > free_in(share):
                return HTTPRequestEntityTooLarge(request=req, body='The share is full.\n')
            return refusal

        env['swift.authorize'] = authorize
        return app(env, start_response)

    return call


def free_in(share):
    space = os.statvfs(share['directory'])
    return (space.f_bavail - space.f_blocks * RESERVED) * space.f_frsize


def create_keys(global_conf, **conf):
    return lambda app: Keys(check_share(app), {**global_conf, **conf})


class Storage:
    """Swift's servers for accounts, containers and objects. Each share has its own, below its directory."""

    def __init__(self, devices):
        self.devices = devices
        self.changed = set()
        self.server_of = lru_cache(maxsize=None)(lambda device, directory: devices[device](conf_of(directory)))

    def __call__(self, env, start_response):
        _, device, partition, account, *rest = env['PATH_INFO'].split('/', 4)
        share = current_shares().get(account.removeprefix(PREFIX))
        if share is None or device not in self.devices:
            return HTTPNotFound()(env, start_response)
        directory = share['directory']
        if env['REQUEST_METHOD'] not in ('GET', 'HEAD'):
            self.changed.add(directory)
        env['PATH_INFO'] = '/'.join(['', 'swift', partition, account, *rest])
        return self.server_of(device, directory)(env, start_response)

    def sweep(self):
        """Does regularly what Swift leaves to other programs."""
        while True:
            eventlet.sleep(SWEEP_SECONDS)
            self.changed &= {share['directory'] for share in current_shares().values()}
            for directory in list(self.changed):
                self.changed.discard(directory)
                try:
                    sweep_share(directory)
                except Exception:
                    traceback.print_exc()
                    self.changed.add(directory)


def sweep_share(directory):
    """Repeats missed changes of lists, updates the totals of the account, and forgets deleted objects."""
    conf = conf_of(directory)
    # Not run_once, which may fork this process with all its requests.
    ObjectUpdater(conf).object_sweep(f'{directory}/swift')
    ContainerUpdater(conf).container_sweep(f'{directory}/swift/containers')
    for path in glob(f'{directory}/swift/containers/*/*/*/*.db'):
        ContainerBroker(path).reclaim(now() - DAY, now() - DAY)


def conf_of(directory):
    return {
        'devices': directory,
        'mount_check': 'false',
        'swift_dir': RUN,
        'recon_cache_path': RUN,
        'log_level': 'WARNING',
        # Other copies would have to learn of a deletion.
        'reclaim_age': '0',
        'container_update_timeout': PATIENCE,
        'conn_timeout': PATIENCE,
        'node_timeout': PATIENCE,
        'network_chunk_size': CHUNK,
        'disk_chunk_size': CHUNK,
    }


def create_proxy(global_conf, **conf):
    eventlet.spawn_n(
        wsgi.server, listener, storage, log_output=False, protocol=SwiftHttpProtocol, capitalize_response_headers=False
    )
    eventlet.spawn_n(storage.sweep)
    return proxy.app_factory(global_conf, **conf)


def read_certificate(path, host):
    """Returns the certificate and its key. Creates them for `host` if they are missing and not the operator's."""
    if os.path.dirname(path) == HOME and not os.path.exists(path):
        kind = 'IP' if ':' in host or host.replace('.', '').isdigit() else 'DNS'
        command = 'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -batch -days 36500 -keyout -'
        names = ['-subj', '/CN=Mortar S3', '-addext', f'subjectAltName={kind}:{host}']
        usage = ['-addext', 'keyUsage=critical,digitalSignature,keyCertSign']
        pem = subprocess.run([*command.split(), *names, *usage], check=True, stdout=subprocess.PIPE).stdout
        write(f'{path}.new', pem)
        os.rename(f'{path}.new', path)
    with open(path, 'rb') as file:
        return file.read()


def keep_list(_broker, reason):
    """Reports a list that cannot be read. Swift would move it away, because it expects other copies."""
    raise sqlite3.DatabaseError(reason)


def keep_object(_device, path):
    """The same for an object. It may be intact after a failed read, so clients must not be told that it is missing."""
    if sys.exc_info()[1] is not None:
        raise
    return path


def put_durably(broker, record, put=DatabaseBroker.put_record):
    """Changes a list. Swift does not sync that, so after a power failure, objects would be missing in the list for good."""
    put(broker, record)
    with open(broker.pending_file, 'ab') as file:
        os.fsync(file.fileno())


def write(path, content):
    with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), 'wb') as file:
        file.write(content)


def become_user():
    """Gives up root, after the user was allowed to read the configuration, also the next ones."""
    os.chmod(HOME, 0o2750)
    os.chown(HOME, 0, USER)
    os.chown(CONFIG, 0, USER)
    os.chown(RUN, USER, USER)
    os.setgroups([])
    os.setgid(USER)
    os.setuid(USER)


def start_swift(config, certificate, devices, port):
    write(f'{RUN}/certificate.pem', certificate)
    write(f'{RUN}/swift.conf', b'[swift-hash]\nswift_hash_path_suffix = mortar\n')
    ip = '::' if ':' in config['address'] else '0.0.0.0'
    with open(f'{os.path.dirname(__file__)}/s3.conf') as file:
        proxy_conf = file.read().format(ip=ip, port=config['port'], run=RUN, chunk=CHUNK, patience=PATIENCE)
    write(f'{RUN}/proxy.conf', proxy_conf.encode())
    for device, kind in zip(devices, ['account', 'container', 'object']):
        node = {'id': 0, 'region': 1, 'zone': 1, 'weight': 1, 'ip': '127.0.0.1', 'port': port, 'device': device}
        node = {**node, 'replication_ip': node['ip'], 'replication_port': port, 'meta': ''}
        RingData([array('H', [0])], [node], 32).save(f'{RUN}/{kind}.ring.gz')
    utils.set_swift_dir(RUN)
    storage_policy.reload_storage_policies()
    # Only replication between copies needs these hashes.
    BaseDiskFileManager.invalidate_hash = staticmethod(lambda _directory: None)
    DatabaseBroker.put_record = put_durably
    DatabaseBroker.quarantine = keep_list
    BaseDiskFileManager.quarantine_renamer = staticmethod(keep_object)
    # Only used to move away changes of lists that cannot be read.
    updater.renamer = lambda *_, **__: None
    extend_requests(secret_of)
    sys.exit(run_wsgi(f'{RUN}/proxy.conf', 'proxy-server'))


if __name__ == '__main__':
    settings = read_config()
    pem = read_certificate(settings['certificate'], settings['host'])
    become_user()
    listener = eventlet.listen(('127.0.0.1', 0))
    # The names are secret, because every user of this server can reach the port.
    servers = [AccountController, ContainerController, ObjectController]
    storage = Storage({secrets.token_hex(16): server for server in servers})
    start_swift(settings, pem, list(storage.devices), listener.getsockname()[1])
