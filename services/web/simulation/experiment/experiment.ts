/**
 * What is run in the page: a scenario, what runs instead of what it says, and what the viewer did to it, as lines.
 *
 * A line says when, and then what in the words of the command line (`3s kill master`). One thing is said here alone:
 * what becomes of a single message: `3204113us drop bully.ok kmc:mit 3112us` is the one that was sent at
 * that instant and would have taken so long.
 */
import type { Intervene } from '../../../../shared/faults/links.ts';
import { parseSwitch } from '../../../../shared/node/switching.ts';
import type { Choice, Node } from '../../../../shared/node.ts';
import type { Deed, Scenario } from '../../../../shared/scenario/scenario.ts';
import { parseTimelineLine } from '../../../../shared/scenario/timeline.ts';
import { type Duration, later, parseDuration, type TrueTime } from '../../../../shared/time.ts';
import { type Setup, scenarioOf } from './setup.ts';

export interface Experiment {
  /** The name of one, or a cluster that the viewer has set up. */
  readonly scenario: string | Setup;
  readonly seed?: number | undefined;
  /** From the start, and not only from some instant on. */
  readonly instead?: Partial<Choice> & { readonly fencing?: boolean };
  readonly edits: readonly string[];
}

/** A command for the node that leads at that instant. */
export interface LeaderCommand {
  readonly at: TrueTime;
  readonly command: Node['command'];
}

export interface Prepared {
  readonly ok: true;
  /** Without the edits. */
  readonly scenario: Scenario;
  readonly edits: readonly Edit[];
}

type Wrong = { readonly ok: false; readonly errors: readonly string[] };
const wrong = (...errors: readonly string[]): Wrong => ({ ok: false, errors });

/** `scenarios` are those that may be named. */
export function prepared({ scenario: asked, seed, instead = {}, edits }: Experiment, scenarios: readonly Scenario[]): Prepared | Wrong {
  const found = typeof asked === 'string' ? (scenarios.find(({ name }) => name === asked) ?? `there is no scenario ${asked}`) : scenarioOf(asked);
  if (typeof found === 'string') return wrong(found);
  const scenario = changed(found, instead, seed);
  const told = edits.map((line) => editOf(line, scenario));
  const errors = told.filter((edit) => typeof edit === 'string');
  if (errors.length > 0) return wrong(...errors);
  const isAsItWas = edits.length === 0 && Object.keys(instead).length === 0;
  return {
    ok: true,
    // What was expected of the run was expected of another one.
    scenario: isAsItWas ? scenario : { ...scenario, expectations: [] },
    edits: told.filter((edit) => typeof edit !== 'string'),
  };
}

/** What is done to single messages; there may be more of them later. */
export const interventions =
  (frames: readonly Frame[]): Intervene =>
  (packet, now, fate) => {
    const [arrives] = typeof fate === 'string' ? [] : fate;
    const one = frames.find(
      ({ sent, kind, from, to, took }) =>
        sent === now && kind === packet.kind && from === packet.from && to === packet.to && arrives === later(sent, took),
    );
    if (one === undefined || arrives === undefined) return fate;
    return one.does === 'drop' ? 'lost' : one.does === 'delay' ? [later(arrives, one.by)] : [arrives, later(arrives, one.by)];
  };

function changed(scenario: Scenario, { clock, election, mode, mutex, fencing }: Experiment['instead'] & object, seed = scenario.seed): Scenario {
  const elects = { ...(election && { algorithm: election }), ...(mode && { mode }) };
  const { mutex: lock, ...rest } = scenario;
  return {
    ...rest,
    seed,
    clock: clock ?? scenario.clock,
    ...(scenario.election === undefined && Object.keys(elects).length === 0 ? {} : { election: { ...scenario.election, ...elects } }),
    ...(mutex === null || (lock === undefined && mutex === undefined) ? {} : { mutex: { ...lock, ...(mutex && { algorithm: mutex }) } }),
    ...(fencing === undefined ? {} : { fencing }),
  };
}

/** One message, and what becomes of it. */
export interface Frame {
  readonly sent: TrueTime;
  readonly does: 'drop' | 'delay' | 'duplicate';
  readonly kind: string;
  readonly from: number;
  readonly to: number;
  readonly took: Duration;
  /** How much later it arrives, or its copy. */
  readonly by: Duration;
}
export type Edit = { readonly frame: Frame } | { readonly deeds: readonly Deed[] } | { readonly order: LeaderCommand };

const single = /^(\S+) (drop|delay|duplicate) ([\w-]+\.[\w-]+) ([\w-]+):([\w-]+) (\S+)(?: (\S+))?$/;
const usualDelay = '100ms';

/** What a line says, or what is wrong with it. */
export function editOf(line: string, scenario: Scenario): Edit | string {
  const frame = single.exec(line);
  if (frame !== null) return frameOf(line, frame, scenario);
  const [when = '', verb, ...args] = line.split(' ');
  const at = parseDuration(when) as Duration & TrueTime;
  if (verb === 'switch' && at !== undefined && args.every((arg) => /^\w+=/.test(arg))) {
    const parsed = parseSwitch(args);
    return parsed.ok ? { order: { at, command: parsed.command } } : `${line}: ${parsed.error}`;
  }
  const parsed = parseTimelineLine(line, scenario);
  return parsed.ok ? { deeds: parsed.deeds } : `${line}: ${parsed.error}`;
}

function frameOf(
  line: string,
  [, when = '', does, kind = '', from, to, took = '', by = usualDelay]: readonly string[],
  { nodes }: Scenario,
): Edit | string {
  const [sent, lasted, longer] = [when, took, by].map(parseDuration);
  const [sender, receiver] = [from, to].map((name) => nodes.find((node) => node.name === name)?.id);
  if (sent === undefined || lasted === undefined || longer === undefined || sender === undefined || receiver === undefined)
    return `${line}: there is no such message`;
  return { frame: { sent: sent as number as TrueTime, does: does as Frame['does'], kind, from: sender, to: receiver, took: lasted, by: longer } };
}
