/** Frames and states for the web UI tests. By default the cluster has two synchronised members. */

import { release } from '../../../shared/core/release.ts';
import type {
  ClockView,
  ConsoleEvent,
  HelloFrame,
  NodeView,
  StateFrame,
  StateView,
} from '../../../shared/monitor/frames/live-frames.ts';
import { realLimits } from './clock-limits.ts';

const synchronised: ClockView = {
  errorUs: 1_000,
  offsetFromLeaderUs: -200,
  trueOffsetFromLeaderUs: -150,
  boundUs: 900,
  status: 'synchronized',
  why: null,
  driftPpm: 50,
  slewing: false,
  clockUs: 5_001_000,
};

export const nodeView = (name: string, clock: Partial<ClockView> = {}, rest: Partial<NodeView> = {}): NodeView => ({
  id: name === 'kmc' ? 1 : 2,
  name,
  role: 'member',
  up: true,
  leader: 'mit',
  term: '1.2.7',
  incarnation: 7,
  clock: { ...synchronised, ...clock },
  mutex: null,
  ...rest,
});

export const stateView = (rest: Partial<StateView> = {}): StateView => ({
  world: 'processes',
  leader: 'mit',
  term: '1.2.7',
  truth: 'one-host',
  hosts: [],
  release,
  builds: [],
  nodes: [nodeView('kmc'), nodeView('mit')],
  spreadUs: 240,
  setup: null,
  clockLimits: realLimits,
  verdicts: [],
  messages: {},
  elections: { last: null },
  mutex: null,
  ledger: null,
  faults: [],
  ...rest,
});

export const hello: HelloFrame = {
  v: 1,
  seq: 1,
  type: 'hello',
  release,
  cluster: [
    { id: 1, name: 'kmc', role: 'member' },
    { id: 2, name: 'mit', role: 'member' },
  ],
  world: 'processes',
  wallUs: 0,
  grafana: null,
  epoch: 1,
  can: null,
  choices: {
    election: ['bully', 'ring'],
    mode: ['classic', 'safe'],
    clock: ['berkeley'],
    discipline: ['strip', 'offset'],
    mutex: ['off'],
  },
  scenarios: [],
  structure: { quorums: {}, tree: [] },
};

/** A full state frame. The web UI receives one first, and again whenever a node starts or stops. */
export const tick = (atUs: number, state: StateView = stateView()): StateFrame => ({
  v: 1,
  seq: 2,
  type: 'state',
  atUs,
  state,
});

export const event = (seq: number, kind: string, fields: Readonly<Record<string, unknown>> = {}): ConsoleEvent => ({
  seq,
  node: 1,
  incarnation: 7,
  trueUs: seq * 1_000,
  clockUs: seq * 1_000,
  lamport: seq,
  vector: {},
  hybrid: { l: seq * 1_000, c: 0 },
  kind,
  ...fields,
});
