/**
 * Random sequences of the page's commands. A model predicts each answer and the state that follows, from the meaning
 * that docs/reference/faults.md and http-api.md give the command. It uses no code of the console or the simulator.
 */
import { expect } from 'vitest';
import type { CommandRequest, CommandResponse } from '../../../services/web/data/connection/api.ts';
import * as page from '../../../services/web/data/control/commands.ts';
import { pick, type Random, stream } from '../../../shared/core/random.ts';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';

/** The default cluster, simulated or real. */
export interface OperatedCluster {
  /** Sends the commands together, as one button does. */
  send(...commands: readonly CommandRequest[]): Promise<readonly CommandResponse[]>;
  state(): Promise<StateView>;
  /** Lets the cluster run. */
  wait(seconds: number): Promise<void>;
}

const members = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const devices = ['mobile', 'laptop'];
const nodes = [...members, ...devices, 'ledger'];
/** No sequence takes this long. */
const forGood = '10min';

type Algorithms = Readonly<Record<'election' | 'mode' | 'clock' | 'mutex', string>>;

interface Model {
  /** Each fault's command and first argument, oldest first. */
  faults: readonly { readonly verb: string; readonly target: string }[];
  algorithms: Algorithms;
}

interface Turn {
  readonly cluster: OperatedCluster;
  readonly model: Model;
  readonly random: Random;
  readonly state: StateView;
  /** Sends a command, and expects it to succeed, or to fail with `error`. */
  press(command: CommandRequest, error?: string | RegExp): Promise<CommandResponse>;
  /** Waits until the cluster agrees with the model. */
  settle(): Promise<StateView>;
}

const has = ({ faults }: Model, verb: string, target?: string): boolean =>
  faults.some((fault) => fault.verb === verb && (target ?? fault.target) === fault.target);
const stateOf = (model: Model, node: string): string =>
  has(model, 'kill', node) ? 'down' : has(model, 'pause', node) ? 'paused' : 'running';
const running = (model: Model, among = nodes): readonly string[] =>
  among.filter((node) => stateOf(model, node) === 'running');

function end(model: Model, verbs: readonly string[], target: string): void {
  model.faults = model.faults.filter((fault) => !verbs.includes(fault.verb) || fault.target !== target);
}
function begin(model: Model, verb: string, target: string): void {
  end(model, [verb], target);
  model.faults = [...model.faults, { verb, target }];
}

/** The groups of running members that can reach each other. */
function groupsOf(model: Model): readonly (readonly string[])[] {
  const firstSides = model.faults.flatMap(({ verb, target }) => (verb === 'partition' ? target.split('/')[0] : []));
  const sidesOf = (node: string): string => firstSides.map((side) => side.split(',').includes(node)).join();
  return [...Map.groupBy(running(model, members), sidesOf).values()];
}
const groupsWithLeader = (model: Model): readonly (readonly string[])[] =>
  groupsOf(model).filter(({ length }) => model.algorithms.mode === 'classic' || 2 * length > members.length);

const predict = (model: Model) => ({
  nodes: Object.fromEntries(nodes.map((node) => [node, stateOf(model, node)])),
  leaders: groupsWithLeader(model)
    .map((group) => group.at(-1))
    .sort(),
  faults: model.faults.map(({ verb, target }) => `${verb} ${target}`),
  algorithms: model.algorithms,
});

const observe = (state: StateView) => ({
  nodes: Object.fromEntries(state.nodes.map(({ name, state: own }) => [name, own])),
  leaders: state.nodes.flatMap(({ name, up, leader }) => (up && leader === name ? [name] : [])).sort(),
  faults: state.faults.map(({ verb, args }) => `${verb} ${args[0]}`),
  algorithms: {
    election: state.setup?.election,
    mode: state.setup?.mode,
    clock: state.setup?.clock,
    mutex: state.setup?.mutex ?? 'off',
  },
});

/** The answer of a node that does not run. */
const deliveryError = (model: Model, node: string): string | undefined =>
  ({ down: `${node} is down`, paused: `${node} does not answer` })[stateOf(model, node)];

/** A node whose loss leaves two members running, which keep the algorithms that were chosen. */
const victimOf = ({ model, random }: Turn): string =>
  pick(random, running(model, members).length > 2 ? [...members, 'mobile'] : devices);

/** Prefers a node that does not run. */
const anyOf = ({ model, random }: Turn, among = nodes): string => {
  const absent = among.filter((node) => stateOf(model, node) !== 'running');
  return pick(random, absent.length > 0 && random() < 0.6 ? absent : among);
};

async function kill(turn: Turn, node: string): Promise<void> {
  await turn.press(page.killCommand(node));
  end(turn.model, ['pause', 'freeze'], node);
  begin(turn.model, 'kill', node);
}

/** Injects a link fault, and sometimes presses Undo in its notice. */
async function injectLinkFault(turn: Turn, command: page.OperatorCommand): Promise<void> {
  const { fault } = await turn.press(command);
  const target = `${command.args[0]}`;
  begin(turn.model, command.verb, target);
  if (turn.random() < 0.7) return;
  await turn.settle();
  await turn.press({ verb: 'heal', args: [fault] });
  end(turn.model, [command.verb], target);
  await turn.settle();
  await turn.press({ verb: 'heal', args: [fault] }, `there is no active fault with the number ${fault}`);
}

async function undoAll({ cluster, model }: Turn): Promise<void> {
  expect(await cluster.send(page.calmCommand)).toMatchObject([{ ok: true }]);
  model.faults = [];
}

async function runTimeline(turn: Turn, command: page.OperatorCommand): Promise<void> {
  const { cluster, random } = turn;
  await turn.press(command);
  await cluster.wait(1 + 5 * random());
  const { faults } = await cluster.state();
  // It has undone the earlier faults.
  expect(faults[0]).toMatchObject({ verb: command.verb, args: [`${command.args[0]}`] });
  await undoAll(turn);
  // Its later faults never come.
  await turn.settle();
  await cluster.wait(3);
}

/** Each returns `false` if it does not suit the state. */
const moves: Readonly<Record<string, (turn: Turn) => Promise<unknown> | false>> = {
  'kill the leader': (turn) =>
    turn.state.leader !== null && running(turn.model, members).length > 2 && kill(turn, turn.state.leader),
  kill: (turn) => kill(turn, victimOf(turn)),
  async restart(turn) {
    const node = anyOf(turn);
    await turn.press(page.restartCommand(node));
    end(turn.model, ['kill', 'pause', 'freeze'], node);
  },
  async pause(turn) {
    const node = victimOf(turn);
    const isDown = has(turn.model, 'kill', node);
    await turn.press(page.pauseCommand(node, forGood, true), isDown ? `${node} is not running` : undefined);
    if (!isDown) begin(turn.model, 'pause', node);
  },
  async resume(turn) {
    const node = anyOf(turn);
    const errors = { down: `${node} is not running`, running: `${node} is not paused` };
    await turn.press(page.resumeCommand(node), errors[stateOf(turn.model, node)]);
    end(turn.model, ['pause'], node);
  },
  async elect(turn) {
    const command = page.electCommand(pick(turn.random, running(turn.model, members)));
    await turn.press({ ...command, when: { term: '0.1.1' } }, /: check the cluster, then repeat the command$/);
    await turn.press({ ...command, when: { term: (await turn.cluster.state()).term } });
  },
  enter(turn) {
    const node = anyOf(turn, [...members, 'mobile']);
    const withoutLock = turn.model.algorithms.mutex === 'off' ? 'no mutual exclusion algorithm is running' : undefined;
    const error =
      node === 'mobile'
        ? /^mobile is a device: enter is for members/
        : (deliveryError(turn.model, node) ?? withoutLock);
    return turn.press(page.enterCommand(node), error);
  },
  partition(turn) {
    const second = pick(turn.random, [['sols', 'master'], ['master'], ['mit', 'tapmi', 'laptop']]);
    const first = nodes.filter((node) => !second.includes(node));
    return injectLinkFault(turn, page.partitionCommand([first, second], forGood, false));
  },
  links(turn) {
    // These are too mild to change the leader.
    const [verb, link, value] = pick(turn.random, [
      ['delay', 'kmc/mit', 20],
      ['duplicate', 'all', 20],
      ['lose', 'laptop:master', 20],
    ] as const);
    return injectLinkFault(turn, page.linkFaultCommand(verb, link, value, forGood));
  },
  async 'a fault that expires'(turn) {
    await turn.press(page.linkFaultCommand('delay', 'mobile/sols', 50, '5s'));
  },
  async 'step or drift'(turn) {
    const node = anyOf(turn, [...members, ...devices]);
    const view = turn.state.nodes.find(({ name }) => name === node);
    const command = turn.random() < 0.5 ? page.stepCommand(node, 500) : page.driftCommand(view, 150);
    const { ok } = await turn.press(command, deliveryError(turn.model, node));
    if (ok && command.undo !== undefined) await turn.press(command.undo.command);
  },
  freeze(turn) {
    // A member's frozen clock would also stop its heartbeats.
    const node = pick(turn.random, devices);
    const error = deliveryError(turn.model, node);
    if (has(turn.model, 'pause', node)) return false;
    if (error === undefined) begin(turn.model, 'freeze', node);
    return turn.press(page.freezeCommand(node), error);
  },
  scramble: ({ press, model }) =>
    press(page.scrambleCommand, groupsWithLeader(model).length === 0 ? /^there is no leader to bring/ : undefined),
  switch({ press, model, random, state }) {
    // Each side of a partition keeps its own algorithms.
    const hasLeader = groupsWithLeader(model).length > 0;
    if (hasLeader && has(model, 'partition')) return false;
    const choice = pick<Partial<Algorithms>>(random, [
      { election: 'ring' },
      { election: 'bully' },
      { election: 'chang-roberts', mode: 'safe' },
      { election: 'bully', mode: 'safe' },
      { mode: 'classic' },
      { clock: 'cristian' },
      { mutex: 'off' },
    ]);
    const next = { ...model.algorithms, ...choice };
    const errors = [
      choice.mode === 'safe' && choice.election !== 'bully' && /^there is no safe variant of /,
      !hasLeader && 'there is no leader, and only the leader can switch algorithms',
      next.mode === 'safe' && next.election !== 'bully' && /^there is no safe variant of /,
      JSON.stringify(next) === JSON.stringify(model.algorithms) && 'the cluster already runs these algorithms',
    ];
    const error = errors.find((one) => one !== false);
    if (error === undefined) model.algorithms = next;
    return press(page.switchCommand(choice, state), error);
  },
  'undo one fault'({ press, model, random, state }) {
    if (state.faults.length === 0) return false;
    const fault = pick(random, state.faults);
    const target = `${fault.args[0]}`;
    if (fault.verb === 'freeze' && has(model, 'pause', target)) return false;
    end(model, [fault.verb], target);
    return press(page.undoCommandOf(fault, true));
  },
  'undo all': (turn) => turn.state.faults.length > 0 && undoAll(turn),
  nemesis: (turn) => runTimeline(turn, page.nemesisCommand(Math.floor(100 * turn.random()), '2min')),
  scenario: (turn) => runTimeline(turn, page.scenarioCommand('coordinator-killed')),
};

export const moveNames = Object.keys(moves);
const maxSettleS = 45;

/** Makes `length` moves on a new cluster, checks it after each, and returns their names. */
export async function playSequence(cluster: OperatedCluster, seed: number, length: number): Promise<readonly string[]> {
  const random = stream(seed, 'commands');
  const model: Model = {
    faults: [],
    algorithms: { election: 'bully', mode: 'classic', clock: 'berkeley', mutex: 'central-lease' },
  };
  const log: string[] = [];
  const story = (): string => `seed ${seed}: ${log.join('; ')}`;

  async function press({ verb, args, when }: CommandRequest, error?: string | RegExp): Promise<CommandResponse> {
    log.push([verb, ...args].join(' '));
    const [response] = await cluster.send({ verb, args, ...(when && { when }) });
    const isLinkFault = ['partition', 'delay', 'lose', 'duplicate'].includes(verb);
    expect({ ok: response.ok, error: response.error, fault: response.fault }, story()).toEqual({
      ok: error === undefined,
      error: error instanceof RegExp ? expect.stringMatching(error) : error,
      fault: isLinkFault ? expect.any(Number) : undefined,
    });
    return response;
  }

  /** The agreement must last for a second, so that a state on the way to another one does not count. */
  async function settle(): Promise<StateView> {
    let state = await cluster.state();
    for (let [waitedS, agreements] = [0, 0]; agreements < 3 && waitedS < maxSettleS; waitedS += 0.5) {
      await cluster.wait(0.5);
      state = await cluster.state();
      agreements = JSON.stringify(observe(state)) === JSON.stringify(predict(model)) ? agreements + 1 : 0;
    }
    expect(observe(state), story()).toEqual(predict(model));
    return state;
  }

  const made: string[] = [];
  for (let state = await settle(); made.length < length; ) {
    const name = pick(random, [...moveNames, 'undo one fault', 'undo all', 'partition', 'switch']);
    log.push(`[${name}]`);
    const move = moves[name]({ cluster, model, random, state, press, settle });
    if (move === false) {
      log.pop();
      continue;
    }
    await move;
    made.push(name);
    state = await settle();
  }
  return made;
}
