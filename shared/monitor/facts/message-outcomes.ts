/**
 * The possible outcomes of a message, and the row layout of the `messages` frame. The console writes the rows and the
 * web UI reads them.
 */
export const messageRowOutcomes = ['received', 'lost', 'cut', 'unanswered', 'flying'] as const;
export type MessageRowOutcome = (typeof messageRowOutcomes)[number];

/**
 * The numbers in a row: the number of the history event, the index of the message kind in the frame's list, the sender,
 * the receiver, the send time, the delay, and the index of the outcome in the list above.
 */
export const messageColumns = ['id', 'kind', 'from', 'to', 'sentUs', 'delayUs', 'outcome'] as const;
