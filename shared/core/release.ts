/**
 * The version of Lockstep, as recorded in saved runs and histories. A browser cannot read package.json, so this is a
 * copy, and a test keeps the two equal.
 */
export const release = '0.15.0';
