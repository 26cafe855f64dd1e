/** Seeded random runs with a student's settings, their journals, and what their histories say of messages and nodes. */
import { expect } from 'vitest';
import { prepareExperiment } from '../../../services/web/data/simulation/experiment/experiment.ts';
import { homeScenario, homeScenarios } from '../../../services/web/data/simulation/experiment/home.ts';
import { SimulatedCluster } from '../../../services/web/data/simulation/worker/cluster.ts';
import { fullNameOf, messageNameOf } from '../../../shared/core/message-names.ts';
import { stream } from '../../../shared/core/random.ts';
import { Journal } from '../../../shared/monitor/facts/journal.ts';
import { firstSetupOf } from '../../../shared/monitor/journal/run-journal.ts';
import { labelNodes } from '../../../shared/monitor/steps/node-labels.ts';
import { clockLimitsOf } from '../../../shared/runtime/clock-limits.ts';
import { choices } from '../../../shared/runtime/node/switch-arguments.ts';
import { configOf } from '../../../shared/scenarios/scenario.ts';

/** Each returns lines of a timeline, as pairs of a delay in seconds and a command. */
const faultsByKind = {
  kill: ({ victim }) => [[0, `kill ${victim}`]],
  restart: ({ victim, seconds, pick }) => [
    [0, `${pick(['kill', 'kill', 'stop'])} ${victim}`],
    [seconds, `restart ${victim}`],
  ],
  stall: ({ victim, seconds }) => [[0, `stall ${victim} ${Math.ceil(400 * seconds)}ms`]],
  pause: ({ victim, seconds }) => [
    [0, `pause ${victim}`],
    [seconds, `resume ${victim}`],
  ],
  lose: ({ victim, seconds, pick }) => [[0, `lose ${pick(['all', victim])} ${pick([0.1, 0.3, 1])} ${seconds}s`]],
  partition: ({ sides, seconds, pick }) => [
    [0, `partition ${sides.join(pick(['/', '/', '/', ':']))}`],
    [seconds, 'heal'],
  ],
  switch({ pick }) {
    const part = pick(['election', 'clock', 'mutex']);
    return [[0, `switch ${part}=${pick(choices[part])}`]];
  },
  period: ({ pick }) => [[0, `switch period=${pick(['1s', '2s', '10s'])}`]],
  rate: ({ pick }) => [[0, `switch rate-correction=${pick(['on', 'on', 'off'])}`]],
  sync: ({ seconds }) => [
    [0, 'switch sync=off'],
    [2 * seconds, 'switch sync=on'],
  ],
  scramble: () => [[0, 'scramble']],
  step: ({ victim, pick }) => [[0, `step ${victim} ${pick(['500ms', '-2s', '40ms'])}`]],
  elect: ({ victim }) => [[0, `elect ${victim}`]],
};

/** Commands that leave few events or none. */
const quietFaults = {
  slow: ({ victim, seconds, pick }) => [[0, `slow ${victim} ${pick([2, 20])} ${seconds}s`]],
  wipe: ({ victim, seconds }) => [[0, `wipe ${victim} ${seconds}s`]],
  delay: ({ victim, seconds }) => [[0, `delay ${victim} constant:300ms ${seconds}s`]],
  enter: ({ sides }) => sides.flatMap((side) => side.split(',')).map((name) => [0, `enter ${name}`]),
  heal: () => [[0, 'heal']],
};
const allFaults = { ...faultsByKind, ...quietFaults };

/** For `randomJournalRun`: every kind of command, of which half follow another one within a second. */
export const mixedFaults = { kinds: Object.keys(allFaults), areClose: true };

/** The default cluster, or one with another number of members, or with `real` drifts. */
export function clusterOf(size = 5, drifts = 'large') {
  const home = drifts === 'large' ? homeScenario : homeScenarios.find(({ name }) => name === 'compose-cluster');
  const members = home.nodes.filter(({ role }) => role === 'member');
  const nodes = Array.from(
    { length: size },
    (_, i) => members[i] ?? { ...members[i % 5], id: i + 1, name: `n${i + 1}` },
  );
  return { ...home, nodes: [...nodes, ...home.nodes.filter(({ role }) => role !== 'member')] };
}

/** Runs a timeline such as `['4s kill master']`. `instead` chooses algorithms. The journal is the copy that a page gets. */
export function journalRun(
  edits,
  { seed = 1, instead = {}, spanS = 20, size = 5, drifts = 'large', scenario = clusterOf(size, drifts) } = {},
) {
  const experiment = prepareExperiment({ scenario: scenario.name, seed, instead, edits }, [scenario]);
  if (!experiment.ok) throw new Error(experiment.errors.join());
  const context = `journalRun(${JSON.stringify(edits)}, ${JSON.stringify({ seed, instead, spanS, size, drifts })})`;
  return { ...simulate(experiment, spanS * 1e6, context), edits };
}

/** The same for the whole of a scenario. */
export const scenarioRun = (scenario) => simulate({ scenario, edits: [] }, scenario.span, scenario.name);

function simulate(experiment, spanUs, context) {
  const { scenario, edits } = experiment;
  const cluster = new SimulatedCluster(experiment);
  const journal = new Journal();
  const frames = [cluster.hello(1, 0)];
  while (cluster.uptoUs < spanUs && !cluster.isOver) frames.push(...cluster.tick());
  for (const frame of frames) if (frame.type === 'journal') journal.add(frame);
  const { history } = cluster;
  const timeline = [...scenario.timeline, ...edits.flatMap(({ at, action }) => (action ? { ...action, at } : []))];
  const switches = edits.flatMap(({ at, kind }) => (kind === 'switch' ? { verb: kind, at } : []));
  const commands = [...timeline, ...switches]
    .filter(({ at }) => at <= cluster.uptoUs)
    .map(({ at, ...action }) => ({ ...action, atUs: at }))
    .toSorted((a, b) => a.atUs - b.atUs);
  return {
    recorded: () => cluster.between(0, Infinity),
    checked: { ...cluster.run, scenario: { ...scenario, timeline, span: cluster.uptoUs } },
    history,
    frames,
    messages: trueMessagesIn(history),
    states: trueStatesIn(history, commands, scenario),
    journal,
    nodeLabels: labelNodes(scenario.nodes),
    commands,
    endUs: cluster.uptoUs,
    setup: firstSetupOf(scenario),
    clockSettings: configOf(scenario, 'member'),
    context,
  };
}

/** `kinds` are the faults to draw from, and `instead` fixes algorithms. The last faults begin 8 s before the end. */
export function randomJournalRun(
  seed,
  { kinds = Object.keys(faultsByKind), instead = {}, spanS = 24, size = 5, drifts = 'large', areClose = false } = {},
) {
  const random = stream(seed, 'journal');
  const pick = (list) => list[Math.floor(random() * list.length)];
  const members = clusterOf(size).nodes.flatMap(({ role, name }) => (role === 'member' ? [name] : []));
  let atS: number | undefined;
  const timeline = Array.from({ length: pick(areClose ? [2, 3, 4, 5] : [1, 2, 3, 4]) }, () => {
    const follows = areClose && atS !== undefined && pick([true, false]);
    atS = follows ? atS + random() : 2 + random() * (spanS - 10);
    const shuffled = members.map((name) => [random(), name]).toSorted(([a], [b]) => a - b);
    const cut = 1 + Math.floor(random() * (size - 1));
    const sides = [shuffled.slice(0, cut), shuffled.slice(cut)].map((side) => side.map(([, name]) => name).join());
    const victim = pick([members.at(-1), pick(members)]);
    const lines = allFaults[pick(kinds)]({ pick, victim, sides, seconds: pick([0.3, 1, 2.5, 4, 6]) });
    return lines.map(([afterS, command]) => [Math.round(1e3 * (atS + afterS)), command]);
  });
  const edits = timeline
    .flat()
    .toSorted(([a], [b]) => a - b)
    .map(([atMs, command]) => `${atMs}ms ${command}`);
  const election = instead.election ?? pick(['bully', ...choices.election]);
  const mode = election === 'bully' ? pick(['classic', 'classic', 'safe']) : 'classic';
  const drawn = { election, mode, clock: pick(choices.clock), mutex: pick(choices.mutex) };
  return journalRun(edits, { seed, instead: { ...drawn, ...instead }, spanS, size, drifts });
}

/** Every message that was sent. `outcome` is `received`, `lost`, `cut`, `unanswered` or `flying`, since `endUs`. */
function trueMessagesIn(history) {
  const messages = [];
  const open = new Set();
  for (const event of history) {
    const { kind, node, trueUs, message } = event;
    if (kind === 'message.sent') {
      const name = messageNameOf(fullNameOf(message));
      const sent = { from: node, to: event.to, sentUs: trueUs, lamport: event.lamport, name, message };
      messages.push({ ...sent, outcome: 'flying', endUs: Infinity });
      open.add(messages.at(-1));
    } else if (kind.startsWith('message.')) {
      const isIt = (one) =>
        kind === 'message.received'
          ? one.from === event.from && one.to === node && one.lamport === event.sentLamport
          : one.from === node && one.to === event.to && one.message === message;
      const own = [...open].filter(isIt);
      const settled = kind === 'message.dropped' ? own.at(-1) : own[0];
      const outcome = kind === 'message.dropped' ? (event.why === 'cut' ? 'cut' : 'lost') : kind.split('.')[1];
      if (open.delete(settled)) Object.assign(settled, { outcome, endUs: trueUs, end: event });
    }
  }
  return messages;
}

/** When each node entered a state. A history has no pauses or stalls, so those come from the timeline. */
function trueStatesIn(history, commands, { nodes }) {
  const recorded = history.flatMap(({ kind, node, trueUs: atUs }) =>
    kind === 'node.started' || kind === 'node.stopped' ? [{ node, atUs, verb: kind }] : [],
  );
  const commanded = commands.flatMap(({ atUs, verb, node: name, lasts }) => {
    if (!['pause', 'resume', 'stall'].includes(verb)) return [];
    const node = nodes.find((one) => one.name === name).id;
    const end =
      lasts === undefined ? [] : [{ node, atUs: atUs + lasts, verb: verb === 'stall' ? 'unstall' : 'resume' }];
    return [{ node, atUs, verb }, ...end];
  });
  const states = [];
  /** A process runs again only when its pause and all its stalls have ended. */
  const holds = new Map();
  for (const { node, atUs, verb } of [...recorded, ...commanded].toSorted((a, b) => a.atUs - b.atUs)) {
    const isUp = ['running', 'paused'].includes(states.findLast((one) => one.node === node)?.state);
    if (!isUp && verb !== 'node.started') continue;
    const { isPaused = false, stalls = 0 } = verb === 'node.started' ? {} : holds.get(node);
    const changes = {
      pause: { isPaused: true },
      resume: { isPaused: false },
      stall: { stalls: stalls + 1 },
      unstall: { stalls: Math.max(0, stalls - 1) },
    };
    const hold = { isPaused, stalls, ...changes[verb] };
    holds.set(node, hold);
    states.push({
      node,
      atUs,
      state: verb === 'node.stopped' ? 'down' : hold.isPaused || hold.stalls > 0 ? 'paused' : 'running',
    });
  }
  return states;
}

/** When a link fault of the timeline ends: by itself, or at the next `heal`. */
export const endOfFault = ({ commands }, { atUs, lasts = Infinity }) =>
  Math.min(atUs + lasts, commands.find((one) => one.verb === 'heal' && one.atUs >= atUs)?.atUs ?? Infinity);

/** `starting`, `running`, `paused` or `down`, after the events of that instant. A stall counts as a pause. */
export const trueStateAt = ({ states }, node, atUs) =>
  states.findLast((one) => one.node === node && one.atUs <= atUs)?.state ?? 'starting';

/** The limits that follow from the last switch by `atUs`. */
export const limitsAt = ({ history, setup, clockSettings }, atUs) =>
  clockLimitsOf(clockSettings, history.findLast((e) => e.kind === 'node.switched' && e.trueUs <= atUs) ?? setup);

/** The arrows of a picture of any kind. */
export const arrowsIn = (picture) => picture.groups?.flatMap(({ arrows }) => arrows) ?? picture.arrows ?? [];

/**
 * Each arrow must be a message of the history, with the outcome that was recorded by `atUs`. No two arrows are one
 * message. Returns these messages. The arrows of a ring need their `sentUs` too.
 */
export function expectRecordedArrows(run, picture, atUs = Infinity) {
  const used = new Set();
  for (const arrow of arrowsIn(picture)) {
    const context = `${JSON.stringify(arrow)} in ${run.context}`;
    const candidates = run.messages.filter(
      (one) => one.from === arrow.from && one.to === arrow.to && one.sentUs === arrow.sentUs && !used.has(one),
    );
    const named = candidates.filter(({ name }) => arrow.label.includes(name) || !/[A-Z]{2}/.test(arrow.label));
    const message = named.find((one) => agrees(run, arrow, one, atUs));
    expect(message, `${context}; recorded: ${JSON.stringify(candidates)}`).toBeDefined();
    used.add(message);
  }
  return [...used];
}

function agrees(run, { outcome, reason, endUs }, message, atUs) {
  const recorded = message.endUs <= atUs ? message.outcome : 'flying';
  const untilUs = Math.min(message.endUs, atUs);
  const wasEver = (node, states) =>
    states.includes(trueStateAt(run, node, message.sentUs)) ||
    run.states.some(
      (one) => one.node === node && states.includes(one.state) && message.sentUs <= one.atUs && one.atUs <= untilUs,
    );
  const isDown = (node) => message.outcome !== 'received' && wasEver(node, ['down', 'starting']);
  switch (`${outcome} ${reason ?? ''}`.trim()) {
    case 'received':
      return recorded === 'received' && endUs === message.endUs;
    case 'lost':
      return recorded === 'lost';
    case 'lost cut':
      return recorded === 'cut';
    case 'lost receiver-down':
      return ['unanswered', 'flying'].includes(recorded) && isDown(message.to);
    case 'lost sender-down':
      return recorded === 'flying' && isDown(message.from);
    case 'lost undelivered':
      return recorded === 'unanswered' && !isDown(message.to);
    case 'late paused':
      return recorded === 'flying' && wasEver(message.to, ['paused']);
    case 'late':
      return recorded === 'flying' && !isDown(message.to);
    default:
      return false;
  }
}
