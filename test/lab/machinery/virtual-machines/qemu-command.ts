// The command that starts a virtual machine in the directory of its server. The processor is emulated, because test machines rarely have KVM.
import { type LabRecord, oneTo, serverDirectory } from '../host/lab-record.ts';
import { linkName } from '../host/network.ts';
import { diskFile } from '../servers/disks.ts';

/** QEMU has a network namespace of its own, with the same link to the lab as a container. All of it disappears with the process. */
const networkScript = `
ip link add bridge0 up type bridge
ip link add uplink0 type veth peer name "$1" netns "$PPID"
ip tuntap add tap0 mode tap
for link in uplink0 tap0; do ip link set "$link" master bridge0 up; done
shift
exec "$@"`;

/** With less than half a core, the agent's looks time out. Most kernels share the cores among sessions, and QEMU has its own. */
const priorityScript = 'echo -15 >/proc/self/autogroup; exec nice -n -15 "$@"';

const kernelOptions = [
  ...['console=ttyS0', 'rw', 'quiet', 'panic=-1', 'net.ifnames=0'],
  // These save CPU time.
  ...['mitigations=off', 'cryptomgr.notests', 'init_on_alloc=0'],
  // The emulated processor stands still while this machine is busy.
  ...['no_timer_check', 'tsc=reliable', 'nowatchdog'],
];

/** The argument by which the QEMU process of a server is found. */
export function guestName(directory: string): string {
  return `guest=${directory}`;
}

export function qemuCommand(record: LabRecord, index: number): string[] {
  const directory = serverDirectory(record.name, index);
  const mac = `52:54:00:00:00:${index.toString(16).padStart(2, '0')}`;
  return [
    ...['unshare', '--net', 'sh', '-euc', networkScript, 'sh', linkName(record.subnet, index)],
    ...['sh', '-c', priorityScript, 'sh'],
    ...['qemu-system-x86_64', '-name', guestName(directory), '-accel', 'tcg', '-m', '2048'],
    ...['-nodefaults', '-no-reboot', '-display', 'none', '-serial', 'stdio'],
    ...['-kernel', 'kernel', '-initrd', 'initrd', '-append', kernelOptions.join(' ')],
    ...['-monitor', 'unix:monitor.sock,server=on,wait=off', '-device', 'virtio-rng-pci'],
    ...['-chardev', 'socket,id=commands,path=commands.sock,server=on,wait=on'],
    ...['-device', 'virtio-serial-pci', '-device', 'virtserialport,chardev=commands,name=commands'],
    ...['-netdev', 'tap,id=lab,ifname=tap0,script=no,downscript=no'],
    ...['-device', `virtio-net-pci,netdev=lab,mac=${mac},romfile=`],
    ...['root.img', ...oneTo(record.disks).map((n) => diskFile(directory, n))].flatMap(diskOptions),
  ];
}

/** A power cut only loses the cache of the guest, so this machine need not sync. */
function diskOptions(file: string, n: number): string[] {
  return [
    ...['-drive', `file=${file},id=disk${n},format=raw,if=none,cache=unsafe,discard=unmap`],
    ...['-device', `virtio-blk-pci,drive=disk${n},serial=LAB-${n}`],
  ];
}
