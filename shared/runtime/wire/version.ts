/**
 * Nodes and the console connect only if they have the same wire version. `npm run generate` raises it when the schema of
 * a message or an event changes. Raise it by hand after a change to the handshake or to the console's frames.
 */
export const wireVersion = 5;
