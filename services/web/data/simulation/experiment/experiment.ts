/**
 * An experiment in the web UI: a scenario, settings that override it, and the user's edits.
 *
 * An edit is a line of a scenario's timeline, such as `3s kill master`. Edits have one extra form, a fault for a single
 * message. For example, `3204113us drop bully.ok kmc:mit 3112us` drops the message that was sent at 3204113 µs and
 * would have taken 3112 µs.
 */

import { type Duration, later, parseDuration, type TrueTime } from '../../../../../shared/core/time.ts';
import type { OutcomeOverride } from '../../../../../shared/runtime/faults/links.ts';
import type { Choice, Node } from '../../../../../shared/runtime/node/node.ts';
import { parseSwitch } from '../../../../../shared/runtime/node/switch-arguments.ts';
import type { Scenario, TimelineEntry } from '../../../../../shared/simulation/scenario/scenario.ts';
import { parseTimelineLine } from '../../../../../shared/simulation/scenario/timeline.ts';
import { type CustomCluster, scenarioOf } from './custom-cluster.ts';
import { type FileScenario, isFileScenario, scenarioOfFile } from './file-scenario.ts';

export interface Experiment {
  /** The name of a built-in scenario, a custom cluster, or a scenario file. */
  readonly scenario: string | CustomCluster | FileScenario;
  readonly seed?: number | undefined;
  /** Settings that replace the scenario's own settings from the start of the run. */
  readonly instead?: Partial<Choice> & { readonly fencing?: boolean };
  readonly edits: readonly string[];
}

/** A command for the node that is the leader at time `at`. */
export interface LeaderCommand {
  readonly at: TrueTime;
  readonly command: Node['command'];
}

export interface PreparedExperiment {
  readonly ok: true;
  /** The scenario without the edits. */
  readonly scenario: Scenario;
  readonly edits: readonly Edit[];
}

type Invalid = { readonly ok: false; readonly errors: readonly string[] };
const invalid = (...errors: readonly string[]): Invalid => ({ ok: false, errors });

/** Resolves the scenario and parses the edits. `scenarios` are the built-in scenarios that the experiment may name. */
export function prepareExperiment(
  { scenario: requested, seed, instead = {}, edits }: Experiment,
  scenarios: readonly Scenario[],
): PreparedExperiment | Invalid {
  const found =
    typeof requested === 'string'
      ? (scenarios.find(({ name }) => name === requested) ?? `unknown scenario: ${requested}`)
      : isFileScenario(requested)
        ? scenarioOfFile(requested)
        : scenarioOf(requested);
  if (typeof found === 'string') return invalid(found);
  const scenario = applyOverrides(found, instead, seed);
  const parsedEdits = edits.map((line) => parseEdit(line, scenario));
  const errors = parsedEdits.filter((edit) => typeof edit === 'string');
  if (errors.length > 0) return invalid(...errors);
  const isUnchanged = edits.length === 0 && Object.keys(instead).length === 0;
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
    return fault.action === 'drop'
      ? 'lost'
      : fault.action === 'delay'
        ? [later(arrives, fault.extraDelay)]
        : [arrives, later(arrives, fault.extraDelay)];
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
export type Edit =
  | { readonly messageFault: MessageFault }
  | { readonly entries: readonly TimelineEntry[] }
  | { readonly leaderCommand: LeaderCommand };

export const startTimeOf = (edit: Edit): number =>
  'messageFault' in edit
    ? edit.messageFault.sent
    : 'leaderCommand' in edit
      ? edit.leaderCommand.at
      : Math.min(...edit.entries.map(({ at }) => at));

const messageFaultPattern = /^(\S+) (drop|delay|duplicate) ([\w-]+\.[\w-]+) ([\w-]+):([\w-]+) (\S+)(?: (\S+))?$/;
const defaultDelay = '100ms';

/** Returns the edit, or an error message. */
export function parseEdit(line: string, scenario: Scenario): Edit | string {
  const match = messageFaultPattern.exec(line);
  if (match !== null) return parseMessageFault(line, match, scenario);
  const [when = '', command, ...args] = line.split(' ');
  const at = parseDuration(when) as Duration & TrueTime;
  if (command === 'switch' && at !== undefined && args.every((arg) => /^\w+=/.test(arg))) {
    const parsed = parseSwitch(args);
    return parsed.ok ? { leaderCommand: { at, command: parsed.command } } : `${line}: ${parsed.error}`;
  }
  const parsed = parseTimelineLine(line, scenario);
  return parsed.ok ? { entries: parsed.entries } : `${line}: ${parsed.error}`;
}

function parseMessageFault(
  line: string,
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
    return `${line}: there is no such message`;
  return {
    messageFault: {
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
