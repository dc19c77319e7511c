// The commands with which operators are told to interrupt glusterd. Its unit allows six starts an hour: after a seventh stop, the bricks of
// the server would stay down.

/** It fails for a unit that is stopped and disabled, which is no reason to end a repair. */
const forgetStarts = 'systemctl reset-failed glusterd;';

export const stopGlusterd = `${forgetStarts} systemctl stop glusterd`;
export const restartGlusterd = `${forgetStarts} systemctl restart glusterd`;
export const startGlusterd = `${forgetStarts} systemctl enable --now glusterd`;
