// MORTAR_LAB_ALL=1 asks for the lab tests without their shortcuts, which takes much longer. The README lists what changes.

export function wantsAllCases(): boolean {
  return process.env.MORTAR_LAB_ALL === '1';
}

/** Whether servers get settings that save CPU time. Benches and the demo keep the defaults. */
export function savesCpu(): boolean {
  return process.env.VITEST === 'true' && !wantsAllCases();
}
