// What the help of a command says after its options, where these alone do not show how to do an everyday task.

export const everydayHelp = {
  health: `
Each problem is a finding, shown with its code, its subject and a remedy.
'mortar repair' lists those that Mortar can repair.`,

  joinToken: `
Install mortar-agent on the new server, and run the printed command there.
'mortar server install' does both over SSH. 'mortar disk add' then offers its
disks, and adds it to the pool.`,

  maintenance: `
To reboot all servers in turn, run this on a host that stays up:

  mortar server maintenance --all --run 'ssh root@$SERVER systemctl reboot'

Mortar waits until each server is back and healed, even if the command fails.
Without --run, it tells you when each server can go offline.`,

  plan: `
This only proposes a plan, also with --wait. 'mortar plan approve PLAN' carries
it out.`,

  policy: `
mode=off only monitors, mode=plan proposes expansions, and mode=auto carries
them out, within a limit. level.freePercent is the threshold. Example:

  mortar policy films --set mode=auto limits.maxBricks=12`,

  repair: `
Without arguments, it lists each CODE and SUBJECT. A preview names the options
that its repair needs. To replace a dead disk, attach the new one, and run:

  mortar disk replace gluster3:/bricks/disk1 /dev/sdc`,

  replaceDisk: `
This formats the new disk, mounts it where the dead one was, and heals its
bricks. Name it by its path or its serial number; 'mortar disks' lists both.

  mortar disk replace gluster3:/bricks/disk1 /dev/sdc`,

  webhook: `
The URL of a webhook is often its only secret, so it is no argument. Paste it at
the question, or pass it in a file or on standard input:

  mortar notify add webhook chat --format text`,

  email: `
With --user, type the password at the question, or pass it in a file or on
standard input:

  mortar notify add email ops --host smtp.example.org --user mortar \\
    --from mortar@example.org --to ops@example.org`,

  scrub: `
Without --content, it compares only names, sizes, owners and attributes.`,
} as const;
