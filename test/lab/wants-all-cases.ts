// MORTAR_LAB_ALL=1 asks for the lab tests without their shortcuts, which takes much longer. The README lists what changes.

export function wantsAllCases(): boolean {
  return process.env.MORTAR_LAB_ALL === '1';
}
