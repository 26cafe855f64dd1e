/** Reads `--faults`, whose entries are lines of a scenario's timeline. */
import { nodeId } from '../../shared/core/protocol.ts';
import { describeDuration } from '../../shared/core/text/duration.ts';
import { printable } from '../../shared/core/text/printable.ts';
import { expandTimeline } from '../../shared/runtime/faults/intervals.ts';
import { parseTimelineLine } from '../../shared/scenarios/timeline.ts';
import { usageFailure } from '../common/cli/failure.ts';
import type { Program } from './programs.ts';

export interface Fault {
  /** Since the last process has started. */
  readonly atUs: number;
  readonly verb: 'kill' | 'restart';
  /** Its position on the command line, from 0. */
  readonly process: number;
}

const longestRunMs = 86_400_000;
const advice = 'use kill or restart';
const example = 'The processes are numbered from 1, as in --faults "5s kill 3, 20s restart 3".';

/** `forMs` is the time limit that the user has chosen. */
export function readFaults(
  lines: readonly string[],
  programs: readonly Program[],
  forMs = longestRunMs,
): readonly Fault[] {
  // In a timeline, a name is one word.
  const nodes = programs.map(({ name }, i) => ({
    id: nodeId(i + 1),
    name: /^[a-z][\w-]*$/i.test(name) ? name : `${i + 1}`,
  }));
  const timeline = lines.map((line) => {
    const refuse = (cause: string, remedy = example): never => {
      throw usageFailure(printable(`--faults "${line.trim()}": ${cause}. ${remedy}`));
    };
    const parsed = parseTimelineLine(line, { nodes, seed: 0, advice });
    if (!parsed.ok) return refuse(parsed.error);
    const [entry] = parsed.entries;
    if (parsed.plan !== undefined || (entry?.verb !== 'kill' && entry?.verb !== 'restart'))
      return refuse(`sockets does not have this fault: ${advice}`);
    if (entry.at + (('lasts' in entry && entry.lasts) || 0) >= forMs * 1_000)
      return refuse(
        `the run ends after ${describeDuration(forMs * 1_000)}`,
        'Give an earlier time, or a longer --for of up to 24h.',
      );
    return entry;
  });
  return expandTimeline(timeline).map(({ action: { at, verb, node } }) => ({
    atUs: at,
    verb: verb as Fault['verb'],
    process: nodes.findIndex(({ name }) => name === node),
  }));
}
