/**
 * Reads the scenario of a lecturer's stage, whose variables have their values. The result has the form that the checks
 * and the shrinking of a failure rely on: the nodes are n1, n2 and so on, and each fault states its own duration.
 */

import { listChoices, matchName } from '../../../core/text/names.ts';
import { type Duration, microseconds, seconds, sum } from '../../../core/time.ts';
import { isLinkFault, linkCommandNames } from '../../../runtime/faults/types.ts';
import type { Workload } from '../../../runtime/program/protocol.ts';
import { defaultNames } from '../../../scenarios/file/nodes.ts';
import { readScenario } from '../../../scenarios/file/reader.ts';
import { estimateRunSize } from '../../../scenarios/file/size.ts';
import { isMapping, type Mistake, type Path, quote, withField } from '../../../scenarios/file/values.ts';
import {
  isLateStart,
  logicalVerbs,
  type Scenario,
  type ScenarioNode,
  type TimelineEntry,
} from '../../../scenarios/scenario.ts';
import { formatExact } from '../../../scenarios/text.ts';
import { parseTimelineLine } from '../../../scenarios/timeline.ts';
import { convergenceTime } from '../checks/clock.ts';
import { electionTime } from '../checks/election.ts';
import { recoveryTime, waitLimit } from '../checks/mutex.ts';
import { endOf } from '../checks/periods.ts';
import { assignmentLimits } from '../limits.ts';
import { nameOf } from '../text.ts';
import { createNode, idleClock, idsUpTo, renameNodes, type Setup } from './stage.ts';

export type Fields = Readonly<Record<string, unknown>>;
type Rejection = { readonly mistakes: readonly Mistake[] };
export type SetupResult = { readonly setup: Setup } | Rejection;

const reject = (path: Path, message: string): Rejection => ({ mistakes: [withField({ path, message })] });

function read(fields: Fields): { readonly scenario: Scenario } | Rejection {
  // Version 4 has another first Berkeley round, which would change the runs of existing assignments.
  const result = readScenario({ lockstep: 3, name: 'stage', ...fields });
  return result.ok
    ? result
    : { mistakes: result.errors.map((message, i) => ({ path: result.paths[i] ?? [], message })) };
}

const defaultNamePattern = new RegExp(String.raw`(?<![$\w])(?:${defaultNames.join('|')}|p\d+)\b`, 'i');

/** A number of nodes gives n1, n2 and so on, unless the lines use the names that other scenario files give them. */
function nodesFieldOf({ nodes, timeline, links, election }: Fields): unknown {
  const ring = isMapping(election) ? election.ring : undefined;
  const count = nodes ?? 5;
  const isCount = (typeof count === 'number' || typeof count === 'string') && /^\d{1,2}$/.test(`${count}`);
  return isCount && !defaultNamePattern.test(JSON.stringify([timeline, links, ring]))
    ? idsUpTo(Number(count)).map(nameOf)
    : count;
}

/** The nodes in the order of their ids, with the names that the scenario uses. */
export function readStageNodes(fields: Fields): { readonly nodes: readonly ScenarioNode[] } | Rejection {
  const result = read({ nodes: nodesFieldOf(fields) });
  if ('mistakes' in result) return result;
  const nodes = result.scenario.nodes.toSorted((a, b) => a.id - b.id);
  if (nodes.length < 2 || nodes.length > assignmentLimits.nodes)
    return reject(['nodes'], `found ${nodes.length}, expected 2 to ${assignmentLimits.nodes} nodes`);
  const odd = nodes.find(({ id, role }, i) => id !== i + 1 || role !== 'member');
  return odd === undefined
    ? { nodes }
    : reject(
        ['nodes'],
        `found the ${odd.role} ${odd.name} with id ${odd.id}, expected members with ids 1, 2, 3 and so on`,
      );
}

/** The checks would misjudge a run with any other command. */
const commands = [...linkCommandNames, 'kill', 'restart', 'pause', 'resume'];
const nemesisKinds = 'crash,pause,partition,one-way,link,loss,burst,delay,duplicate,reorder,corrupt,hold,break';
const moreCommands = { clock: ['step'], election: ['elect'], mutex: ['enter'], logical: logicalVerbs } as const;

function findBadCommand(fields: Fields, { nodes, span }: Scenario, workload: Workload): Rejection | undefined {
  const allowed = [...commands, ...moreCommands[workload]];
  for (const [i, line] of ((fields.timeline ?? []) as readonly string[]).entries()) {
    const parsed = parseTimelineLine(line, { nodes, seed: 1, span, isLogical: workload === 'logical' });
    for (const entry of parsed.ok ? parsed.entries : []) {
      const name = entry.verb === 'clock' ? entry.fault.fault : entry.verb;
      const path = ['timeline', i];
      if (!allowed.includes(name) && /\bnemesis\b/i.test(line))
        return reject(path, `${quote(line)}: in a stage, nemesis needs --kinds with some of ${nemesisKinds}`);
      if (!allowed.includes(name))
        return reject(path, `${quote(line)}: found ${name}, but a stage allows only ${listChoices(allowed)}`);
      if (workload === 'logical' && (entry.verb === 'restart' || (entry.verb === 'kill' && !isLateStart(entry))))
        return reject(
          path,
          `${quote(line)}: a logical clock does not crash. To start a node late, write "0s kill n1 --for 1s"`,
        );
      if (entry.verb === 'elect' && entry.node === undefined)
        return reject(path, `${quote(line)}: in a stage, elect needs a node, such as n1`);
    }
  }
  return undefined;
}

function ends(fault: TimelineEntry, later: TimelineEntry): boolean {
  if (isLinkFault(fault)) return later.verb === 'heal';
  const remedy = fault.verb === 'kill' ? 'restart' : 'resume';
  return 'node' in later && later.node === fault.node && later.verb === remedy;
}

/** Replaces `heal`, `restart` and `resume` with the duration of the faults that they end. */
function withDurations(timeline: readonly TimelineEntry[], span: Duration | undefined): readonly TimelineEntry[] {
  const sorted = timeline.toSorted((a, b) => a.at - b.at);
  return sorted.flatMap((entry, i): readonly TimelineEntry[] => {
    const { at, verb } = entry;
    if (verb === 'restart') {
      const previous = sorted
        .slice(0, i)
        .findLast((other) => ['kill', 'restart'].includes(other.verb) && 'node' in other && other.node === entry.node);
      const isDown = previous?.verb === 'kill' && (previous.lasts === undefined || endOf(previous) > at);
      // The restart of a running node is a crash that ends at once.
      return isDown ? [] : [{ at, verb: 'kill', node: entry.node, lasts: microseconds(1) }];
    }
    if (verb === 'heal' || verb === 'resume') return [];
    if (verb === 'break' || !(isLinkFault(entry) || verb === 'kill' || verb === 'pause')) return [entry];
    const undone = sorted.slice(i + 1).find((later) => ends(entry, later))?.at;
    const own = 'lasts' in entry ? endOf(entry) : verb === 'kill' ? undefined : span;
    const end = Math.min(undone ?? Infinity, own ?? Infinity);
    return [end === Infinity ? entry : ({ ...entry, lasts: microseconds(Math.max(1, end - at)) } as TimelineEntry)];
  });
}

/** By default, a run goes on for this long after its last fault or request. */
const finalTimes = {
  clock: sum(convergenceTime, seconds(5)),
  election: sum(electionTime, seconds(3)),
  mutex: sum(recoveryTime, waitLimit, seconds(2)),
  logical: seconds(2),
};

function findBadField(fields: Fields, workload: Workload): Rejection | undefined {
  if (fields.expect !== undefined)
    return reject(['expect'], 'a stage does not check expect: remove it, and list invariants under check');
  if (workload !== 'election' && isMapping(fields.election) && fields.election.ring !== undefined)
    return reject(['election', 'ring'], `found a ring for the workload ${workload}, expected one only for election`);
  const section = fields[workload];
  const algorithm = isMapping(section) ? section.algorithm : section;
  if (algorithm !== undefined && (typeof algorithm !== 'string' || matchName(algorithm, ['program']) === undefined))
    return reject([workload], `found ${quote(algorithm)}, expected program, because the workload is ${workload}`);
  const long = ['timeline', 'links'].find(
    (key) =>
      ((fields[key] as unknown[] | undefined)?.length ?? 0) > assignmentLimits.lines && Array.isArray(fields[key]),
  );
  return long === undefined
    ? undefined
    : reject([long], `found too many lines, expected at most ${assignmentLimits.lines}`);
}

export function readStageScenario(fields: Fields, workload: Workload): SetupResult {
  const badField = findBadField(fields, workload);
  if (badField !== undefined) return badField;
  const section = fields[workload];
  const result = read({
    delay: '10ms',
    span: formatExact(assignmentLimits.span),
    // The failure detector belongs to the election, which does not start by itself.
    ...(workload === 'mutex' && { election: { begins: 'manual' } }),
    // Without an election, the clocks would have no leader after a crash of the highest node.
    ...(workload === 'clock' && { election: 'bully' }),
    ...fields,
    nodes: nodesFieldOf(fields),
    [workload]: isMapping(section) ? { ...section, algorithm: 'program' } : 'program',
  });
  if ('mistakes' in result) return result;
  const { name, title, seed, expectations, expectedVerdicts, ...scenario } = result.scenario;
  const badCommand = findBadCommand(fields, result.scenario, workload);
  if (badCommand !== undefined) return badCommand;
  if (scenario.timeline.length > assignmentLimits.lines)
    return reject(['timeline'], `found ${scenario.timeline.length} faults, expected at most ${assignmentLimits.lines}`);
  const lastEnd = Math.max(0, ...withDurations(scenario.timeline, undefined).map(endOf));
  const span = fields.span === undefined ? microseconds(lastEnd + finalTimes[workload]) : scenario.span;
  if (span > assignmentLimits.span)
    return reject(
      ['span'],
      `found a run of ${formatExact(span)}, expected at most ${formatExact(assignmentLimits.span)}`,
    );

  const rename = (old: string): string => nameOf(scenario.nodes.find((node) => node.name === old)?.id ?? 0);
  const setup = {
    ...scenario,
    ...(scenario.clock !== 'program' && idleClock),
    nodes: scenario.nodes.toSorted((a, b) => a.id - b.id).map(({ id, offset, drift }) => createNode(id, offset, drift)),
    ...(scenario.links && { links: scenario.links.map((link) => renameNodes(link, rename)) }),
    timeline: withDurations(scenario.timeline, span).map((entry) => renameNodes(entry, rename)),
    span,
  };
  return estimateRunSize({ ...result.scenario, ...setup }).heartbeats > assignmentLimits.heartbeats
    ? reject(
        ['election'],
        `found more than ${assignmentLimits.heartbeats} heartbeats in one run: use a longer detector.every`,
      )
    : { setup };
}
