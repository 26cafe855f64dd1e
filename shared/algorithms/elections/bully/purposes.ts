/** The message kinds that Bully sends both with and without majority votes, and the purpose of each. */
export const purposes = {
  'bully.election': 'request',
  'bully.ok': 'reply',
  'bully.coordinator': 'announcement',
} as const;
