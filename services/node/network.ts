/** The configured link delays, from the environment. Time-outs are derived from them. */

import { parseDeed } from '../../shared/faults/deed-text.ts';
import { isLinkVerb, linkVerbs, rulesOfDeed } from '../../shared/faults/deeds.ts';
import type { Rule } from '../../shared/faults/rules.ts';
import type { Network } from '../../shared/tuning.ts';
import type { Cluster } from './cluster.ts';
import { parseShaping } from './commands.ts';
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

/** The rules of LINKS, or an error message. */
export function linkRulesOf({ LINKS = '' }: NetworkValues, cluster: Cluster): readonly Rule[] | string {
  const rules: Rule[] = [];
  for (const line of LINKS.split(';').filter((part) => part.trim() !== '')) {
    const [verb = '', ...args] = line.trim().split(/\s+/);
    const parsed = isLinkVerb(verb)
      ? parseShaping(verb, args, cluster)
      : { ok: false as const, error: `there is no ${verb}: use ${linkVerbs.join(', ')}` };
    if (!parsed.ok) return `LINKS=${LINKS} is refused: ${parsed.error}`;
    rules.push(...rulesOfDeed(parsed.deed));
  }
  return rules;
}
