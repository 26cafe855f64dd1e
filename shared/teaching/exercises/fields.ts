/** The inputs of the exercises. Each is an option on the command line, a field in the web UI and a name in its URL. */

export type AnyExerciseName = 'cristian' | 'berkeley' | 'bully' | 'ring' | 'mutex' | 'drift' | 'ntp' | 'logical';

export type Flag =
  | ('clients' | 't0' | 't1' | 'round-trip' | 'server-time' | 'min-delay')
  | ('clocks' | 'limit')
  | 'times'
  | ('nominal' | 'interval' | 'residual')
  | ('events' | 'messages' | 'start' | 'rates' | 'compare')
  | ('nodes' | 'down' | 'initiator' | 'recover' | 'order' | 'algorithm' | 'requests');
/** The values of the flags as the student typed them. An absent or empty flag has its default. */
export type Input = Readonly<Partial<Record<Flag, string>>>;

export interface Field {
  /** The web UI shows the label above the field, and the hint below it. */
  readonly label: string;
  readonly hint: string;
  /** The command's help shows the name of the value, and the description. */
  readonly value: string;
  readonly description: string;
  /** Stands between the items, if the value is a list. */
  readonly separator?: ',' | ';';
}

export const fields: Readonly<Record<Flag, Field>> = {
  clients: {
    label: 'Clients',
    hint: 'An offset or a time for each, as in PC=+2s',
    value: 'names',
    description:
      'the clients, each with an optional offset such as MOBILE=+2s, or with its clock if --server-time is given (default: MOBILE,LAPTOP)',
    separator: ',',
  },
  t0: {
    label: 'Request sent (T0)',
    hint: "On the client's clock",
    value: 'times',
    description: "the client's clock when it sends the request; for a table, one value for each request",
    separator: ',',
  },
  t1: {
    label: 'Reply received (T1)',
    hint: "On the client's clock",
    value: 'times',
    description: "the client's clock when the reply arrives",
    separator: ',',
  },
  'round-trip': {
    label: 'Round trips',
    hint: 'One for each request, as in 12ms, 20ms',
    value: 'durations',
    description:
      "the round trip of each request, instead of --t0 and --t1; in berkeley, one for all, or one for each clock but the master's",
    separator: ',',
  },
  'server-time': {
    label: 'Server time (Ts)',
    hint: 'The time in the reply',
    value: 'times',
    description: "the server's time in each reply",
    separator: ',',
  },
  'min-delay': {
    label: 'Minimum delay',
    hint: '8ms, or for request and reply: 8ms, 6ms',
    value: 'duration',
    description: 'the shortest time that one message takes, or that of the request and of the reply, as in "8ms,6ms"',
    separator: ',',
  },
  clocks: {
    label: 'Clocks',
    hint: 'The master first. Names are optional.',
    value: 'clocks',
    description:
      'a time or an offset for each clock, with or without NAME=; the master is the one named MASTER, or else the first (default: five clocks from 2:50 to 3:25)',
    separator: ',',
  },
  limit: {
    label: 'Limit',
    hint: 'Averages only clocks this close, as in 10min',
    value: 'duration',
    description:
      'average only the largest set of clocks that are within this of each other (default: all clocks); in drift, the largest skew that is allowed',
  },
  nominal: {
    label: 'Nominal ticks',
    hint: 'Those of an exact clock, if you gave ticks',
    value: 'number',
    description: 'the ticks of an exact clock, if --rates gives ticks',
  },
  interval: {
    label: 'Synchronised every',
    hint: 'To find the largest skew, as in 2 min',
    value: 'duration',
    description: 'the time between two synchronisations',
  },
  residual: {
    label: 'Skew after synchronising',
    hint: 'Between the two clocks, as in 0.5 ms',
    value: 'duration',
    description: 'the skew that is left after each synchronisation (default: 0)',
  },
  times: {
    label: 'Times T1, T2, T3, T4',
    hint: 'Request sent and received, reply sent and received. One exchange on each line.',
    value: 'times',
    description:
      'T1,T2,T3,T4: the client sends, the server receives, the server replies, the client receives; a semicolon separates exchanges',
    separator: ';',
  },
  events: {
    label: 'Events',
    hint: 'One process on each line',
    value: 'events',
    description:
      'the events of each process in their order, as in "P1: a b; P2: c d"; a dot is a tick without an event',
    separator: ';',
  },
  messages: {
    label: 'Messages',
    hint: 'b>e is sent at b and received at e',
    value: 'pairs',
    description: 'the event that sends and the event that receives each message, as in "a>d,c>b"',
    separator: ',',
  },
  start: {
    label: 'Start values',
    hint: 'Lamport clocks, as in 5, 0, or vectors, as in (2,0), (1,6)',
    value: 'numbers',
    description:
      'the Lamport clocks before the first event, as in "5,0" or P1=5, or the vector clocks, as in "(2,0),(1,6)" (default: 0)',
    separator: ',',
  },
  rates: {
    label: 'Rates',
    hint: 'What a tick adds to each clock, as in 6, 8',
    value: 'numbers',
    description:
      'what a tick adds to each Lamport clock, as in "6,8" or P2=8 (default: 1); in drift, the drift of the clocks such as 40ppm, or their ticks',
    separator: ',',
  },
  compare: {
    label: 'Compare',
    hint: 'Two events, or two or more vectors',
    value: 'events',
    description:
      'two events, vectors such as "[4,2],[3,3]", or one event to compare with all others; a semicolon separates questions',
    separator: ';',
  },
  nodes: {
    label: 'Processes',
    hint: 'How many, or their ids, as in 0-7',
    value: 'n',
    description:
      'the number of processes, or their ids such as 0-7 (default: 10 in bully, 8 in ring, at least 5 in mutex)',
    separator: ',',
  },
  order: {
    label: 'Order of the ring',
    hint: 'As in 3, 5, 1, 4, 2',
    value: 'ids',
    description: 'the processes in the order of the ring (default: 1 to 8)',
    separator: ',',
  },
  down: {
    label: 'Crashed',
    hint: 'Ids with commas, or none',
    value: 'ids',
    description:
      'the crashed processes, or none (default: the highest, but none with --algorithm chang-roberts or hirschberg-sinclair); in bully, "6, 5 after OK" adds a second crash',
    separator: ',',
  },
  initiator: {
    label: 'Starts the election',
    hint: 'Ids with commas, or all',
    value: 'ids',
    description: 'the processes that start the election, or all (default: 5, or else the lowest that is running)',
    separator: ',',
  },
  recover: {
    label: 'Recovers afterwards',
    hint: 'The id of a crashed process',
    value: 'ids',
    description: 'crashed processes that come back after the election, one after another; each starts a new election',
    separator: ',',
  },
  algorithm: {
    label: 'Algorithm',
    hint: '',
    value: 'name',
    description: 'ring, chang-roberts or hirschberg-sinclair (default: ring); a lock (default: ricart-agrawala)',
  },
  requests: {
    label: 'Requests',
    hint: '1=8 is process 1 with timestamp 8. Timestamps are optional.',
    value: 'ids',
    description:
      'the processes that want the critical section, with or without timestamps such as 0=8,2=12 (default: 1,3)',
    separator: ',',
  },
};

/** What a field is called in an exercise in which it has a meaning of its own. */
const ownWords: Readonly<Partial<Record<AnyExerciseName, Partial<Record<Flag, Partial<Field>>>>>> = {
  berkeley: { 'round-trip': { hint: "One for each clock but the master's, as in 12ms, 20ms" } },
  bully: { down: { hint: 'Ids, or none. A second crash: 6, 5 after OK' } },
  ring: { nodes: { hint: 'How many, or their ids in the order of the ring, as in 3, 5, 1, 4, 2' } },
  drift: {
    rates: { label: 'Drift', hint: 'As in 40 ppm, 0.1%, 1e-6 or 2 s a day, or the ticks of each clock' },
    limit: { label: 'Largest skew allowed', hint: 'To find the interval, as in 2 ms' },
  },
};

export const fieldOf = (exercise: AnyExerciseName, flag: Flag): Field => ({
  ...fields[flag],
  ...ownWords[exercise]?.[flag],
});

export const allFlags = Object.keys(fields) as readonly Flag[];

export const flagsOf: Readonly<Record<AnyExerciseName, readonly Flag[]>> = {
  cristian: ['clients', 't0', 't1', 'round-trip', 'server-time', 'min-delay'],
  berkeley: ['clocks', 'limit', 'round-trip'],
  bully: ['nodes', 'down', 'initiator', 'recover'],
  ring: ['nodes', 'order', 'down', 'initiator', 'algorithm'],
  mutex: ['algorithm', 'nodes', 'requests'],
  drift: ['rates', 'nominal', 'interval', 'limit', 'residual'],
  ntp: ['times'],
  logical: ['events', 'messages', 'start', 'rates', 'compare'],
};

/** The value of a flag that is given again. A list grows. `none`, `all` and a number of processes are no lists. */
export function addValue(flag: Flag, text: string, before: string | undefined): string {
  const { separator, value } = fields[flag];
  if (before === undefined || separator === undefined) return text;
  const replaces =
    flag === 'nodes'
      ? /^\s*\d+\s*$/.test(before)
      : value === 'ids' && (before === text || [before, text].some((each) => /^\s*(?:none|all)\s*$/i.test(each)));
  // A space shows that this comma is no decimal comma. Beside commas without one, it would make those look decimal.
  const space = separator === ',' && !/\d,\d/.test(`${before} ${text}`) ? ' ' : '';
  return replaces ? text : `${before}${separator}${space}${text}`;
}
