/** Checks the steps of a story against the history of its run. */

import { expect } from 'vitest';
import { fullNameOf, messageNameOf } from '../../../shared/core/message-names.ts';

export const plain = (text) => text.replaceAll('\u00a0', ' ');

/** The messages that the nodes sent, each with the time at which its receiver recorded it. */
export function messagesIn(history) {
  const arrivals = new Map(
    history
      .filter(({ kind }) => kind === 'message.received')
      .map(({ from, node, sentLamport, trueUs }) => [`${from} ${node} ${sentLamport}`, trueUs]),
  );
  return history
    .filter(({ kind }) => kind === 'message.sent')
    .map(({ node, to, lamport, trueUs, message }) => ({
      from: node,
      to,
      sentUs: trueUs,
      arrivedUs: arrivals.get(`${node} ${to} ${lamport}`),
      name: messageNameOf(fullNameOf(message)),
      message,
    }));
}

/** Calculates `6 ELECTION + 6 OK` or `(8 + (−4)) / 2`. A side with a symbol, such as `T1 − T0`, has no value. */
function calculate(side) {
  const sum = side
    .replaceAll(/(\d) [A-Za-z][\w-]*/g, '$1')
    .replaceAll('−', '-')
    .replaceAll('×', '*');
  const formula = sum.replace(/^.*: /, '').replace('max', 'Math.max');
  return /^(?:Math\.max)?[-+*/(),.\d ]+$/.test(formula) ? Function(`return ${formula}`)() : undefined;
}

/** `… = −600000 ms ≈ −600 s` is two equations. The second is in hundredths of a second, to which it is rounded. */
function splitAtSeconds(line) {
  const [, first, ms, s] = /^(.* (\S+)) ms ≈ (\S+) s$/.exec(line) ?? [];
  return first === undefined ? line : [first, `${ms} / 10 ≈ ${s} × 100`];
}

/** Returns the number of equations that it could check. */
export function expectTrueArithmetic({ steps }) {
  expect(JSON.stringify(steps.map(({ text, working }) => [text, working ?? []]))).not.toMatch(/undefined|NaN|null/);
  const equations = steps
    .flatMap(({ working = [] }) => working.map(plain))
    .flatMap(splitAtSeconds)
    .map((line) => ({ line, values: line.split(/ [=≈] /).flatMap((side) => calculate(side) ?? []) }))
    .filter(({ values }) => values.length > 1);
  for (const { line, values } of equations)
    expect(Math.max(...values) - Math.min(...values), line).toBeLessThanOrEqual((line.includes('≈') ? 0.5 : 0) + 1e-6);
  return equations.length;
}
