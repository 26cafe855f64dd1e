import type { Explanation } from '../explanation.ts';
import { findTokenWaits } from '../token/token-waits.ts';

export const explanation: Explanation = {
  findWaits: findTokenWaits,
  // The ring is in order of the ids.
  isSkipped: (node, from, to) => (from < to ? from < node && node < to : from < node || node < to),
};
