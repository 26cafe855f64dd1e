/**
 * The faults of a scenario that can keep heartbeats from arriving. A history does not record heartbeats, and it records a pause only when the pause
 * ends. So the checker of the failure detector takes these faults from the scenario.
 */
import { type DetectorConfig, detectorTimeout } from '../../detector/heartbeat.ts';
import { type Delay, maxDelayOf } from '../../faults/delay.ts';
import type { LinkRule } from '../../faults/link-rules.ts';
import { type FaultAction as Fault, isLinkCommandName, isLinkFault, type LinkFault, mapFaultNodes, rulesOfFault } from '../../faults/types.ts';
import type { Assumption } from '../../model/assumptions.ts';
import type { NodeId } from '../../protocol.ts';
import { type Duration, later, none, type TrueTime } from '../../time.ts';
import { type BrokenAssumption, forever } from '../broken-assumptions.ts';

interface Entry {
  readonly at: Duration;
  readonly verb: string;
}
type TimedFault = Entry & Fault<string>;

/** The fields of a scenario that are read here. */
interface Scenario {
  readonly nodes: readonly { readonly id: NodeId; readonly name: string; readonly role: string }[];
  readonly delay: Delay | null;
  readonly loss: number;
  readonly links?: readonly LinkFault<string>[];
  readonly timeline: readonly Entry[];
}

/** These end a pause, because they resume the process or end it. */
const pauseEnders: readonly string[] = ['resume', 'kill', 'crash', 'wipe', 'stop', 'restart'];

const affectsHeartbeats = (entry: Entry): entry is TimedFault =>
  isLinkCommandName(entry.verb) || ['pause', 'stall', ...pauseEnders].includes(entry.verb);

/** For each entry of a sorted timeline, the first later entry that ends its fault, if any. */
function findEnders(timeline: readonly TimedFault[]): readonly (TimedFault | undefined)[] {
  let nextHeal: TimedFault | undefined;
  /** By node. `resume` ends a pause, but not a stall. */
  const nextEnder = { pause: new Map<string, TimedFault>(), stall: new Map<string, TimedFault>() };
  const backwards = timeline.toReversed().map((entry) => {
    if (entry.verb === 'heal') nextHeal = entry;
    if (isLinkFault<string>(entry)) return nextHeal;
    if (entry.verb === 'pause' || entry.verb === 'stall') return nextEnder[entry.verb].get(entry.node);
    if ('node' in entry && pauseEnders.includes(entry.verb)) {
      nextEnder.pause.set(entry.node, entry);
      if (entry.verb !== 'resume') nextEnder.stall.set(entry.node, entry);
    }
    return undefined;
  });
  return backwards.toReversed();
}

/** `start` is the true time at which the timeline starts. */
export function heartbeatFaults(scenario: Scenario, detector: DetectorConfig, start: TrueTime): readonly BrokenAssumption[] {
  const { nodes, loss, delay, links = [] } = scenario;
  const timeline = scenario.timeline.filter(affectsHeartbeats).toSorted((a, b) => a.at - b.at);
  const enders = findEnders(timeline);
  const ids = new Map(nodes.map(({ name, id }) => [name, id]));
  const idOf = (name: string): NodeId => ids.get(name) as NodeId;
  const members = nodes.filter(({ role }) => role === 'member');

  function spanOf(at: Duration, lasts: Duration | undefined, end?: TimedFault): Pick<BrokenAssumption, 'from' | 'until'> {
    const from = later(start, at);
    return {
      from,
      until: Math.min(lasts === undefined ? forever : later(from, lasts), end === undefined ? forever : later(start, end.at)) as TrueTime,
    };
  }

  function brokenByRule(rule: LinkRule, span: Pick<BrokenAssumption, 'from' | 'until'>): readonly BrokenAssumption[] {
    const assumption = brokenBy(rule, detector);
    if (assumption === undefined) return [];
    const does = assumption === 'no-loss' ? 'loses' : 'delays';
    if (rule.from === undefined && rule.to === undefined)
      return [{ assumption, of: [], ...span, description: `every link ${does} heartbeats`, proof: [] }];
    const among = (ends: LinkRule['from']): typeof members => members.filter(({ id }) => ends?.includes(id) ?? true);
    return among(rule.from).flatMap((from) =>
      among(rule.to)
        .filter((to) => to !== from)
        .map((to) => ({
          assumption,
          of: [from.id, to.id],
          ...span,
          description: `the link from ${from.name} to ${to.name} ${does} heartbeats`,
          proof: [],
        })),
    );
  }

  const brokenByLinkFault = (fault: LinkFault<string>, at: Duration, heal?: TimedFault): readonly BrokenAssumption[] =>
    rulesOfFault(mapFaultNodes(fault, idOf)).flatMap((rule) => brokenByRule(rule, spanOf(at, 'lasts' in fault ? fault.lasts : undefined, heal)));

  function brokenByFault(fault: TimedFault, i: number): readonly BrokenAssumption[] {
    if (isLinkFault<string>(fault)) return brokenByLinkFault(fault, fault.at, enders[i]);
    if (fault.verb !== 'pause' && fault.verb !== 'stall') return [];
    const { node, at, lasts } = fault;
    return [{ assumption: 'no-long-pause', of: [idOf(node)], ...spanOf(at, lasts, enders[i]), description: `${node} is paused`, proof: [] }];
  }

  const always = spanOf(none, undefined);
  return [
    ...brokenByRule({ does: 'lose', probability: loss }, always),
    ...(delay === null ? [] : brokenByRule({ does: 'delay', delay }, always)),
    ...links.flatMap((fault) => brokenByLinkFault(fault, none)),
    ...timeline.flatMap(brokenByFault),
  ];
}

/** The assumption that the rule breaks for heartbeats, if any. A rule with `nth` affects at most one heartbeat, which the detector tolerates. */
export function brokenBy(rule: LinkRule, detector: DetectorConfig): Assumption | undefined {
  if (rule.nth !== undefined || (rule.message ?? 'heartbeat.beat') !== 'heartbeat.beat') return undefined;
  switch (rule.does) {
    case 'cut':
    case 'burst':
      return 'no-loss';
    case 'lose':
    case 'corrupt':
      return rule.probability > 0 ? 'no-loss' : undefined;
    case 'hold':
      return 'bounded-delay';
    case 'delay':
      return maxDelayOf(rule.delay) > detectorTimeout(detector) - detector.every ? 'bounded-delay' : undefined;
    case 'duplicate':
    case 'reorder':
      return undefined;
  }
}
