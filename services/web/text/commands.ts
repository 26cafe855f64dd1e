/** Shell commands that a viewer can copy into a terminal. */

/**
 * Say this wherever a text shows `npx lockstep`. In another folder, npx would download the package `lockstep` from npm,
 * which is a different program.
 */
export const inLockstepFolder = 'in the folder where Lockstep is installed';

/** Where to type `command`. Docker Compose also needs that folder, for its file. */
export const placeOf = (command: string): string =>
  /^(?:npx|docker compose) /.test(command) ? inLockstepFolder : 'in a terminal';
