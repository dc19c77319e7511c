// Every program that the tests run on this machine, by its Debian package. Missing ones are installed before the first test, and unit tests
// find no others. A package without a program names one of its files.
import type { Project } from './slow-tests.ts';

export const programs = {
  unit: {
    acl: 'getfacl setfacl',
    apt: 'apt-get',
    attr: 'getfattr setfattr',
    bash: 'bash',
    'btrfs-progs': 'mkfs.btrfs',
    coreutils: `base64 basename cat chgrp chmod chown cp cut date dd dirname du echo env false head id install ln ls md5sum mkdir mkfifo mknod
      mktemp mv od printf readlink rm rmdir seq sha256sum shuf sleep sort stat sync tail tee timeout touch tr true truncate uname wc yes`,
    dash: 'sh',
    diffutils: 'cmp diff',
    dpkg: 'dpkg',
    e2fsprogs: 'mkfs.ext4',
    fdisk: 'sfdisk',
    findutils: 'find xargs',
    git: 'git',
    grep: 'grep',
    gzip: 'gzip',
    mawk: 'awk',
    mount: 'losetup mount umount',
    openssl: 'openssl',
    'perl-base': 'perl',
    python3: 'python3',
    sed: 'sed',
    systemd: 'systemctl systemd-escape systemd-notify timedatectl',
    tar: 'tar',
    'util-linux':
      'addpart blkid blockdev chrt flock ionice mkswap mountpoint nsenter partx prlimit setpriv setsid unshare wipefs',
    xfsprogs: 'mkfs.xfs xfs_growfs',
  },
  lab: {
    acl: 'setfacl',
    attr: 'setfattr',
    'debian-archive-keyring': '/usr/share/keyrings/debian-archive-keyring.gpg',
    e2fsprogs: 'mkfs.ext4',
    iproute2: 'ip',
    mmdebstrap: 'mmdebstrap',
    mount: 'losetup',
    'systemd-container': 'systemd-nspawn',
    'util-linux': 'chrt flock nsenter setpriv unshare',
  },
  virtualMachine: { 'openssh-client': 'ssh', 'qemu-system-x86': 'qemu-system-x86_64', socat: 'socat' },
  browser: {
    'chromium-headless-shell': 'chromium-headless-shell',
    'fonts-dejavu-core': '/usr/share/fonts/truetype/dejavu/DejaVuSans.ttf',
  },
  packages: {
    'dpkg-dev': 'dpkg-buildpackage',
    gpg: 'gpg',
    'gpg-agent': 'gpg-agent',
    lintian: 'lintian',
    make: 'make',
    'man-db': 'man',
  },
  python: { flake8: 'flake8', mypy: 'mypy' },
} satisfies Record<string, Record<string, string>>;

export type Use = keyof typeof programs;

export const usesOf: Readonly<Record<Project, readonly Use[]>> = {
  unit: ['unit'],
  simulation: [],
  browser: ['browser'],
  prometheus: [],
  npm: ['packages'],
  python: ['python'],
  fleet: ['unit'],
  'main-path': ['lab'],
  openstack: ['lab'],
  lab: ['lab', 'packages'],
  'lab-waiting': ['lab', 'packages'],
  'lab-shared': ['lab'],
  'lab-alone': ['lab', 'packages'],
  'lab-virtual': ['lab', 'virtualMachine'],
};

/**
 * The files that are skipped if a package is missing and cannot be installed, by the start of their name below test/. Tests that ask for
 * a lab, a browser or loop devices skip themselves. nats-server is not installed, but unpacked into the cache.
 */
export const skippedWithout: Readonly<Record<string, readonly string[]>> = {
  apt: ['coordinator/cli/install/pack-packages'],
  attr: ['agent/privileged/work/volumes/purge-brick'],
  'btrfs-progs': ['agent/privileged/disks/filesystem-remains'],
  fdisk: ['agent/privileged/work/slots/grow-layers'],
  flake8: ['python'],
  git: ['packaging/packages/build-suffix', 'support/runner/plan-run'],
  mypy: ['python'],
  'nats-server': [
    'agent/doctor/doctor',
    'agent/main',
    'coordinator/bus-away',
    'coordinator/cli/doctor',
    'coordinator/full-disk',
    'coordinator/link/bus-authority',
    'coordinator/link/foreign-nats',
    'coordinator/link/nats-server',
    'coordinator/main',
    'coordinator/remedies',
    'shared/runtime/nats-bus',
  ],
  systemd: ['coordinator/cli/first-lines'],
  xfsprogs: ['agent/privileged/disks/filesystem-remains', 'agent/privileged/work/slots/grow-layers'],
};
