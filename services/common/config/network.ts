/** Reads the link delays and link faults from the environment. Timeouts are derived from the delays. */

import { type Names, type Parsed, parseDeed } from '../../../shared/faults/deed-text.ts';
import { isLinkVerb, type LinkDeed, linkVerbs, renamed, rulesOfDeed } from '../../../shared/faults/deeds.ts';
import type { Rule } from '../../../shared/faults/rules.ts';
import type { NodeId } from '../../../shared/protocol.ts';
import { findNode, namesIn } from '../../../shared/scenario/command-parser.ts';
import type { Network } from '../../../shared/tuning.ts';
import { messageKinds } from '../../../shared/wire.ts';
import type { Cluster } from '../cluster.ts';
import type { Values } from './variables.ts';

export type NetworkValues = Pick<Values, 'LINK_DELAY' | 'LINKS'>;

export type LinkFault = Exclude<LinkDeed<string>, { verb: 'heal' | 'break' }>;

function parseLinks(text: string, names: Names): readonly Parsed<LinkDeed<string>>[] {
  const entries = text.split(';').filter((entry) => entry.trim() !== '');
  return entries.map((entry) => {
    const [command = '', ...args] = entry.trim().split(/\s+/);
    return isLinkVerb(command)
      ? parseDeed(command, args, names)
      : { ok: false, error: `unknown link fault "${command}": use one of ${linkVerbs.join(', ')}` };
  });
}

/** Node names are not checked here, and malformed entries are skipped: `readConfig` reports both. */
export function networkOf({ LINK_DELAY, LINKS = '' }: NetworkValues): Network {
  const links = parseLinks(LINKS, { node: (name) => name }).flatMap((entry) => (entry.ok && entry.fault.verb === 'delay' ? [entry.fault] : []));
  return { delay: LINK_DELAY ?? undefined, links };
}

/** The faults of LINKS, or an error message. */
export function linkFaultsOf({ LINKS = '' }: NetworkValues, cluster: Cluster): readonly LinkFault[] | string {
  const entries = parseLinks(LINKS, namesIn({ nodes: cluster, messages: messageKinds }));
  const invalid = entries.find((entry) => !entry.ok);
  return invalid === undefined
    ? entries.flatMap((entry) => (entry.ok && entry.fault.verb !== 'heal' && entry.fault.verb !== 'break' ? [entry.fault] : []))
    : `LINKS=${LINKS} is invalid: ${invalid.error}`;
}

/** The link rules of LINKS, or an error message. */
export function linkRulesOf(values: NetworkValues, cluster: Cluster): readonly Rule[] | string {
  const faults = linkFaultsOf(values, cluster);
  return typeof faults === 'string'
    ? faults
    : faults.flatMap((fault) => rulesOfDeed(renamed(fault, (name) => findNode(cluster, name)?.id as NodeId)));
}
