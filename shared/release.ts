/** The version of Lockstep that saved runs and histories record. A test keeps it equal to the one in package.json, which a browser cannot read. */
export const release = '0.2.0';
