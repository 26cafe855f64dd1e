/** Plays a correct program that drops, repeats or misdirects one message, in a step that is known. */

import { pick, stream } from '../../shared/core/random.ts';
import type { Launch } from '../../shared/runtime/program/process.ts';
import { runTrial } from '../../shared/teaching/assignments/run-trial.ts';
import { assignmentNames, type Failure } from '../../shared/teaching/assignments/types.ts';
import { assignments } from '../helpers/built-in-assignments.ts';
import { launcher } from '../helpers/unit/fake.ts';
import { variants } from '../helpers/unit/variants.ts';
import { launchInProcess } from './examples.ts';
import { trialOf } from './trials.ts';

const changes = {
  drops: () => [],
  repeats: (send) => [send, send],
  misdirects: (send, to) => [{ ...send, to }],
};

const programsOf = (name): Launch[] => [
  ...Object.values(variants[name]).map((create) => launcher(create)),
  ...(name === 'mutex'
    ? ['examples/token-ring.mjs', 'should-pass/raymond.mjs'].map((path) => launchInProcess(path))
    : []),
];

interface Outcome {
  readonly title: string;
  readonly failure: Failure;
  /** The position of the changed step. */
  readonly changed: number;
}

/** The seeds take the assignments in turn. Returns nothing if the program passes in spite of the change. */
export function playChangedAction(seed: number): Outcome | undefined {
  const random = stream(seed, 'changed action');
  const name = assignmentNames[seed % assignmentNames.length];
  const trial = trialOf(name, pick(random, assignments[name].stages).name, seed);
  const launch = pick(random, programsOf(name));
  const passed = [];
  runTrial(trial, launch, { onPass: (played) => passed.push(played) });
  const [{ steps, run }] = passed;
  const sends = steps.flatMap((step) =>
    step.actions.flatMap(({ type, to }, i) => (type === 'send' ? [{ step, to, i }] : [])),
  );
  if (sends.length === 0) return undefined;
  const { step, to, i } = pick(random, sends);
  const kind = pick(random, Object.keys(changes));
  const other = pick(
    random,
    run.scenario.nodes.filter(({ id }) => id !== to),
  ).id;
  const chosenLine = JSON.stringify(step.input);
  const isChosen = (node, line) => node === step.node && line === chosenLine;
  const { failure } = runTrial(trial, (node) => {
    const program = launch(node);
    return {
      end: () => program.end(),
      ask(line, timeoutMs) {
        const reply = program.ask(line, timeoutMs);
        if (!isChosen(node, line)) return reply;
        const actions = step.actions.toSpliced(i, 1, ...changes[kind](step.actions[i], other));
        return { ...reply, answer: { ...reply.answer, do: actions } };
      },
    };
  });
  return (
    failure && {
      title: `seed ${seed}: ${name} ${kind} a message in ${trial.stage}`,
      failure,
      changed: failure.steps.findIndex(({ node, input }) => isChosen(node, JSON.stringify(input))),
    }
  );
}
