/**
 * WebSocket close codes. `superseded` is Lockstep's own: a later incarnation of the connecting node is already
 * connected.
 */
export const closeCodes = { leaving: 1001, policy: 1008, slow: 1013, superseded: 4409 } as const;
