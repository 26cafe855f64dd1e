/** Large amounts of time as people write them. Data, and the texts that programs read, keep their milliseconds. */

/** The magnitude of `us` microseconds: `12.5 s`, `25 min`, `4 min 59 s`, `3 h 20 min`. */
export function formatLongSpan(us: number, isExact = false): string {
  const length = Math.abs(us);
  const step = isExact ? 1 : length < 60e6 ? 1e5 : length < 3_600e6 ? 1e6 : 60e6;
  const rounded = Math.round(length / step) * step;
  const parts = { h: Math.floor(rounded / 3_600e6), min: Math.floor(rounded / 60e6) % 60, s: (rounded % 60e6) / 1e6 };
  const shown = Object.entries(parts).filter(([, count]) => count > 0);
  return shown.map(([unit, count]) => `${count} ${unit}`).join(' ') || '0 s';
}

/** Ten seconds or more in milliseconds, but not as part of a name or a setting. */
const largeAmount = /(?<![\w.:=])(\d{5,}(?:\.\d+)?) ?ms\b/g;

/**
 * Changes the unit of each large amount in a finished text, such as a verdict or a reason from a history. If rounding
 * would make different amounts look equal, none is rounded.
 */
export function withReadableAmounts(text: string): string {
  const amounts = new Set([...text.matchAll(largeAmount)].map(([, ms]) => Number(ms) * 1_000));
  const isExact = new Set([...amounts].map((us) => formatLongSpan(us))).size < amounts.size;
  return text.replace(largeAmount, (_, ms: string) => formatLongSpan(Number(ms) * 1_000, isExact));
}
