/** The explanation for a report with secret seeds has no text and no number that the program chose. */

import { expect, it } from 'vitest';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { bully, cristian, launcher, send, timer } from '../../../helpers/unit/fake.ts';
import { changRoberts, edited, follow } from '../../../helpers/unit/variants.ts';
import { trialOf } from '../../../programs/trials.ts';

const atInit =
  (...actions) =>
  () =>
  ({ type }) =>
    type === 'init' ? actions : [];
const adjusting = (change) =>
  edited(cristian, { action: (each) => [each.type === 'adjust' ? { ...each, ...change(each) } : each] });
/** A correct program, with further actions. */
const extended = (create, more) => (id) => {
  const handle = create(id);
  return (line) => [...more(line, id), ...(line.name === 'more' || line.message?.isMore ? [] : handle(line))];
};
const late = (n, actions) =>
  extended(bully, ({ type, name }, id) =>
    id !== 1 ? [] : type === 'init' ? [timer('more', 10 + n / 2)] : name === 'more' ? actions : [],
  );
const wrongActions = (n) => [
  n,
  { type: `t${n}` },
  { type: 'leader', id: 100 + n },
  { type: 'leader', id: 1, [`f${n}`]: 1 },
  { type: 'log', text: n },
  { type: 'send', to: `${n}` },
  { type: 'send', to: 1, message: n },
  { type: 'store', value: 'x'.repeat(70_000 + n) },
  { type: 'set_timer', name: n },
  ...[-n, n + 0.5, n * 1e12].map((after) => ({ type: 'set_timer', name: 'wait', after })),
];

/** Each program tries to pass out the number `n`. */
const programs = [
  ['the name of a timer', 'bully start', (n) => atInit(timer(`t${n}`, 60))],
  ['the delay of a timer', 'mutex alone', (n) => atInit(timer('wait', 60 + n))],
  ['a warning', 'bully start', (n) => atInit({ type: 'log', text: `Lockstep warning: ${n}` })],
  ['the time of a wrong leader', 'bully start', (n) => late(n, [follow(2)])],
  ['the type of a late message', 'bully start', (n) => late(n, [follow(3), send(2, `m${n}`, { isMore: true })])],
  [
    'the type of a shortcut',
    'ring messages',
    (n) =>
      extended(changRoberts, ({ type }, id) =>
        type === 'elect' ? [send(((id + 1) % 4) + 1, `m${n}`, { isMore: true })] : [],
      ),
  ],
  [
    'the type of a request that a restart loses',
    'ricart-agrawala restarts',
    (n) => (id) => (line) =>
      line.type === 'want' ? [1, 2].flatMap((to) => (to === id ? [] : [send(to, `m${n}`)])) : [],
  ],
  ['a huge adjustment', 'cristian offsets', (n) => adjusting(({ by }) => ({ by: by + n * 1e8, bound: null }))],
  ['the gap between clocks', 'cristian offsets', (n) => adjusting(({ by }) => ({ by: by + n * 1e6, bound: null }))],
  [
    'the distance from a bound',
    'cristian offsets',
    (n) => adjusting(({ by }) => ({ by: by + n * 1e6, bound: n * 1e3 })),
  ],
  [
    'the common time',
    'cristian offsets',
    (n) => (id) => {
      const handle = cristian(id);
      return (line) => (line.type === 'init' ? [{ type: 'adjust', by: n * 1e6 }] : handle(line));
    },
  ],
  [
    'an action that differs between runs',
    'bully start',
    (n) => {
      let starts = 0;
      return () => atInit({ type: 'store', value: [n, starts++] })();
    },
  ],
  [
    'the step of an error',
    'bully start',
    (n) =>
      () =>
      ({ step }) =>
        step === n + 1 ? [null] : [timer('again', 1)],
  ],
  ['the number of actions', 'bully start', (n) => atInit(...Array(1_000 + n).fill(follow(1)))],
  ...wrongActions(1).map((action, i) => [
    `the action ${JSON.stringify(action).slice(0, 50)}`,
    'bully start',
    (n) => atInit(wrongActions(n)[i]),
  ]),
];

it.each(programs)('does not depend on %s', (_, where, createProgram) => {
  const [assignment, stage] = where.split(' ');
  const [first, second] = [1, 2].map((n) => runTrial(trialOf(assignment, stage), launcher(createProgram(n))).failure);
  expect([first.message, first.hint]).not.toEqual([second.message, second.hint]);
  expect(first.secret).toEqual(second.secret);
});
