// Compares the serial numbers of disks. A cloud uses the UUID of a volume, of which virtio-blk shows 20 characters and SCSI all of them.

const uuid = /^([0-9a-f]{8})-?([0-9a-f]{4})-?([0-9a-f]{4})-?([0-9a-f])[0-9a-f]{3}-?[0-9a-f]{12}$/i;

/** Returns a UUID as virtio-blk shows it, which keeps more than 60 random bits. Any other text stays as it is. */
export function shortSerialOf(serial: string): string {
  return uuid.test(serial) ? serial.toLowerCase().replace(uuid, '$1-$2-$3-$4') : serial;
}

/**
 * Whether a disk with `serials` is the one with the serial number `wanted`. This permits formatting, so the disk must show all of `wanted`,
 * and only the short form of a UUID stands for a longer number: physical disks of one batch differ in their last characters.
 */
export function hasSerial(serials: readonly string[], wanted: string): boolean {
  return serials.some((serial) => serial === wanted || shortSerialOf(serial) === wanted);
}
