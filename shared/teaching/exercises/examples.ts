/** The questions with which the web UI opens the exercises. The names of the lab sheet's tasks are stored in URLs. */
import type { AnyExerciseName, Flag, Input } from './fields.ts';

export interface Example {
  readonly title: string;
  readonly exercise: AnyExerciseName;
  /** Its flags are the fields that a student sees at first. */
  readonly input: Input;
  /** The other fields that this kind of question can use. Default: all of its exercise. */
  readonly more?: readonly Flag[];
}

export interface SheetTask extends Example {
  /** Its name in a URL and in the remembered numbers. */
  readonly task: string;
  /** As in `Task 1`. */
  readonly number: string;
  /** The assignment of its program has the same name. */
  readonly exercise: 'cristian' | 'berkeley' | 'bully' | 'ring';
}

const ofClients: readonly Flag[] = ['round-trip', 'server-time', 'min-delay'];

export const sheetTasks: readonly SheetTask[] = [
  {
    task: 'example-1',
    number: 'Example 1',
    title: 'Cristian with one client',
    exercise: 'cristian',
    input: { clients: 'CLIENT=+480ms' },
    more: ofClients,
  },
  {
    task: 'example-2',
    number: 'Example 2',
    title: 'Berkeley with one client',
    exercise: 'berkeley',
    input: { clocks: 'MASTER=3:00, CLIENT=3:10' },
  },
  {
    task: 'task-1',
    number: 'Task 1',
    title: 'Berkeley with four clients',
    exercise: 'berkeley',
    input: { clocks: 'MASTER=3:00, KMC=3:15, MIT=3:25, TAPMI=2:50, SOLS=2:55' },
  },
  {
    task: 'task-2',
    number: 'Task 2',
    title: 'Cristian with two clients',
    exercise: 'cristian',
    input: { clients: 'MOBILE=+480ms, LAPTOP=-310ms' },
    more: ofClients,
  },
  {
    task: 'task-3',
    number: 'Task 3a',
    title: 'The Bully election',
    exercise: 'bully',
    input: { nodes: '10', down: '10', initiator: '5' },
  },
  {
    task: 'task-3b',
    number: 'Task 3b',
    title: 'Bully, second case',
    exercise: 'bully',
    input: { nodes: '10', down: '9', initiator: '5' },
  },
  {
    task: 'task-4',
    number: 'Task 4a',
    title: 'The ring election',
    exercise: 'ring',
    input: { nodes: '8', down: '8', initiator: '5' },
    more: ['algorithm'],
  },
  {
    task: 'task-4b',
    number: 'Task 4b',
    title: 'Ring, second case',
    exercise: 'ring',
    input: { nodes: '8', down: '6, 7, 8', initiator: '5' },
    more: ['algorithm'],
  },
];

export const moreExamples: readonly Example[] = [
  {
    title: 'Drift: the largest skew',
    exercise: 'drift',
    input: { rates: '500, 498', nominal: '500', interval: '2 min' },
  },
  { title: 'Drift: how often to synchronise', exercise: 'drift', input: { rates: '40 ppm', limit: '2 ms' } },
  {
    title: 'Cristian with given times',
    exercise: 'cristian',
    input: { t0: '5:08:15.100', t1: '5:08:15.900', 'server-time': '5:09:25.300' },
    more: ['round-trip', 'min-delay'],
  },
  {
    title: 'Cristian with round trips',
    exercise: 'cristian',
    input: { 'round-trip': '22ms, 20ms', 'server-time': '10:54:23.674, 10:54:28.342', 'min-delay': '8ms' },
    more: ['t0', 't1'],
  },
  { title: 'NTP', exercise: 'ntp', input: { times: '1100, 800, 850, 1200' } },
  {
    title: 'Lamport and vector clocks',
    exercise: 'logical',
    input: { events: 'P1: a b c;P2: d e f', messages: 'b>e, f>c', compare: 'a, d' },
  },
  { title: 'Compare two vectors', exercise: 'logical', input: { compare: '[4,2], [3,3]' }, more: [] },
  {
    title: 'Other ring elections',
    exercise: 'ring',
    input: { order: '3, 17, 24, 1, 28', down: 'none', initiator: '17', algorithm: 'chang-roberts' },
    more: [],
  },
  {
    title: 'Mutual exclusion',
    exercise: 'mutex',
    input: { algorithm: 'ricart-agrawala', nodes: '5', requests: '1, 3' },
  },
];

export const examples: readonly Example[] = [...sheetTasks, ...moreExamples];

/** The example of an exercise whose flags differ least from those of `input`. */
export function findNearestExample(exercise: AnyExerciseName, input: Input): Example {
  const typed = Object.keys(input);
  const cannotUse = ({ input: usual, more }: Example): boolean =>
    more !== undefined && typed.some((flag) => !(flag in usual) && !more.includes(flag as Flag));
  const distanceOf = (example: Example): number =>
    typed.length === 0
      ? 0
      : Object.keys(example.input).length -
        4 * typed.filter((flag) => flag in example.input).length +
        100 * Number(cannotUse(example));
  return examples
    .filter((example) => example.exercise === exercise)
    .reduce((a, b) => (distanceOf(b) < distanceOf(a) ? b : a));
}
