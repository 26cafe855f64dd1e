/** Writes the input and the actions of a step as a trace shows them, in the program's own message types. */

import type { InputLine, ProgramAction, UserMessage } from '../../runtime/program/protocol.ts';
import type { Loss } from '../../simulation/simulator/run-program.ts';
import { nameOf } from './text.ts';

const maxLinesPerStep = 8;
const maxActionLength = 100;

/**
 * A library logs what looks like a mistake but need not be one, such as a method that nothing calls, or a value that
 * JSON changes.
 */
export const warningPrefix = 'Lockstep warning: ';

export const isWarning = (action: ProgramAction): action is Extract<ProgramAction, { type: 'log' }> =>
  action.type === 'log' && action.text.startsWith(warningPrefix);

/** Also replaces control characters, so that a program's text cannot move the cursor or break a line. */
export function shorten(text: string, maxLength: number): string {
  const plain = text.replaceAll(/\p{Cc}/gu, ' ');
  return plain.length <= maxLength ? plain : `${plain.slice(0, maxLength - 3)}...`;
}

export const formatSeconds = (us: number): string => `${us / 1e6} s`;

/** `request(time=4)`. */
export function describeMessage({ type, ...fields }: UserMessage): string {
  const texts = Object.entries(fields).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return texts.length === 0 ? type : `${type}(${texts.join(', ')})`;
}

export function describeInput(input: InputLine): string {
  switch (input.type) {
    case 'init':
      return input.stored === null ? 'init' : `init, stored ${JSON.stringify(input.stored)}`;
    case 'message':
      return `from ${nameOf(input.peer)}: ${describeMessage(input.message)}`;
    case 'undelivered':
      return `undelivered to ${nameOf(input.peer)}: ${describeMessage(input.message)}`;
    case 'timer':
      return `timer "${input.name}"`;
    case 'send':
      return `send to ${nameOf(input.peer)}`;
    case 'leader':
      return `leader ${input.id === null ? 'unknown' : nameOf(input.id)}`;
    default:
      return 'peer' in input ? `${input.type} ${nameOf(input.peer)}` : input.type;
  }
}

export function describeAction(action: ProgramAction): string {
  switch (action.type) {
    case 'send':
      return `to ${nameOf(action.to)}: ${describeMessage(action.message)}`;
    case 'set_timer':
      return `set timer "${action.name}" to ${formatSeconds(action.after)}`;
    case 'cancel_timer':
      return `cancel timer "${action.name}"`;
    case 'store':
      return `store ${JSON.stringify(action.value)}`;
    case 'log':
      return `print: ${action.text}`;
    case 'report':
      return `report ${JSON.stringify(action.timestamp)}`;
    case 'enter':
      return 'enter';
    case 'leader': {
      const leader = action.id === null ? 'nobody' : nameOf(action.id);
      const term = typeof action.term === 'number' ? ` in term ${action.term}` : '';
      return `follow ${leader}${term}`;
    }
    case 'adjust':
      return `adjust by ${formatSeconds(action.by)}${typeof action.bound === 'number' ? `, bound ${formatSeconds(action.bound)}` : ''}`;
  }
}

function describeLoss(loss: Loss | undefined, receivers: readonly string[]): string {
  if (loss === undefined) return '';
  if (loss === 'lost') return ' [lost]';
  return ` [lost: ${receivers.join(', ')} ${receivers.length === 1 ? 'is' : 'are'} down]`;
}

/**
 * One line for each printed line, then one for each action. A message to several nodes takes one line, and another for
 * those that it did not reach.
 */
export function describeActions(
  actions: readonly ProgramAction[],
  losses: ReadonlyMap<ProgramAction, Loss>,
): readonly string[] {
  const printed = actions
    .flatMap((action) => (action.type === 'log' ? action.text.split(/\r?\n/) : []))
    .map((line) => shorten(`print: ${line}`, maxActionLength));
  const done = actions.filter(({ type }) => type !== 'log');
  const keyOf = (action: ProgramAction, i: number): string | number =>
    action.type === 'send' ? JSON.stringify([action.message, losses.get(action)]) : i;
  const lines = [...Map.groupBy(done, keyOf).values()].flatMap((group) => {
    const receivers = group.flatMap((action) => (action.type === 'send' ? [nameOf(action.to)] : []));
    return group.slice(0, 1).map((action) => {
      const text =
        action.type === 'send'
          ? `to ${receivers.join(', ')}: ${describeMessage(action.message)}`
          : describeAction(action);
      return shorten(text, maxActionLength) + describeLoss(losses.get(action), receivers);
    });
  });
  const limit = (texts: readonly string[]): readonly string[] =>
    texts.length <= maxLinesPerStep
      ? texts
      : [...texts.slice(0, maxLinesPerStep - 1), `... ${texts.length - maxLinesPerStep + 1} more lines`];
  return [...limit(printed), ...limit(lines)];
}
