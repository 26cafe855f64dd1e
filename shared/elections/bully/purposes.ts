/** The message kinds that both variants of Bully send, and the purpose of each. */
export const purposes = { 'bully.election': 'request', 'bully.ok': 'reply', 'bully.coordinator': 'announcement' } as const;
