/**
 * What can become of a message, and how a row of the `messages` frame tells of one. The control room writes these rows, and the page
 * draws them: both must mean the same by them.
 */
export const fates = ['received', 'lost', 'cut', 'unanswered', 'flying'] as const;
export type Fate = (typeof fates)[number];

/**
 * The numbers of a row, in this order: the event of the history that tells of the message, the place of its kind in the frame's list,
 * the two nodes, when it was sent, how long it took, and the place of its fate in the list above.
 */
export const columns = ['id', 'kind', 'from', 'to', 'sentUs', 'delayUs', 'fate'] as const;
