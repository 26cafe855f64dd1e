/**
 * An experiment in the web UI: a scenario, settings that override it, and the user's edits.
 *
 * An edit is a line of a scenario's timeline, such as `3s kill master`, a command of `edit-text.ts`, or a fault for a
 * single message. For example, `3204113us drop bully.ok kmc:mit 3112us` drops the message that was sent at 3204113 µs
 * and would have taken 3112 µs.
 */

import {
  type Duration,
  later,
  longest,
  minus,
  parseDuration,
  seconds,
  shortest,
  type TrueTime,
} from '../../../../../shared/core/time.ts';
import {
  type NamedTimeline,
  nameOfPlan,
  planTimeline,
  type TimelineCommandName,
} from '../../../../../shared/monitor/commands/timeline-plans.ts';
import type { OutcomeOverride } from '../../../../../shared/runtime/faults/links.ts';
import type { Choice, Node } from '../../../../../shared/runtime/node/node.ts';
import { parseSwitch } from '../../../../../shared/runtime/node/switch-arguments.ts';
import type { Action, Scenario, TimelineEntry } from '../../../../../shared/scenarios/scenario.ts';
import { parseTimelineLine } from '../../../../../shared/scenarios/timeline.ts';
import { type CustomCluster, scenarioOf } from './custom-cluster.ts';
import { healPattern, timelinePattern } from './edit-text.ts';
import { type FileScenario, isFileScenario, scenarioOfFile } from './file-scenario.ts';
import { maxSpan } from './max-span.ts';

export interface Experiment {
  /** The name of a built-in scenario, a custom cluster, or a scenario file. */
  readonly scenario: string | CustomCluster | FileScenario;
  readonly seed?: number | undefined;
  /** Settings that replace the scenario's own settings from the start of the run. */
  readonly instead?: Partial<Choice> & { readonly fencing?: boolean };
  /** Makes the run last this many seconds, if its scenario is shorter. */
  readonly spanS?: number | undefined;
  readonly edits: readonly string[];
}

export interface PreparedExperiment {
  readonly ok: true;
  /** The scenario without the edits. */
  readonly scenario: Scenario;
  readonly edits: readonly Edit[];
}

export interface InvalidExperiment {
  readonly ok: false;
  readonly errors: readonly string[];
  /** The error of each invalid edit, by its index. */
  readonly editErrors: ReadonlyMap<number, string>;
}

/** Returns the scenario, or an error message. */
function resolveScenario(requested: Experiment['scenario'], scenarios: readonly Scenario[]): Scenario | string {
  if (typeof requested === 'string')
    return scenarios.find(({ name }) => name === requested) ?? `unknown scenario: ${requested}`;
  return isFileScenario(requested) ? scenarioOfFile(requested) : scenarioOf(requested);
}

/** Resolves the scenario and parses the edits. `scenarios` are the built-in scenarios that the experiment may name. */
export function prepareExperiment(
  { scenario: requested, seed, instead = {}, spanS = 0, edits }: Experiment,
  scenarios: readonly Scenario[],
): PreparedExperiment | InvalidExperiment {
  const found = resolveScenario(requested, scenarios);
  if (typeof found === 'string') return { ok: false, errors: [found], editErrors: new Map() };
  const span = longest(found.span, shortest(maxSpan, seconds(spanS)));
  const scenario = { ...applyOverrides(found, instead, seed), span };
  const parsedEdits = edits.map((line) => parseEdit(line, scenario, scenarios));
  const editErrors = new Map(parsedEdits.flatMap((edit, i) => (typeof edit === 'string' ? [[i, edit] as const] : [])));
  if (editErrors.size > 0)
    return { ok: false, errors: [...editErrors].map(([i, error]) => `${edits[i]}: ${error}`), editErrors };
  const isUnchanged = edits.length === 0 && Object.keys(instead).length === 0 && span === found.span;
  return {
    ok: true,
    // The scenario's expectations do not apply to a changed run.
    scenario: isUnchanged ? scenario : { ...scenario, expectations: [] },
    edits: parsedEdits.filter((edit) => typeof edit !== 'string'),
  };
}

/** Returns the simulator hook that applies faults to single messages. The caller may add to `faults` later. */
export const createMessageHook =
  (faults: readonly MessageFault[]): OutcomeOverride =>
  (packet, now, outcome) => {
    const [arrives] = typeof outcome === 'string' ? [] : outcome;
    const fault = faults.find(
      ({ sent, kind, from, to, latency }) =>
        sent === now &&
        kind === packet.kind &&
        from === packet.from &&
        to === packet.to &&
        arrives === later(sent, latency),
    );
    if (fault === undefined || arrives === undefined) return outcome;
    if (fault.action === 'drop') return 'lost';
    const delayed = later(arrives, fault.extraDelay);
    return fault.action === 'delay' ? [delayed] : [arrives, delayed];
  };

function applyOverrides(
  scenario: Scenario,
  { clock, election, mode, mutex, fencing }: Experiment['instead'] & object,
  seed = scenario.seed,
): Scenario {
  const electionOverrides = { ...(election && { algorithm: election }), ...(mode && { mode }) };
  const { mutex: lock, ...rest } = scenario;
  return {
    ...rest,
    seed,
    clock: clock ?? scenario.clock,
    ...(scenario.election === undefined && Object.keys(electionOverrides).length === 0
      ? {}
      : { election: { ...scenario.election, ...electionOverrides } }),
    ...(mutex === null || (lock === undefined && mutex === undefined)
      ? {}
      : { mutex: { ...lock, ...(mutex && { algorithm: mutex }) } }),
    ...(fencing === undefined ? {} : { fencing }),
  };
}

/** A fault for one message. */
export interface MessageFault {
  readonly sent: TrueTime;
  readonly action: 'drop' | 'delay' | 'duplicate';
  readonly kind: string;
  readonly from: number;
  readonly to: number;
  readonly latency: Duration;
  /** The extra delay of the message, or of its duplicate. */
  readonly extraDelay: Duration;
}

/** A command for the node that is the leader at that time. */
export interface SwitchEdit {
  readonly kind: 'switch';
  readonly command: Extract<Node['command'], { kind: 'node.switch' }>;
}

/** The end of one link fault. `fault` names it as the list of active faults does. */
export interface HealEdit {
  readonly kind: 'heal';
  readonly fault: { readonly verb: string; readonly args: string; readonly sinceUs: number };
}

export type CommandEdit = { readonly at: Duration } & (
  | { readonly kind: 'action'; readonly action: Action }
  | SwitchEdit
  | HealEdit
  | { readonly kind: 'calm' }
  /**
   * The console's timelines are exclusive: each begins and ends with `calm`. A `nemesis` or `profile` in a scenario's
   * syntax only adds its faults.
   */
  | { readonly kind: 'timeline'; readonly timeline: NamedTimeline; readonly isExclusive: boolean }
);

export type Edit = CommandEdit | { readonly kind: 'message'; readonly at: Duration; readonly fault: MessageFault };

/** The time of an edit's first effect. */
export const startTimeOf = (edit: Edit): number =>
  edit.kind === 'timeline' && !edit.isExclusive
    ? edit.at + Math.min(...edit.timeline.timeline.map(({ at }) => at))
    : edit.at;

const messageFaultPattern = /^(\S+) (drop|delay|duplicate) ([\w-]+\.[\w-]+) ([\w-]+):([\w-]+) (\S+)(?: (\S+))?$/;
const defaultDelay = '100ms';

/** Returns the edit, or an error message. `scenarios` are the built-in scenarios that the edit may name. */
export function parseEdit(line: string, scenario: Scenario, scenarios: readonly Scenario[] = []): Edit | string {
  const message = messageFaultPattern.exec(line);
  if (message !== null) return parseMessageFault(message, scenario);
  const [when = '', command, ...args] = line.split(' ');
  const at = parseDuration(when);
  if (at !== undefined && at >= 0) {
    const heal = healPattern.exec(line);
    if (heal !== null) return parseHeal(at, heal);
    const started = timelinePattern.exec(line);
    if (started !== null) return parseTimelineCommand(at, started, scenario, scenarios);
  }
  if (command === 'switch' && at !== undefined && args.every((arg) => /^\w+=/.test(arg))) {
    const parsed = parseSwitch(args);
    return parsed.ok ? { kind: 'switch', at, command: parsed.command } : parsed.error;
  }
  const parsed = parseTimelineLine(line, scenario);
  if (!parsed.ok) return parsed.error;
  const { entries, plan } = parsed;
  if (plan === undefined) return { kind: 'action', at: (entries[0] as TimelineEntry).at, action: entries[0] as Action };
  const timeline = entries.map((entry) => ({ ...entry, at: minus(entry.at, plan.at) }));
  return {
    kind: 'timeline',
    at: plan.at,
    timeline: { verb: plan.verb, name: nameOfPlan(plan), span: plan.lasts, timeline },
    isExclusive: false,
  };
}

function parseHeal(at: Duration, [, , verb = '', args = '', since = '']: readonly string[]): Edit | string {
  const sinceUs = parseDuration(since);
  return sinceUs === undefined
    ? `heal needs the time at which the fault began, such as 3s, found ${since}`
    : { kind: 'heal', at, fault: { verb, args, sinceUs } };
}

function parseTimelineCommand(
  at: Duration,
  [, , verb = 'calm', args = '']: readonly string[],
  { nodes }: Scenario,
  scenarios: readonly Scenario[],
): Edit | string {
  const timeline = planTimeline(verb as TimelineCommandName, args.split(' ').slice(1), nodes, scenarios);
  if (typeof timeline === 'string') return timeline;
  return timeline === undefined ? { kind: 'calm', at } : { kind: 'timeline', at, timeline, isExclusive: true };
}

function parseMessageFault(
  [, when = '', action, kind = '', from, to, latencyText = '', extraDelayText = defaultDelay]: readonly string[],
  { nodes }: Scenario,
): Edit | string {
  const [sent, latency, extraDelay] = [when, latencyText, extraDelayText].map(parseDuration);
  const [sender, receiver] = [from, to].map((name) => nodes.find((node) => node.name === name)?.id);
  if (
    sent === undefined ||
    latency === undefined ||
    extraDelay === undefined ||
    sender === undefined ||
    receiver === undefined
  )
    return 'there is no such message';
  return {
    kind: 'message',
    at: sent,
    fault: {
      sent: sent as number as TrueTime,
      action: action as MessageFault['action'],
      kind,
      from: sender,
      to: receiver,
      latency,
      extraDelay,
    },
  };
}
