/**
 * The version of Lockstep, as recorded in saved runs and histories. A browser cannot read package.json, so this is a
 * copy, and a test keeps the two equal.
 */
export const release = '0.17.0';

/** Says why a client cannot use a console of this release, if it cannot. A console before 0.15.0 names no release. */
export function describeOtherRelease(consoleRelease: string | undefined): string | undefined {
  if (consoleRelease === release) return undefined;
  const other = consoleRelease === undefined ? 'an earlier Lockstep' : `Lockstep ${consoleRelease}`;
  return `the cluster runs ${other}, but this is Lockstep ${release}`;
}
