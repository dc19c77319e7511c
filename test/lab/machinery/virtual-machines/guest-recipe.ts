// What a virtual machine needs in addition to the base image. A change creates a new image at the next start.

export const guestPackages = [
  ...['udev', 'lvm2', 'dmeventd', 'thin-provisioning-tools'],
  ...['nfs-common', 'openssh-server'],
];

/** Only unpacked: Debian's own initramfs would double the time of a boot. */
export const kernelPackages = ['linux-image-cloud-amd64', 'busybox-static'];

/** The link gets the name that it has in a container. */
const init = `#!/busybox sh
/busybox mount -t devtmpfs dev /dev
for module in /modules/*; do /busybox insmod $module; done
/busybox ip link set eth0 name host0
/busybox mount -t ext4 /dev/vda /root
exec /busybox switch_root /root /sbin/init
`;

/** Commands arrive by SSH on a serial port, so they work with any firewall and without a cable, and no network reaches this shell. */
const commandsUnit = `[Unit]
Description=Commands of the lab
Requires=dev-virtio\\x2dports-commands.device
After=dev-virtio\\x2dports-commands.device

[Service]
RuntimeDirectory=sshd
ExecStart=/bin/sh -c 'exec /usr/sbin/sshd -i -f /etc/lab-sshd <>/dev/virtio-ports/commands >&0'
KillMode=process
OOMPolicy=continue
TasksMax=infinity

[Install]
WantedBy=multi-user.target
`;

const sshdSettings = `HostKey /etc/ssh/ssh_host_ed25519_key
PermitRootLogin yes
PermitEmptyPasswords yes
LoginGraceTime 0
MaxSessions 100
`;

/** By their path in the directory of the build. */
export const guestFiles: Readonly<Record<string, string>> = {
  'initrd/init': init,
  'upper/etc/lab-sshd': sshdSettings,
  'upper/etc/systemd/system/lab-commands.service': commandsUnit,
  'upper/etc/systemd/system.conf.d/lab.conf':
    '[Manager]\nDefaultTimeoutStartSec=600\nDefaultDeviceTimeoutSec=600\n',
};

/** Runs in a mount namespace of its own. $1 is the directory of the build, and $2 the layers of the system. Fills $1/image. */
export const buildScript = `
cd "$1"
mkdir -p image unpacked work root upper/usr/lib initrd/dev initrd/root initrd/modules
for package in archives/linux-*.deb archives/busybox-static_*.deb; do dpkg-deb --extract "$package" unpacked; done
cp unpacked/boot/vmlinuz-* image/kernel
mv "$(find unpacked -path '*/lib/modules')" upper/usr/lib
version=$(ls upper/usr/lib/modules)
mount -t overlay lab-guest -o "lowerdir=$2,upperdir=$1/upper,workdir=$1/work" root
chroot root depmod "$version"

cp "$(find unpacked -type f -path '*/bin/busybox')" initrd
chmod +x initrd/init
chroot root modprobe --set-version "$version" --show-depends --all virtio_pci virtio_blk virtio_net ext4 |
  awk '$1 == "insmod" && !seen[$2]++ { print 100 + NR, $2 }' |
  while read -r order module; do cp "root$module" "initrd/modules/$order-\${module##*/}"; done
(cd initrd; find . | ./busybox cpio -o -H newc) >image/initrd

chroot root sh -euc '
  usermod --password "" --shell /bin/sh root
  systemctl enable --quiet lab-commands.service
  systemctl mask --quiet ssh.service ssh.socket getty.target
  rm /etc/systemd/system/sysinit.target.wants/lab-disks.service'
mkfs.ext4 -q -E lazy_itable_init=0 -d root image/root.img 4G`;
