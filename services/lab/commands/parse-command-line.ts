/**
 * Parses a command for the cluster, such as `kill kmc`, from the command line. Scenario timelines and the HTTP API use
 * the same parser. The Commander library provides the help text of such a command, but does not interpret its
 * arguments.
 */
import type { Command } from 'commander';
import { optionsOf } from '../../../shared/scenarios/command-names.ts';
import { type ClusterCommand, parseFaultCommand } from '../../../shared/scenarios/fault-commands.ts';
import { usageFailure } from '../../common/cli/failure.ts';

/**
 * Parses without contacting a cluster, so that a mistake is reported even if no cluster runs. Any argument is therefore
 * accepted as the name of a node, and the caller must check that the node exists. `V` must include the name of
 * `command`. For a command that is not a fault, `parse` must be `parseClusterCommand`.
 */
export function parseCommandLine<V extends ClusterCommand['verb']>(
  command: Command,
  parse = parseFaultCommand,
): ClusterCommand & { readonly verb: V } {
  const known = optionsOf(command.name());
  const options = command.options
    .filter((option) => known.includes(option.name()) && command.getOptionValueSource(option.attributeName()) === 'cli')
    .map((option) => `--${option.name()}=${command.getOptionValue(option.attributeName())}`);
  const nodes = [...command.args, command.getOptionValue('from') ?? []]
    .flat()
    .map((name) => ({ id: Number.NaN, name }));
  const parsed = parse([command.name(), ...command.args, ...options], { nodes, seed: 0 });
  if (!parsed.ok) throw usageFailure(parsed.error);
  return parsed.command as ClusterCommand & { readonly verb: V };
}
