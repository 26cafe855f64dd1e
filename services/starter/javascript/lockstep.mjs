/**
 * The Lockstep library for JavaScript and TypeScript. It has no dependencies. You do not need to change this file.
 *
 * Write a subclass of Node, give it the handlers that you need, and call run(YourClass). All times are in seconds.
 *
 *     workload   handlers
 *     all        onInit()  onMessage(peer, message)  onTimer(name)
 *     clock      onLeader(leader)
 *     election   onElect()  onSuspect(peer)  onTrust(peer)  onUndelivered(peer, message)
 *     mutex      onWant()  onRelease()  onReset(peer)  onSuspect(peer)  onTrust(peer)
 *
 * A handler runs to its end and never waits. No time passes while it runs. The output of console.log() appears in the trace. Math.random() is
 * seeded for each node, so you may use it in a handler.
 */

const protocol = 1;

/** The program did something that a node cannot do. */
export class LockstepError extends Error {
  name = 'LockstepError';
}

/** The program whose handler is running. */
let running;

function runningProgram() {
  if (running === undefined) throw new LockstepError(`A node can act only while a handler runs. ${useATimer}`);
  return running;
}

/** One node. A restart creates a new object, and only the value given to store() survives it. */
export class Node {
  constructor() {
    if (running === undefined) throw new LockstepError('Lockstep creates the node. Give run() the class, without new: run(Bully).');
    const { id, nodes, stored } = running.init;
    /** The id of this node. */
    this.id = id;
    /** The ids of all nodes, in ascending order. */
    this.nodes = [...nodes].sort((a, b) => a - b);
    /** The ids of the other nodes, in ascending order. */
    this.peers = this.nodes.filter((peer) => peer !== id);
    /** The last value given to store(), or null. */
    this.stored = stored;
  }

  /** Seconds since this node started. adjust() does not change it, so use it to measure durations. */
  get now() {
    return runningProgram().now;
  }
  set now(_) {
    throw new LockstepError('this.now belongs to Lockstep. Choose another name for your variable.');
  }

  /** The time on this node's clock, in seconds. It may be wrong. */
  get clock() {
    return runningProgram().clock;
  }
  set clock(_) {
    throw new LockstepError('this.clock belongs to Lockstep. Correct it with this.adjust(seconds). Give a Lamport clock another name.');
  }

  /** Sends a message: send(2, 'request', { time: 4 }). To pass on a message, give it in place of the type: send(2, message). */
  send(to, type, fields = {}) {
    if (!isPlainObject(fields)) throw new LockstepError(`The fields of a message must be an object such as { time: 4 }, not ${show(fields)}.`);
    const message = isPlainObject(type) ? { ...type, ...fields } : Object.assign({ type }, fields, { type });
    checkName('The type of a message', message.type);
    act({ type: 'send', to: checkNode(to), message });
  }

  /** Sends a message to every other node. */
  broadcast(type, fields = {}) {
    for (const peer of this.peers) this.send(peer, type, fields);
  }

  /** Calls onTimer(name) once, after `after` seconds. It replaces a running timer of the same name. */
  setTimer(name, after) {
    act({ type: 'set_timer', name: checkName('The name of a timer', name), after: microseconds('The delay of a timer', after) });
  }

  /** Stops a timer. It does nothing if the timer is not running. */
  cancelTimer(name) {
    act({ type: 'cancel_timer', name: checkName('The name of a timer', name) });
  }

  /** Persists a JSON value. After a restart, it is in this.stored. */
  store(value) {
    act({ type: 'store', value: value ?? null });
    this.stored = value ?? null;
  }

  /** Clock: adds `by` seconds to the clock. `bound` claims that the clock is then within so many seconds of the leader's. */
  adjust(by, bound = null) {
    act({ type: 'adjust', by: microseconds('An adjustment', by, { signed: true }), bound: bound === null ? null : microseconds('A bound', bound) });
  }

  /** Election: names the leader. It may be this node, or null for nobody. */
  follow(leader) {
    act({ type: 'leader', id: leader === null ? null : checkNode(leader) });
  }

  /** Mutex: enters the critical section. Call it once for each onWant(). */
  enter() {
    act({ type: 'enter' });
  }
}

/** Runs a node of this class until Lockstep ends it. */
export function run(Kind) {
  if (!(Kind?.prototype instanceof Node)) throw new LockstepError('run() needs a class that extends Node: run(Bully).');
  host.serve(new Program(Kind));
}

// The rest of this file speaks the line protocol.

/** The inputs of each workload, and the fields of each input that become the arguments of its handler. */
const common = { init: [], message: ['peer', 'message'], timer: ['name'] };
const detector = { suspect: ['peer'], trust: ['peer'] };
const inputs = {
  clock: { ...common, leader: ['id'] },
  election: { ...common, ...detector, elect: [], undelivered: ['peer', 'message'] },
  mutex: { ...common, ...detector, want: [], release: [], reset: ['peer'] },
};

/** Lockstep's limits for one step. The library checks them too, because only it can show the line of an endless loop. */
const maxActions = 1000;
const maxPrinted = 256 * 1024;
const excerptLength = 2000;

const handlerOf = (type) => `on${type[0].toUpperCase()}${type.slice(1)}`;

/** Turns each input line into a call of a handler, and the handler's actions into the answer. */
class Program {
  inputs = {};
  actions = [];
  actionCount = 0;
  printed = '';

  constructor(Kind) {
    this.Kind = Kind;
  }

  /** Returns the answer to one line. If a handler throws, describe() explains the error. */
  handleLine(line) {
    const event = JSON.parse(line);
    Object.assign(this, { now: event.now / 1e6, clock: event.clock / 1e6, actions: [], actionCount: 0, printed: '' });
    if (event.type === 'init') this.random = seededRandom(event.seed);
    // In a browser, all nodes share the global objects. So each step installs its replacements, and takes them out again.
    const restore = replace([
      ...guards,
      [Math, 'random', this.random],
      ...['log', 'info', 'debug', 'warn', 'error'].map((name) => [console, name, (...values) => this.log(format(...values))]),
    ]);
    running = this;
    try {
      this.dispatch(event);
    } finally {
      running = undefined;
      restore();
    }
    return `{"step":${event.step},"do":[${this.actions.join(',')}]}`;
  }

  dispatch(event) {
    const { type } = event;
    if (type === 'init') this.start(event);
    if (!Object.hasOwn(this.inputs, type)) return;
    const name = handlerOf(type);
    if (this.node[name] !== undefined) this.node[name](...this.inputs[type].map((field) => event[field]));
    else if (type === 'message' || type === 'timer') throw new LockstepError(`A ${type} is due, but ${this.Kind.name} has no method ${name}.`);
  }

  start(init) {
    if (init.protocol !== protocol)
      throw new LockstepError(`This library speaks protocol ${protocol}, not ${init.protocol}. \`lockstep new\` writes a current one.`);
    this.init = init;
    this.inputs = inputs[init.workload];
    this.node = new this.Kind();
    checkMethods(this.node, Object.keys(this.inputs));
  }

  log(text) {
    if (this.printed.length > maxPrinted) throw new LockstepError(`One step printed more than ${maxPrinted / 1024} kB. Look for an endless loop.`);
    this.printed += `${text}\n`;
    this.actions.push(JSON.stringify({ type: 'log', text }));
  }

  /** Returns what the failed step printed, and the stack trace without the lines of this library and of Node.js. */
  describe(error) {
    const stack = String(error?.stack ?? error).split('\n');
    const printed = this.printed === '' ? [] : [this.printed.slice(0, excerptLength).trimEnd()];
    return [...printed, ...stack.filter((line) => !/^\s+at .*(?:lockstep\.mjs:|\bnode:)/.test(line))].join('\n');
  }
}

/** A host without standard input, such as a browser, replaces `serve`. */
export const host = {
  /** Answers each line of standard input. */
  serve(program) {
    let rest = '';
    const answer = (lines) => {
      try {
        for (const line of lines) if (line.trim() !== '') process.stdout.write(`${program.handleLine(line)}\n`);
      } catch (error) {
        process.stderr.write(`${program.describe(error)}\n`);
        process.exitCode = 1;
        process.stdin.destroy();
      }
    };
    process.stdin.setEncoding('utf8');
    process.stdin.on('data', (text) => {
      const lines = (rest + text).split('\n');
      rest = lines.pop();
      answer(lines);
    });
    process.stdin.on('end', () => answer([rest]));
  },
};

/** The action is encoded at once, so that a later change to an array does not change a message. */
function act(action) {
  const program = runningProgram();
  if (++program.actionCount > maxActions) throw new LockstepError(`One step has more than ${maxActions} actions. Look for an endless loop.`);
  program.actions.push(JSON.stringify(action, checkJson));
}

/** Sets properties, and returns a function that restores them. */
function replace(replacements) {
  const originals = replacements.map(([object, name]) => [object, name, object[name]]);
  const assign = (list) => {
    for (const [object, name, value] of list) object[name] = value;
  };
  assign(replacements);
  return () => assign(originals);
}

/** A counter, scrambled by the finaliser of MurmurHash3. */
function seededRandom(seed) {
  let counter = seed | 0;
  return () => {
    counter = (counter + 0x9e3779b9) | 0;
    const a = Math.imul(counter ^ (counter >>> 16), 0x85ebca6b);
    const b = Math.imul(a ^ (a >>> 13), 0xc2b2ae35);
    return ((b ^ (b >>> 16)) >>> 0) / 2 ** 32;
  };
}

function show(value) {
  if (typeof value !== 'object' || value === null) return typeof value === 'string' ? `'${value}'` : String(value);
  if (value instanceof Set || value instanceof Map) return `${value.constructor.name} ${show([...value])}`;
  if (value instanceof Error) return String(value);
  try {
    return JSON.stringify(value, (_, item) => (item instanceof Set || item instanceof Map ? [...item] : item));
  } catch {
    return String(value);
  }
}

/** Formats the arguments of console.log(): as Node.js does, or as JSON in a browser. */
const format =
  globalThis.process?.getBuiltinModule?.('node:util').format ??
  ((...values) => values.map((value) => (typeof value === 'string' ? value : show(value))).join(' '));

// Mistakes that would make a run hang, or differ from the next.

const useATimer = 'A handler never waits: call this.setTimer(name, seconds), and continue in onTimer.';
const useTheNodesTime = 'The real time differs from run to run: use this.clock for the time, and this.now for durations.';
const otherNames = { start: 'init', receive: 'message', recv: 'message', msg: 'message', timeout: 'timer' };

const refuse = (call, advice) => () => {
  throw new LockstepError(`A node cannot call ${call}(). ${advice}`);
};

const guards = [
  ...['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask'].map((name) => [globalThis, name, refuse(name, useATimer)]),
  [Promise.prototype, 'then', refuse('then', useATimer)],
  [performance, 'now', refuse('performance.now', useTheNodesTime)],
  [Date, 'now', refuse('Date.now', useTheNodesTime)],
  [
    globalThis,
    'Date',
    new Proxy(Date, {
      construct: (Real, values) => (values.length === 0 ? refuse('new Date', useTheNodesTime)() : new Real(...values)),
    }),
  ],
];

/** Refuses an async method, and a method whose name resembles that of a missing handler. Other methods, such as onReply, are the program's own. */
function checkMethods(node, types) {
  const handlers = types.map(handlerOf);
  const missing = types.filter((type) => node[handlerOf(type)] === undefined);
  for (let object = node; object !== Node.prototype; object = Object.getPrototypeOf(object)) {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(object))) {
      if (typeof value !== 'function') continue;
      const isHandler = handlers.includes(name);
      if (value.constructor.name.startsWith('Async') || (isHandler && value.constructor.name === 'GeneratorFunction'))
        throw new LockstepError(`${name} must be a plain method, without async or yield. ${useATimer}`);
      const word = /^on(.+)/.exec(name.toLowerCase().replaceAll('_', ''))?.[1];
      const meant = word && !isHandler && missing.find((type) => differByOneLetter(otherNames[word] ?? word, type));
      if (meant) throw new LockstepError(`Lockstep never calls ${node.constructor.name}.${name}. Did you mean ${handlerOf(meant)}?`);
    }
  }
}

/** Tests whether two words are equal after at most one letter is removed from each. */
function differByOneLetter(a, b) {
  const variants = (word) => [word, ...[...word].map((_, i) => word.slice(0, i) + word.slice(i + 1))];
  return variants(a).some((variant) => variants(b).includes(variant));
}

const isPlainObject = (value) => Object.prototype.toString.call(value) === '[object Object]';

/** Refuses the values that JSON.stringify would silently change. An undefined field is left out, and so arrives as undefined. */
function checkJson(key, value) {
  const isJson =
    value === null ||
    ['boolean', 'string'].includes(typeof value) ||
    Number.isFinite(value) ||
    Array.isArray(value) ||
    isPlainObject(value) ||
    (value === undefined && !Array.isArray(this));
  if (isJson) return value;
  const advice = value instanceof Set || value instanceof Map ? ' Turn it into an array with [...value].' : '';
  throw new LockstepError(`${show(value)} in '${key}' is not JSON. Use null, booleans, finite numbers, strings, arrays and objects.${advice}`);
}

function checkNode(id) {
  const { nodes } = runningProgram().init;
  if (!nodes.includes(id)) throw new LockstepError(`${show(id)} is not the id of a node. The ids are ${show(nodes)}.`);
  return id;
}

function checkName(subject, name) {
  if (typeof name === 'string' && name.length >= 1 && name.length <= 32) return name;
  throw new LockstepError(`${subject} must be a string of 1 to 32 characters, not ${show(name)}.`);
}

function microseconds(subject, seconds, { signed = false } = {}) {
  if (Number.isFinite(seconds) && (signed || seconds >= 0)) return Math.round(seconds * 1e6);
  throw new LockstepError(`${subject} must be a number of seconds${signed ? '' : ', zero or more'}, not ${show(seconds)}.`);
}
