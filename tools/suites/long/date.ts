/** The long tests try other seeds every day. The variable `SEED_DATE`, such as 2027-01-31, repeats those of that day. */

/** The date in UTC. */
export const seedDate = process.env.SEED_DATE ?? new Date().toISOString().slice(0, 10);
if (!/^\d{4}-\d\d-\d\d$/.test(seedDate) || !(Date.parse(seedDate) >= 0))
  throw new Error(`SEED_DATE is ${seedDate}, expected a date such as 2027-01-31`);
const day = Date.parse(seedDate) / 86_400_000;

/** The first of the day's 50,000 seeds. It has at most nine digits, and is above every fixed seed of a swarm. */
export const firstSeedOfDay = 50_000 * (1 + (day % 10_000));

/**
 * The `count` items whose turn it is. Consecutive days go through the whole list. This suits a test that is known to pass
 * only with certain seeds, which a new seed could fail by chance.
 */
export const shareOfDay = <T>(items: readonly T[], count = 1): readonly T[] =>
  Array.from({ length: Math.min(count, items.length) }, (_, i) => items[(day * count + i) % items.length] as T);

/** For the message of a failure. */
export const howToRepeat = `to repeat this run, set SEED_DATE=${seedDate}`;
