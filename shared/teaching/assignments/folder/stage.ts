/** Reads one stage of an assignment file, and checks its fields against each other. */
import { describeExactly } from '../../../core/text/duration.ts';
import { listChoices } from '../../../core/text/names.ts';
import type { Workload } from '../../../runtime/program/protocol.ts';
import {
  foldKey,
  isMapping,
  type Mistake,
  mismatch,
  type Path,
  quote,
  withField,
} from '../../../scenarios/file/values.ts';
import { convergenceTime } from '../checks/clock.ts';
import { electionTime, findInterruptedElect } from '../checks/election.ts';
import { waitLimit } from '../checks/mutex.ts';
import { quietPeriodsOf } from '../checks/periods.ts';
import { evaluateFormula } from '../formula.ts';
import type { AssignmentInvariant } from '../invariants.ts';
import { assignmentLimits } from '../limits.ts';
import { hasInvariant } from '../requirements.ts';
import { type BuiltInStage, builtInStages } from '../stages/built-in.ts';
import { checksByInvariant } from '../stages/checks.ts';
import { idsUpTo, type Setup } from '../stages/stage.ts';
import { findTemplateMistakes, usesOf } from '../stages/template.ts';
import type { MessageLimit, ScenarioTemplate, Stage, StageRules, Variable, Winner } from '../types.ts';
import { type AssignmentFields, hasCommonRules, type StageFields, versionKey } from './fields.ts';

export interface Folder {
  /** Reports a mistake in the main file. */
  readonly report: (path: Path, message: string) => undefined;
  /** Returns `undefined` if the scenario cannot be read, which has then been reported. */
  readonly openScenario: (
    scenario: NonNullable<StageFields['scenario']>,
    path: Path,
  ) => { readonly value: unknown; readonly report: (mistakes: readonly Mistake[]) => unknown } | undefined;
}

const defaultSeeds = 5;
const defaultInvariants: Readonly<Record<Workload, readonly AssignmentInvariant[]>> = {
  clock: ['clock.bound', 'clock.precision', 'clock.validity'],
  election: ['election.agreement', 'election.causality'],
  mutex: ['mutex.exclusion', 'mutex.progress', 'mutex.causality'],
  // Only the lecturer knows which kind of clock the task asks for.
  logical: [],
};

const units: Readonly<Record<Workload, readonly MessageLimit['per'][]>> = {
  clock: ['run', 'second'],
  election: ['run', 'election', 'second'],
  mutex: ['run', 'request', 'second'],
  logical: ['run', 'second'],
};

type Report = (key: Path, message: string) => undefined;

export function readStage(
  fields: StageFields,
  assignment: AssignmentFields,
  path: Path,
  folder: Folder,
): Stage | undefined {
  const { [versionKey]: version, workload } = assignment;
  const report: Report = (key, message) => folder.report([...path, ...key], message);
  const { 'built-in': builtInName, scenario, points, hidden: isHidden, messages } = fields;
  if ((builtInName === undefined) === (scenario === undefined))
    return report(
      [],
      `found ${scenario === undefined ? 'neither built-in nor' : 'both built-in and'} scenario, expected one of them`,
    );
  const builtIn = builtInStages.get(builtInName ?? '');
  const name = fields.name ?? builtIn?.name;
  if (name === undefined) return report([], 'found a stage without a name, expected a line such as "name: split"');
  const { winner, invariants } = hasCommonRules(version)
    ? readRules(fields, assignment, builtIn)
    : readEarlierRules(fields, assignment, builtIn);
  checkInvariants(fields.check ?? [], workload, winner, report);
  if (builtIn === undefined && invariants.length === 0)
    report(
      ['check'],
      mismatch([], workload === 'logical' ? 'logical.lamport or logical.vector' : 'at least one invariant'),
    );
  if (messages !== undefined && !units[workload].includes(messages.per))
    report(['messages', 'per'], mismatch(messages.per, `${listChoices(units[workload])} for the workload ${workload}`));
  const common = { name, points, isHidden };
  const rules = { workload, winner, invariants, messages };

  if (builtIn !== undefined) {
    if (builtIn.workload !== workload)
      report(['built-in'], `found a stage for the workload ${builtIn.workload}, expected one for ${workload}`);
    else if (winner === 'any' && builtIn.winner !== 'any')
      report(
        ['built-in'],
        `${builtInName} needs the winner highest or lowest, but the winner is any: write "winner: highest" above the stages`,
      );
    if (fields.vary !== undefined)
      report(['vary'], 'a built-in stage draws its own runs: remove vary, or use a scenario');
    const exact = invariants.find(isExactTime);
    if (exact !== undefined)
      report(['check'], `${exact} needs a scenario: the built-in stages of cristian and berkeley check their own time`);
    checkFormula(messages, idsUpTo(5).slice(1), report);
    return {
      ...common,
      description: fields.description ?? builtIn.description,
      seeds: fields.seeds ?? builtIn.seeds,
      rules: { ...rules, source: builtInName ?? '' },
    };
  }

  const file = folder.openScenario(scenario ?? {}, [...path, 'scenario']);
  if (file === undefined) return undefined;
  if (!isMapping(file.value))
    return void file.report([
      { path: [], message: mismatch(file.value, 'the fields of a scenario, such as "nodes: 5"') },
    ]);
  const template = createTemplate(file.value, fields, workload, report);
  const counts = new Set<number>();
  const mistakes = findTemplateMistakes(template, workload, (setup) => {
    counts.add(setup.nodes.length);
    return [...findLostTime(setup, invariants), ...findUncheckedEnd(setup, invariants, messages)].map(withField);
  });
  file.report(mistakes);
  checkFormula(messages, [...counts], report);
  const { title } = template.fields;
  const description =
    fields.description ??
    (typeof title === 'string' ? title.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim() : `The scenario ${name}.`);
  return { ...common, description, seeds: fields.seeds ?? defaultSeeds, rules: { ...rules, source: template } };
}

type Rules = Pick<StageRules, 'winner' | 'invariants'>;

/** A built-in stage that has one of the assignment's invariants keeps its own form of it. */
function readRules({ check: own = [] }: StageFields, assignment: AssignmentFields, builtIn?: BuiltInStage): Rules {
  const { workload, winner = 'any', check = defaultInvariants[workload] } = assignment;
  const common = check.filter((name) => builtIn === undefined || !hasInvariant(builtIn, winner, name));
  return { winner, invariants: [...new Set([...common, ...own])] };
}

/** Up to version 3, only a scenario has the default invariants, and its `check` replaces them. */
function readEarlierRules(fields: StageFields, assignment: AssignmentFields, builtIn?: BuiltInStage): Rules {
  const { [versionKey]: version, winner = builtIn?.winner ?? 'any' } = assignment;
  if (builtIn === undefined) return { winner, invariants: fields.check ?? earlierDefaultsOf(assignment) };
  // Version 1 checks `election.causality` in the stages of `election` without being asked.
  const implied = version < 2 && fields['built-in']?.startsWith('election/') ? (['election.causality'] as const) : [];
  return { winner, invariants: [...implied, ...(fields.check ?? [])] };
}

/** If a built-in stage accepts an election without messages, no scenario requires them by default. */
function earlierDefaultsOf({ [versionKey]: version, workload, stages }: AssignmentFields): Rules['invariants'] {
  const acceptsSilence = ({ 'built-in': name, check = [] }: StageFields): boolean =>
    version >= 2 && name?.startsWith('election/') === true && !check.includes('election.causality');
  return workload === 'election' && stages.some(acceptsSilence) ? ['election.agreement'] : defaultInvariants[workload];
}

export function checkInvariants(
  invariants: readonly AssignmentInvariant[],
  workload: Workload,
  winner: Winner,
  report: Report,
): void {
  const allowed = Object.keys(checksByInvariant[workload]);
  for (const [i, name] of invariants.entries()) {
    const rank = /^election\.(highest|lowest)$/.exec(name)?.[1];
    if (!allowed.includes(name))
      report(['check', i], mismatch(name, `an invariant of ${workload}: ${listChoices(allowed)}`));
    else if (rank !== undefined && rank !== winner)
      report(
        ['check', i],
        `found ${name}, but the winner is ${winner}: write "winner: ${rank}" above the stages${winner === 'any' ? '' : `, or check election.${winner}`}`,
      );
    else if (name.startsWith('bully.') && winner === 'any')
      report(['check', i], `${name} needs a line "winner: highest" or "winner: lowest" above the stages`);
  }
}

function checkFormula(messages: MessageLimit | undefined, counts: readonly number[], report: Report): void {
  for (const n of messages === undefined ? [] : counts) {
    const value = evaluateFormula(messages?.limit ?? '', n) ?? Number.NaN;
    if (value >= 0 && Number.isFinite(value)) continue;
    const result = value < 0 ? `is ${value}` : 'has no value';
    report(['messages', 'limit'], `${quote(messages?.limit)} ${result} for n = ${n}, expected 0 or more`);
    return;
  }
}

function createTemplate(
  value: Readonly<Record<string, unknown>>,
  { vary }: StageFields,
  workload: Workload,
  report: Report,
): ScenarioTemplate {
  // The keys get their usual spelling, which for each field of a scenario is one word in lower case.
  const fields = Object.fromEntries(
    Object.entries(value).flatMap(([key, field]) =>
      field === null ? [] : [[/^[a-z]+$/i.test(key) ? foldKey(key) : key, field]],
    ),
  );
  const { nodes, delay, offset, drift, ...others } = vary ?? {};
  const variables = others as Readonly<Record<string, Variable>>;
  const names = Object.keys(variables);
  if (names.length > assignmentLimits.variables)
    report(['vary'], `found ${names.length} variables, expected at most ${assignmentLimits.variables}`);
  const uses = new Set(usesOf(fields).map(({ name }) => name));
  for (const [name, variable] of Object.entries(variables)) {
    const path = ['vary', name];
    if (name === 'n' || name === 'rest')
      report(
        path,
        `$${name} is defined already: choose another name${name === 'n' ? ', or write nodes to vary their number' : ''}`,
      );
    else if (!/^[A-Za-z]\w*$/.test(name)) report(path, mismatch(name, 'a name of ASCII letters, digits and _'));
    else if (!uses.has(name))
      report(
        path,
        `the scenario does not use $${name}: expected nodes, delay, offset, drift, or a variable that it uses`,
      );
    else if ((variable === 'leader' || variable === 'follower') && workload !== 'election')
      report(path, `found ${variable}, which needs the workload election: use node, or $n for the highest node`);
  }
  return { fields, nodes, delay, offset, drift, variables };
}

const isExactTime = (name: AssignmentInvariant): boolean => name === 'clock.leader' || name === 'clock.mean';

/** After a fault or a lost message, the common time depends on which clocks took part. */
function findLostTime(
  { timeline, links = [], loss = 0 }: Setup,
  invariants: readonly AssignmentInvariant[],
): Mistake[] {
  const exact = invariants.find(isExactTime);
  const faults = { timeline: timeline.length > 0, links: links.some(({ verb }) => verb !== 'delay'), loss: loss > 0 };
  const [field] = Object.entries(faults).find(([, hasFault]) => hasFault) ?? [];
  if (exact === undefined || field === undefined) return [];
  const message = `a fault may move the common time, so ${exact} could fail a correct program: check clock.validity or clock.median`;
  return [{ path: [field], message }];
}

/** A stage whose run ends too early would pass every program, because most invariants allow some time. */
function findUncheckedEnd(
  setup: Setup,
  invariants: readonly AssignmentInvariant[],
  messages: MessageLimit | undefined,
): readonly Mistake[] {
  const { span, timeline, election } = setup;
  const tooShort = (need: string): readonly Mistake[] => [
    { path: ['span'], message: `the run ends after ${describeExactly(span)}, but ${need}: remove span, or raise it` },
  ];
  if (messages !== undefined && messages.after >= span)
    return tooShort(`messages count only after ${describeExactly(messages.after)}`);
  if (invariants.includes('mutex.progress')) {
    const requested = Math.max(0, ...timeline.flatMap(({ at, verb }) => (verb === 'enter' ? [at] : [])));
    if (requested + waitLimit > span)
      return tooShort(`mutex.progress allows ${describeExactly(waitLimit)} for the last request`);
  }
  const slow = invariants.find((name) =>
    /^(?:clock\.(?:precision|validity|leader|mean|median)|election\.(?:agreement|highest|lowest|termination))$/.test(
      name,
    ),
  );
  if (slow === undefined) return [];
  const time = slow.startsWith('clock') ? convergenceTime : electionTime;
  const last = quietPeriodsOf({ scenario: setup, history: [] }).at(-1);
  if (last === undefined || last.from >= span)
    return invariants.includes('election.majority')
      ? []
      : [
          {
            path: ['timeline'],
            message: `a fault lasts to the end of the run, but ${slow} is checked only after it: end it with --for`,
          },
        ];
  if (last.from + time > span) return tooShort(`${slow} is checked from ${describeExactly(time)} after ${last.cause}`);
  const isCommanded = last.isStartOrElect || findInterruptedElect(setup, last) !== undefined;
  return slow.startsWith('election') && election?.begins === 'manual' && !isCommanded
    ? [
        {
          path: ['timeline'],
          message: `with "begins: manual" no node notices that ${last.cause}: add an elect after it`,
        },
      ]
    : [];
}
