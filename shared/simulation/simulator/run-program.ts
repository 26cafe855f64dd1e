/** Runs a scenario in the simulator, with a user's program in every member. */

import type { Protocol } from '../../core/protocol.ts';
import { none, type TrueTime } from '../../core/time.ts';
import { type HistoryEvent, isMessageEvent } from '../../runtime/history.ts';
import { type Node, type NodeConfig, node } from '../../runtime/node/node.ts';
import type { ConversationOptions } from '../../runtime/program/conversation.ts';
import { type ProgramMember, programMember } from '../../runtime/program/member.ts';
import { messageIdOf, withoutMessageId } from '../../runtime/program/message-ids.ts';
import { EndlessProgramError, type Launch, type Position, ProgramError } from '../../runtime/program/process.ts';
import { type Exchange, programLimits } from '../../runtime/program/protocol.ts';
import type { Run, Scenario } from '../../scenarios/scenario.ts';
import { createScenarioSimulator, labSheetEpoch } from './run-scenario.ts';
import { EndlessRunError } from './work-limit.ts';

export interface ProgramStep extends Exchange {
  readonly at: TrueTime;
}

/** What happened to a message that did not arrive. `down`: its receiver was down. */
export type Loss = 'lost' | 'down';

export interface ProgramRun {
  /** If the program failed, the history ends there. */
  readonly run: Run;
  readonly steps: readonly ProgramStep[];
  /** By the id of the message. The links of a lock send such a message again. */
  readonly losses: ReadonlyMap<number, Loss>;
  readonly error: ProgramError | undefined;
  /** The end of the scenario, or the moment of the error. */
  readonly endedAt: TrueTime;
}

export interface ProgramRunOptions extends Pick<ConversationOptions, 'answerMs' | 'adaptInput'> {
  /** Whether events get vector clocks. Default: true. */
  readonly vectors?: boolean | undefined;
}

/**
 * The step limit of a long run is this many steps per simulated second. Only endless messages or a timer with a very
 * short delay reach it.
 */
const stepsPerSecond = 500;

const stepLimitAt = (at: number): number =>
  Math.max(programLimits.stepsPerRun, Math.floor((stepsPerSecond * at) / 1e6));

const positionOf = ({ node, input }: Exchange): Position => ({ node, step: input.step, input: input.type });

const endlessHint = 'look for messages that never stop, or a timer with a very short delay';

const isAboutMessage = (event: HistoryEvent): event is Extract<HistoryEvent, { readonly kind: `message.${string}` }> =>
  isMessageEvent(event.kind);

/** When this function returns or throws, every program that it started has ended. */
export function runProgram(
  scenario: Scenario,
  launch: Launch,
  { answerMs, adaptInput, vectors = true }: ProgramRunOptions = {},
): ProgramRun {
  const history: HistoryEvent[] = [];
  const steps: ProgramStep[] = [];
  const run = { scenario, history, from: 0 as TrueTime, epoch: labSheetEpoch, jitter: none };
  const losses = new Map<number, Loss>();
  let now = (): TrueTime => 0 as TrueTime;
  let messageCount = 0;
  /** The ids of the messages in transit that were sent in answer to a message. */
  const answers = new Set<number | undefined>();
  const { protocolOf, end } = createProgramMembers(launch, {
    answerMs,
    adaptInput,
    now: () => now(),
    onStep: addStep,
    nextMessageId: () => ++messageCount,
  });
  const resultOf = (error: ProgramError | undefined): ProgramRun => ({ run, steps, losses, error, endedAt: now() });

  /**
   * Each message in transit will take a step. So if messages multiply, the limit on steps is known to be broken long
   * before they arrive. A few may never arrive, so they count only if they alone make up half of the limit.
   */
  function addStep(step: ProgramStep): void {
    steps.push(step);
    answers.delete(step.received);
    if (step.input.type === 'message') for (const id of step.sent ?? []) answers.add(id);
    const limit = stepLimitAt(scenario.span);
    if (answers.size <= limit / 2 || steps.length + answers.size <= limit) return;
    const reason = `the program has more than ${Math.floor(limit / 2)} messages in transit, so it would take more than ${limit} steps in one run; look for a handler that sends several messages for each one that arrives`;
    throw new EndlessProgramError(reason, '', positionOf(step));
  }

  function observe(event: HistoryEvent): void {
    if (!isAboutMessage(event)) return void history.push(event);
    const id = messageIdOf(event.message);
    if (id === undefined) return void history.push(event);
    if (event.kind === 'message.dropped') losses.set(id, 'lost');
    if (event.kind === 'message.unanswered') losses.set(id, 'down');
    if (losses.has(id)) answers.delete(id);
    history.push({ ...event, message: withoutMessageId(event.message) });
  }

  try {
    const sim = createScenarioSimulator(scenario, {
      seed: scenario.seed,
      protocolOf,
      vectors,
      observe,
    });
    now = () => sim.now();
    sim.run(scenario.span);
    return resultOf(undefined);
  } catch (error) {
    if (error instanceof ProgramError) return resultOf(error);
    if (!(error instanceof EndlessRunError)) throw error;
    return resultOf(new EndlessProgramError(`the program keeps the run from ending; ${endlessHint}`));
  } finally {
    end();
  }
}

interface MemberOptions extends Pick<ProgramRunOptions, 'answerMs' | 'adaptInput'> {
  readonly now: () => TrueTime;
  readonly onStep: (step: ProgramStep) => void;
  readonly nextMessageId?: () => number;
}

export interface ProgramMembers {
  /**
   * For `createScenarioSimulator`. A step of a member throws a `ProgramError` if its program fails or takes too many
   * steps.
   */
  readonly protocolOf: (config: NodeConfig) => Protocol<Node>;
  /** Ends every program. */
  readonly end: () => void;
}

export function createProgramMembers(
  launch: Launch,
  { answerMs, adaptInput, now, onStep, nextMessageId }: MemberOptions,
): ProgramMembers {
  const members: ProgramMember[] = [];
  let stepCount = 0;

  function observe(exchange: Exchange): void {
    const at = now();
    const limit = stepLimitAt(at);
    onStep({ ...exchange, at });
    stepCount += 1;
    if (stepCount <= limit) return;
    const reason = `the program took more than ${limit} steps in one run; ${endlessHint}`;
    throw new EndlessProgramError(reason, '', positionOf(exchange));
  }

  return {
    protocolOf(config) {
      if (config.role !== 'member') return node(config);
      const member = programMember(config, launch, { answerMs, adaptInput, observe, nextMessageId });
      members.push(member);
      return member;
    },
    end() {
      for (const member of members) member.end();
    },
  };
}
