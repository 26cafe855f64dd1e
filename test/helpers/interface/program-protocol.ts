/** The line protocol as a program sees it: conversations with every input and action, and the keys of their inputs. */

import { nodeId } from '../../../shared/core/protocol.ts';
import { milliseconds, ppm, seconds } from '../../../shared/core/time.ts';
import { constantDelay } from '../../../shared/runtime/faults/delay.ts';
import { parseAnswer } from '../../../shared/runtime/program/answer.ts';
import type { ProgramProcess } from '../../../shared/runtime/program/process.ts';
import { programLimits, protocolVersion, type Workload } from '../../../shared/runtime/program/protocol.ts';
import type { Scenario } from '../../../shared/scenarios/scenario.ts';
import { runProgram } from '../../../shared/simulation/simulator/run-program.ts';
import { createProgram } from '../../programs/in-process.ts';
import { Probe } from '../../programs/probe.mjs';
import { keyPaths } from './key-paths.ts';

type Conversation = { readonly input: string; readonly answer: string }[];

interface ProtocolRecord {
  readonly version: number;
  readonly inputs: Readonly<Record<string, readonly string[]>>;
  /** By workload. */
  readonly actions: Readonly<Record<string, readonly string[]>>;
  readonly limits: Readonly<Record<string, number>>;
}

const restart = { at: seconds(2), verb: 'kill', node: 'n2', lasts: seconds(4) } as const;
const setups: readonly Partial<Scenario>[] = [
  { clock: 'program', election: {}, timeline: [restart] },
  { election: { algorithm: 'program' }, timeline: [restart, { at: seconds(5), verb: 'elect', node: 'n1' }] },
  {
    mutex: { algorithm: 'program', workload: { think: 'off', shortest: milliseconds(50), longest: milliseconds(50) } },
    timeline: [{ at: seconds(1), verb: 'enter', node: 'n1' }, restart],
  },
  {
    clock: 'program',
    isLogical: true,
    timeline: (['local', 'send', 'recall'] as const).map((verb) => ({ at: seconds(1), verb, node: 'n1', peer: 'n2' })),
  },
];
const base: Scenario = {
  name: 'protocol',
  title: 'Two nodes, of which one restarts.',
  seed: 1,
  nodes: [1, 2].map((id) => ({ id: nodeId(id), name: `n${id}`, role: 'member', offset: seconds(id), drift: ppm(0) })),
  clock: 'cristian',
  election: {},
  delay: constantDelay(milliseconds(2)),
  loss: 0,
  span: seconds(8),
  timeline: [],
  expectations: [],
};

/** Plays each workload with the probe program. Returns one list of `{ input, answer }` lines for each process. */
export function playConversations(): readonly Conversation[] {
  const conversations: Conversation[] = [];
  function launch(): ProgramProcess {
    const program = createProgram(Probe);
    const steps: Conversation = [];
    conversations.push(steps);
    return {
      ask(input) {
        const answer = program.handleLine(input);
        steps.push({ input, answer });
        return { answer: JSON.parse(answer), printed: [] };
      },
      end: () => undefined,
    };
  }
  for (const setup of setups) {
    const { error } = runProgram({ ...base, ...setup }, launch);
    if (error !== undefined) throw error;
  }
  return conversations;
}

/** In a record, `>` starts an input and `<` its answer. An empty line separates two processes. */
export const parseConversations = (text: string) =>
  text
    .split('\n\n')
    .map((block) => [...block.matchAll(/^> (.*)\n< (.*)$/gm)].map(([, input, answer]) => ({ input, answer })));

/** The record of the protocol. For each workload, it has the keys of each input and an example of each action. */
export function describeProtocol(conversations: readonly Conversation[]): ProtocolRecord {
  const inputs: Record<string, readonly string[]> = {};
  const actions: Record<string, readonly string[]> = {};
  for (const steps of conversations) {
    const { workload } = JSON.parse(steps[0]?.input ?? '{}');
    for (const step of steps) {
      const input = JSON.parse(step.input);
      const name = `${workload} ${input.type}`;
      inputs[name] = [...new Set([...(inputs[name] ?? []), ...keyPaths(input)])];
      const examples = JSON.parse(step.answer).do.map((action: unknown) => JSON.stringify(action));
      actions[workload] = [...new Set([...(actions[workload] ?? []), ...examples])];
    }
  }
  return { version: protocolVersion, inputs, actions, limits: programLimits };
}

/** Lists what a program written against the record would miss in this version. */
export function missingFromProtocol({ version, inputs, actions, limits }: ProtocolRecord): readonly string[] {
  const present = describeProtocol(playConversations());
  const isRefused = (workload: string, action: string): boolean => {
    try {
      parseAnswer({ step: 1, do: [JSON.parse(action)] }, { step: 1, workload: workload as Workload, nodes: [1, 2] });
      return false;
    } catch {
      return true;
    }
  };
  return [
    ...(version === protocolVersion ? [] : [`protocol version ${version}`]),
    ...Object.entries(inputs).flatMap(([name, keys]) =>
      keys.filter((key) => !present.inputs[name]?.includes(key)).map((key) => `${name}: ${key}`),
    ),
    ...Object.entries(actions).flatMap(([workload, examples]) =>
      examples.filter((action) => isRefused(workload, action)),
    ),
    ...Object.entries(limits).flatMap(([name, limit]) =>
      (present.limits[name] ?? Number.NEGATIVE_INFINITY) >= limit ? [] : [`the limit ${name} of ${limit}`],
    ),
  ];
}
