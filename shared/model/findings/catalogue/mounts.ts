// Findings about mounts of volumes.
import { lockMountPoint } from '../../volume/lock-mount-point.ts';
import type { FindingKind } from './finding-kind.ts';

export const aboutMounts = {
  'mount-not-answering': {
    severity: 'critical',
    cause: 'The client process of the mount crashed, or waits for bricks that it cannot reach.',
    remedy:
      'Check its log under /var/log/glusterfs on that host (named after the mount point), and whether the bricks of the volume are up. Mortar replaces a client process that has crashed, or has neither responded nor moved data for some minutes. If the volume was deleted and created again, run systemctl restart MOUNT on that host.',
    cases: {
      'by-hand': {
        cause: 'The client process of the mount crashed, or waits for bricks that it cannot reach.',
        remedy:
          'Check its log under /var/log/glusterfs (named after the mount point), then mount it again. Programs that use it have to open their files again, and containers must be restarted. If the mount has a line in fstab or a unit, use that: this command lacks options such as the backup servers.',
        on: 'SERVER',
        command: `umount -l MOUNT && ${lockMountPoint('MOUNT')} && mount -t glusterfs -o OPTIONS SOURCE MOUNT`,
      },
      container: {
        cause:
          'The client process of an earlier mount has ended. Containers keep the mount that they were started with.',
        remedy: 'Restart these containers or services. Their control groups show which they are.',
        on: 'SERVER',
        command: 'ps -ww -o pid,comm,cgroup -p NUMBER',
      },
      bound: {
        cause:
          'This is a bind mount of a part of another mount, whose client process crashed or cannot reach the bricks.',
        remedy:
          'Repair the original mount first. If it was mounted again, unmount MOUNT with umount -l and repeat the bind mount, or restart its container.',
      },
    },
  },
  'mount-slow': {
    severity: 'warning',
    cause: 'The network to the servers or the disks of the bricks are overloaded.',
    remedy:
      'Check the load of the network and of the disks. The mount works, and Mortar does not interrupt it.',
  },
  'client-cut-off': {
    severity: 'warning',
    cause:
      'A firewall blocks the client, it cannot resolve the name of a server, or it has missed a change of the volume. It may not see all files, and its writes can lack copies or get lost.',
    remedy:
      'On the client, the log of the mount under /var/log/glusterfs shows why. Check that it resolves the names of these servers (getent hosts SERVER), and that firewalls allow port 24007 and all brick ports. It then connects automatically. If not, mount VOLUME again.',
  },
  'client-stranded': {
    severity: 'warning',
    // The servers look at their connections up to half a minute apart.
    graceMs: 60_000,
    cause:
      'The client gets the configuration of the volume from a server that has left the pool, or that it cannot resolve or reach. Mounts from localhost also lose their server after restarts of glusterd. Until the finding ends, Mortar does not add bricks to the volume, rebalance it or shrink it.',
    remedy:
      'If a server that was detached by hand still runs glusterd, stop it there with systemctl disable --now glusterd. Most clients then connect to another server. If the finding stays, stop the programs that use the mount: they would keep the old one. Then mount VOLUME again, with a name of a server of the pool that does not resolve to 127.x.x.x. Details are in "Stranded clients" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host.',
  },
  'mount-missing': {
    severity: 'warning',
    cause: 'The directory is not empty, something else is mounted there, or the client package is missing.',
    remedy:
      'Fix the problem named in the finding. Mortar tries again automatically. To see the declared mounts: mortar server config SERVER.',
    actions: ['show-configuration'],
  },
  'fstab-unmounted': {
    severity: 'warning',
    // After a boot, the agent can report before systemd has mounted the volume.
    graceMs: 60_000,
    cause:
      'systemd tries the mount once at boot, often before enough bricks are up. Programs then write to the local disk.',
    remedy:
      'To let Mortar retry after each boot, replace the line with [[mounts]] in cluster.toml. If the mount is not needed, add noauto. To mount it now, first move local files out of the directory, and restart its programs afterwards.',
    on: 'SERVER',
    command: `mkdir -p MOUNT && ${lockMountPoint('MOUNT')} && mount MOUNT && mountpoint MOUNT`,
  },
  'mount-hides-files': {
    severity: 'warning',
    cause: 'A program wrote to the mount point while the volume was not mounted.',
    remedy:
      'This command moves the files to a new directory beside the mount point, and the volume stays mounted. Copy what you need from there, and restart the programs that wrote them. The finding ends within five minutes.',
    on: 'SERVER',
    command: `unshare -m sh -c 'umount -nl "$0" && to=$(mktemp -d "$0.hidden.XXXXXX") && { chattr -fi "$0"; find "$0" -mindepth 1 -maxdepth 1 -exec mv -vt "$to" {} +; }' MOUNT`,
  },
  'mount-outdated': {
    severity: 'warning',
    cause: 'Options apply only when a volume is mounted, and Mortar does not interrupt a working mount.',
    remedy: 'Stop the programs that use the mount, then mount it again.',
    on: 'SERVER',
    command: 'systemctl restart MOUNT',
  },
  'mount-waiting': {
    severity: 'info',
    cause: 'The declared volume is stopped or does not exist yet.',
    remedy: 'Declare the volume, or start it: gluster volume start VOLUME. It is then mounted automatically.',
  },
  'mount-mended': {
    severity: 'info',
    cause: 'The client process of the mount had ended or hung, and Mortar mounted the volume again.',
    remedy:
      'The mount works again. Restart the containers, bind mounts and programs that used it: they keep the old one. The log under /var/log/glusterfs on that host shows why the client process ended.',
  },
  'user-ids-differ': {
    severity: 'warning',
    cause:
      'The account was created separately on each machine. Files store only the ID of their owner, so files of this user belong to another user on the other machines. Machines with an agent are compared if they have the same files mounted, with GlusterFS or with NFS from a gateway.',
    remedy:
      'Give the user the same ID everywhere. End its processes on SERVER first. Files that it has written from there keep the old ID: change their owner with chown.',
    on: 'SERVER',
    command: 'usermod -u NUMBER NAME',
  },
} as const satisfies Record<string, FindingKind>;
