/** Reads the link delays and link faults from the environment. Timeouts are derived from the delays. */

import type { NodeId } from '../../../shared/core/protocol.ts';
import { findNode } from '../../../shared/core/text/names.ts';
import {
  type NameResolver,
  type ParsedFault,
  parseLinkFaultArguments,
} from '../../../shared/runtime/faults/link-fault-text.ts';
import type { LinkRule } from '../../../shared/runtime/faults/link-rules.ts';
import {
  isLinkCommandName,
  type LastingLinkFault,
  type LinkFault,
  linkCommandNames,
  mapFaultNodes,
  rulesOfFault,
  withoutDuration,
} from '../../../shared/runtime/faults/types.ts';
import type { Network } from '../../../shared/runtime/tuning.ts';
import { messageKinds } from '../../../shared/runtime/wire/wire.ts';
import { nameResolverOf } from '../../../shared/scenarios/fault-commands.ts';
import type { Cluster } from '../cluster.ts';
import type { VariableValues } from './variables.ts';

function parseLinks(text: string, names: NameResolver): readonly ParsedFault<LinkFault<string>>[] {
  const entries = text.split(';').filter((entry) => entry.trim() !== '');
  return entries.map((entry) => {
    const [command = '', ...args] = entry.trim().split(/\s+/);
    if (!isLinkCommandName(command))
      return { ok: false, error: `unknown link fault "${command}": use one of ${linkCommandNames.join(', ')}` };
    const parsed = parseLinkFaultArguments(command, args, names);
    return parsed.ok ? { ok: true, fault: withoutDuration(parsed.fault) } : parsed;
  });
}

/**
 * Returns the link delays. Node names are not checked here, and malformed entries are skipped: `readConfig` reports
 * both kinds of error.
 */
export function networkOf({ LINK_DELAY, LINKS = '' }: VariableValues): Network {
  const links = parseLinks(LINKS, { node: (name) => name }).flatMap((entry) =>
    entry.ok && entry.fault.verb === 'delay' ? [entry.fault] : [],
  );
  return { delay: LINK_DELAY ?? undefined, links };
}

/** The faults of LINKS, or an error message. */
export function linkFaultsOf(
  { LINKS = '' }: VariableValues,
  cluster: Cluster,
): readonly LastingLinkFault<string>[] | string {
  const entries = parseLinks(LINKS, nameResolverOf({ nodes: cluster, messages: messageKinds }));
  const invalid = entries.find((entry) => !entry.ok);
  return invalid === undefined
    ? entries.flatMap((entry) =>
        entry.ok && entry.fault.verb !== 'heal' && entry.fault.verb !== 'break' ? [entry.fault] : [],
      )
    : `LINKS=${LINKS} is invalid: ${invalid.error}`;
}

/** The link rules of LINKS, or an error message. */
export function linkRulesOf(values: VariableValues, cluster: Cluster): readonly LinkRule[] | string {
  const faults = linkFaultsOf(values, cluster);
  return typeof faults === 'string'
    ? faults
    : faults.flatMap((fault) => rulesOfFault(mapFaultNodes(fault, (name) => findNode(cluster, name)?.id as NodeId)));
}
