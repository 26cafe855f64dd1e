/**
 * Validates the answer of a user's program. It uses no schema library, because the errors must be sentences for the
 * program's author, and the browser's worker loads no such library.
 */
import { type Fields, isObject } from '../../core/json.ts';
import { ProgramError } from './process.ts';
import { type InputLine, type ProgramAction, programLimits, type Workload } from './protocol.ts';

/** What an answer is checked against. */
export interface Expected {
  readonly step: InputLine['step'];
  readonly workload: Workload;
  readonly nodes: readonly number[];
}

/** The fields of each action, apart from `type`. */
const fieldsOf: Readonly<Record<ProgramAction['type'], readonly string[]>> = {
  send: ['to', 'message'],
  set_timer: ['name', 'after'],
  cancel_timer: ['name'],
  store: ['value'],
  log: ['text'],
  enter: [],
  leader: ['id', 'term'],
  adjust: ['by', 'bound'],
  report: ['timestamp'],
};
const workloadOfAction: Readonly<Partial<Record<ProgramAction['type'], Workload>>> = {
  enter: 'mutex',
  leader: 'election',
  adjust: 'clock',
  report: 'logical',
};
const dayUs = 86_400e6;

function formatValue(value: unknown): string {
  const text = JSON.stringify(value);
  return text.length > 60 ? `${text.slice(0, 60)}...` : text;
}

/** `describe` must write every value of the program with `show`, which leaves it out of a report with secret seeds. */
function reject(describe: (show: (value: unknown) => string) => string): never {
  throw new ProgramError(
    (quote) =>
      `the program ${describe((value) => (value === undefined ? 'missing' : quote(formatValue(value), '(not shown)')))}`,
  );
}

/** The answer, its list of actions and one action surround each message and stored value. */
const levelsAroundValue = 3;

/**
 * Returns the reason for a `ProgramError` if the answer is nested too deeply. It does not recurse, so it works at any
 * depth.
 */
export function explainDeepNesting(answer: unknown): string | undefined {
  const isContainer = (value: unknown): value is object => typeof value === 'object' && value !== null;
  let level = [answer].filter(isContainer);
  for (let depth = 1; level.length > 0; depth++) {
    if (depth > programLimits.depth + levelsAroundValue)
      return `the program gave a value with more than ${programLimits.depth} levels of lists or objects inside each other`;
    level = level.flatMap((container) => Object.values(container).filter(isContainer));
  }
  return undefined;
}

/** Returns the actions of an answer, or throws a `ProgramError`. */
export function parseAnswer(answer: unknown, expected: Expected): readonly ProgramAction[] {
  const tooDeep = explainDeepNesting(answer);
  if (tooDeep !== undefined) throw new ProgramError(tooDeep);
  if (!isObject(answer))
    reject((show) => `answered ${show(answer)}, but an answer is a JSON object with "step" and "do"`);
  if (typeof answer.step !== 'number')
    reject(
      (show) =>
        `gave an answer whose "step" is ${show(answer.step)}, but it must be the number ${show(expected.step)}${typeof answer.step === 'string' ? ', without quotes' : ''}`,
    );
  if (answer.step !== expected.step)
    reject(
      (show) =>
        `answered step ${show(answer.step)} instead of step ${show(expected.step)}; each line needs exactly one answer`,
    );
  rejectUnknownFields(answer, ['step', 'do'], 'an answer');
  const actions = answer.do;
  if (!Array.isArray(actions))
    reject((show) => `gave an answer whose "do" is ${show(actions)}, but it must be a list of actions, such as []`);
  const parsed = actions.map((action) => parseAction(action, expected));
  // `log` actions do not count towards the limit, because printing must never fail a run.
  const count = parsed.filter(({ type }) => type !== 'log').length;
  if (count > programLimits.actionsPerStep)
    reject((show) => `asked for ${show(count)} actions in one step; the limit is ${programLimits.actionsPerStep}`);
  return parsed;
}

function rejectUnknownFields(value: Fields, known: readonly string[], what: string): void {
  const unknown = Object.keys(value).find((field) => !known.includes(field));
  if (unknown !== undefined)
    reject((show) => `gave ${what} with the unknown field ${show(unknown)}; its fields are ${known.join(', ')}`);
}

function parseAction(action: unknown, { workload, nodes }: Expected): ProgramAction {
  const allowed = (Object.keys(fieldsOf) as ProgramAction['type'][]).filter(
    (name) => (workloadOfAction[name] ?? workload) === workload,
  );
  if (!isObject(action))
    reject((show) => `gave the action ${show(action)}, but an action is a JSON object with a "type"`);
  const type = allowed.find((name) => name === action.type);
  if (type === undefined)
    reject(
      (show) =>
        `gave an action of type ${show(action.type)}, but the workload ${workload} has only ${allowed.join(', ')}`,
    );
  rejectUnknownFields(action, ['type', ...fieldsOf[type]], `the action ${type}`);
  switch (type) {
    case 'send':
      checkNode(action.to, nodes, 'sent a message to');
      checkMessage(action.message);
      break;
    case 'set_timer':
      checkName(action.name, 'the name of a timer');
      checkMicroseconds(action.after, 0, 'the delay of a timer');
      break;
    case 'cancel_timer':
      checkName(action.name, 'the name of a timer');
      break;
    case 'store':
      if (action.value === undefined) reject(() => 'gave the action store without a "value"');
      checkLength(action.value, programLimits.storedLength, 'stored a value');
      break;
    case 'log':
      if (typeof action.text !== 'string')
        reject((show) => `gave the action log whose "text" is ${show(action.text)}, but it must be a string`);
      break;
    case 'leader':
      if (action.id !== null) checkNode(action.id, nodes, 'named as its leader');
      if (action.term !== null && action.term !== undefined) checkTerm(action.term);
      break;
    case 'adjust':
      checkMicroseconds(action.by, -dayUs, 'the correction of the clock');
      if (action.bound !== null && action.bound !== undefined) checkMicroseconds(action.bound, 0, 'the error bound');
      break;
    case 'report':
      checkTimestamp(action.timestamp);
      break;
    case 'enter':
      break;
  }
  return action as ProgramAction;
}

function checkNode(id: unknown, nodes: readonly number[], did: string): void {
  if (typeof id !== 'number')
    reject(
      (show) =>
        `${did} ${id === undefined ? 'no node' : show(id)}, but a node id is one of the numbers ${nodes.join(', ')}`,
    );
  if (!nodes.includes(id)) reject((show) => `${did} node ${show(id)}, but the nodes are ${nodes.join(', ')}`);
}

function checkTerm(term: unknown): void {
  if (!Number.isSafeInteger(term) || (term as number) < 0)
    reject((show) => `gave ${show(term)} as a term, but it must be a whole number that is not negative`);
}

function checkTimestamp(timestamp: unknown): void {
  const entries = typeof timestamp === 'object' && timestamp !== null ? Object.values(timestamp) : [timestamp];
  if (!entries.every(Number.isFinite))
    reject(
      (show) =>
        `reported ${timestamp === undefined ? 'nothing' : show(timestamp)}, but a timestamp is a number, a list of numbers, or a map from ids to numbers, such as {"1":2,"2":0}. That is a dict in Python. In JavaScript it is a plain object, as from Object.fromEntries(map)`,
    );
  checkLength(timestamp, programLimits.messageLength, 'reported a timestamp');
}

function checkMessage(message: unknown): void {
  if (!isObject(message))
    reject((show) => `sent the message ${show(message)}, but a message is a JSON object with a "type"`);
  const { type, ...fields } = message;
  checkName(type, 'the type of a message');
  checkLength(fields, programLimits.messageLength, 'sent a message');
}

function checkName(name: unknown, what: string): void {
  const { nameLength } = programLimits;
  if (typeof name !== 'string' || name.length === 0 || name.length > nameLength || /\p{Cc}/u.test(name))
    reject(
      (show) =>
        `gave ${name === undefined ? 'nothing' : show(name)} as ${what}, but it must be a string of 1 to ${nameLength} printable characters`,
    );
}

function checkLength(value: unknown, limit: number, did: string): void {
  const { length } = JSON.stringify(value);
  if (length > limit) reject((show) => `${did} of ${show(length)} characters; the limit is ${limit}`);
}

function checkMicroseconds(value: unknown, min: number, what: string): void {
  if (typeof value !== 'number' || !Number.isInteger(value))
    reject(
      (show) =>
        `gave ${value === undefined ? 'nothing' : show(value)} as ${what}, but it must be a whole number of microseconds`,
    );
  if (value < 0 && min === 0) reject((show) => `gave ${show(value / 1e6)} s as ${what}, but it cannot be negative`);
  if (Math.abs(value) > dayUs)
    reject((show) => `gave ${show(value / 1e6)} s as ${what}, but the limit is one day; check the unit`);
}
