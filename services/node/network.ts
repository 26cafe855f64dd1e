/** The configured link delays, from the environment. Time-outs are derived from them. */
import { parseDeed } from '../../shared/faults/deed-text.ts';
import type { Network } from '../../shared/tuning.ts';
import type { Values } from './variables.ts';

export type NetworkValues = Pick<Values, 'LINK_DELAY' | 'LINKS'>;

/** Node names are not checked here, and malformed entries are skipped: `readConfig` reports both. */
export function networkOf({ LINK_DELAY, LINKS = '' }: NetworkValues): Network {
  const links = LINKS.split(';').flatMap((line) => {
    const [verb, ...args] = line.trim().split(/\s+/);
    const parsed = verb === 'delay' ? parseDeed(verb, args, { node: (name) => name }) : undefined;
    return parsed?.ok === true ? [parsed.deed] : [];
  });
  return { delay: LINK_DELAY ?? undefined, links };
}
