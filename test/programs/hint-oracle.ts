/**
 * Checks each statement of a hint about clocks or elections against the steps of its run. It reads only the hint's text
 * and the recorded run, and uses no code of the checks. A sentence that it does not know counts as false.
 */

const idOf = (name) => Number(name.slice(1));
const toUs = (text) => Number.parseFloat(text) * (text.endsWith('ms') ? 1e3 : 1e6);
const isAbout = (us, text) => Math.abs(Math.abs(us) - toUs(text)) <= Math.max(60, 0.006 * toUs(text));
const actionsOf = (step, type) => step.actions.filter((action) => action.type === type);
const sendsTo = (step, to) => actionsOf(step, 'send').some((send) => send.to === to);
const sendsOut = (step) => actionsOf(step, 'send').some(({ to }) => to !== step.node);
const isIdle = (step) => step.actions.length === actionsOf(step, 'log').length;
const adjusts = (step) => actionsOf(step, 'adjust').length > 0;
const names = (step, id) => actionsOf(step, 'leader').some((action) => action.id === id);
const isArrival = ({ node, input }) => input.type === 'message' && input.peer !== node;
const isFrom = (step, name, type = step.input.message?.type) =>
  isArrival(step) && step.input.peer === idOf(name) && step.input.message.type === type;

/** What the run shows until the violation. */
function readRun({ at, steps: all, run, nodes, message }) {
  const steps = all.filter((step) => step.at <= at);
  const changes = run.history.filter(({ kind, trueUs }) => /^node\.st(?:art|opp)ed$/.test(kind) && trueUs <= at);
  const isUp = (id, time = at) =>
    changes.findLast(({ node, trueUs }) => node === id && trueUs <= time)?.kind === 'node.started';
  const of = (name) => steps.filter(({ node }) => node === idOf(name));
  const sinceInit = (name) => of(name).slice(of(name).findLastIndex(({ input }) => input.type === 'init'));
  const leaderOf = (id) =>
    sinceInit(`n${id}`)
      .flatMap((step) => actionsOf(step, 'leader'))
      .at(-1)?.id ?? null;
  const running = run.scenario.nodes.map(({ id }) => id).filter((id) => isUp(id));
  const within = (length) => steps.filter((step) => step.at >= at - toUs(length));
  const after = (step) => steps.slice(steps.indexOf(step) + 1);
  const senderStepOf = ({ received }) => steps.find(({ sent }) => received !== undefined && sent?.includes(received));
  const victoryOf = (name) => of(name).find((step) => step.at === at && names(step, idOf(name)));
  const hasLeaderAsSender = (step, leader) =>
    isArrival(step) && isUp(step.input.peer) && leaderOf(step.input.peer) === idOf(leader);
  /** The time since the cause that the failure's message names. */
  const period = () => within(/[\d.]+ s(?= after)/.exec(message)[0]);
  return {
    at,
    steps,
    run,
    nodes,
    isUp,
    of,
    sinceInit,
    leaderOf,
    running,
    within,
    after,
    senderStepOf,
    victoryOf,
    hasLeaderAsSender,
    period,
  };
}

function isOccasion({ input }, text) {
  const [, timer] = /^its timer "(.*)" expired$/.exec(text) ?? [];
  if (timer !== undefined) return input.type === 'timer' && input.name === timer;
  const [, lost, receiver] = /^it learned that "(.*)" had not reached (n\d+)$/.exec(text) ?? [];
  if (lost !== undefined)
    return input.type === 'undelivered' && input.message.type === lost && input.peer === idOf(receiver);
  const [, shown, sender] = /^it handled (.*) from (n\d+)$/.exec(text) ?? [];
  if (shown === undefined) {
    const inputs = { init: 'it started', elect: 'it was asked to start an election' };
    return text === (inputs[input.type] ?? `it got the input ${input.type} n${input.peer}`);
  }
  if (input.type !== 'message' || input.peer !== idOf(sender)) return false;
  const { type, ...fields } = input.message;
  const list = Object.entries(fields).map(([key, value]) => `${key}=${JSON.stringify(value)}`);
  return (list.length === 0 ? `"${type}"` : `${type}(${list.join(', ')})`).startsWith(shown.replace(/\.\.\.$/, ''));
}

/** The steps of a node from the one that set the first of a series of timers, until its victory. */
function waitOf(run, name) {
  const own = run.of(name);
  const end = own.indexOf(run.victoryOf(name));
  let start = end;
  while (own[start].input.type === 'timer') {
    const timer = own[start].input.name;
    start = own.slice(0, start).findLastIndex((step) => actionsOf(step, 'set_timer').some((set) => set.name === timer));
  }
  return own.slice(start, end);
}

function chainOf(run, step) {
  const before = run.senderStepOf(step);
  return before === undefined ? [step] : [step, ...chainOf(run, before)];
}

/** Each statement is the text of one or more sentences, and a test that gets the run and the text's variable parts. */
const onElections = [
  ['No node follows a leader', (run) => run.running.every((id) => run.leaderOf(id) === null)],
  [
    'Messages were sent, but no node has called follow with an id',
    ({ steps }) =>
      steps.some(sendsOut) && steps.flatMap((step) => actionsOf(step, 'leader')).every(({ id }) => id === null),
  ],
  ['No node follows a running node', (run) => run.running.every((id) => !run.isUp(run.leaderOf(id)))],
  [
    'NODE received ("[^.]*") from NODE, which now follows (itself|n\\d+)\\. But \\1 has not followed (itself|n\\d+) since then',
    (run, node, types, sender, leader, missed) => {
      const winner = idOf(leader === 'itself' ? sender : leader);
      const receipts = types
        .match(/"[^"]*"/g)
        .map((type) => run.of(node).findLast((step) => isFrom(step, sender, JSON.parse(type))));
      if (receipts.includes(undefined)) return false;
      const later = run.of(node).filter((step) => receipts.some(({ at }) => step.at >= at));
      const isSame = winner === idOf(missed === 'itself' ? node : missed);
      return isSame && run.leaderOf(idOf(sender)) === winner && !later.some((step) => names(step, winner));
    },
  ],
  [
    'NODE (?:gave up its leader|chose (itself|n\\d+)) when (.*?)\\. Since then, it has had no message from a node that follows NODE',
    (run, node, choice, occasion, winner) => {
      const id = choice === undefined ? null : idOf(choice === 'itself' ? node : choice);
      const step = run
        .of(node)
        .find(
          (each, i, own) =>
            names(each, id) &&
            isOccasion(each, occasion) &&
            !own.slice(i + 1).some((later) => run.hasLeaderAsSender(later, winner)),
        );
      return step !== undefined && run.leaderOf(idOf(node)) === id;
    },
  ],
  [
    'After [^,]*, NODE has had no message from a node that follows NODE',
    (run, node, winner) =>
      !run.period().some((step) => step.node === idOf(node) && run.hasLeaderAsSender(step, winner)),
  ],
  ['After [^,]*, no message has arrived', (run) => !run.period().some(isArrival)],
  [
    'A node follows NODE, although NODE is running',
    (run, leader, node) => run.running.some((id) => run.leaderOf(id) === idOf(leader)) && run.isUp(idOf(node)),
  ],
  [
    'Another node follows NODE, but \\1 does not follow itself',
    (run, node) => run.running.some((id) => run.leaderOf(id) === idOf(node)) && run.leaderOf(idOf(node)) !== idOf(node),
  ],
  ['NODE has sent nothing since it started', (run, node) => !run.sinceInit(node).some(sendsOut)],
  [
    'NODE did nothing when it (?:was asked to start an election|began to suspect NODE), and no node has acted since',
    (run, node, peer) => {
      const step = run
        .of(node)
        .findLast(({ input }) =>
          peer ? input.type === 'suspect' && input.peer === idOf(peer) : input.type === 'elect',
        );
      return step && [step, ...run.after(step)].every(isIdle);
    },
  ],
  [
    'NODE has done nothing since it handled TYPE from NODE, which is now down',
    (run, node, type, sender) => {
      const own = run.of(node);
      const last = own.findLastIndex((step) => isFrom(step, sender, type));
      return last >= 0 && own.slice(last + 1).every(isIdle) && !run.isUp(idOf(sender));
    },
  ],
  [
    'NODE called follow with NODE, which was already down, when (.*?)',
    (run, node, leader, occasion) =>
      run
        .of(node)
        .some((step) => names(step, idOf(leader)) && isOccasion(step, occasion) && !run.isUp(idOf(leader), step.at)),
  ],
  [
    'The last message, TYPE from NODE, did not reach NODE',
    ({ steps }, type, sender, receiver) => {
      const last = steps.findLast(({ node, input }) => input.message && input.peer !== node);
      return last.node === idOf(sender) && isOccasion(last, `it learned that "${type}" had not reached ${receiver}`);
    },
  ],
  [
    'NODE had received TYPE from NODE, but it still won when (.*?)',
    (run, node, type, sender, occasion) =>
      isOccasion(run.victoryOf(node), occasion) && waitOf(run, node).some((step) => isFrom(step, sender, type)),
  ],
  [
    'NODE won when ([^.]*)\\. While it waited, it asked no running node with a higher id',
    (run, node, occasion) =>
      isOccasion(run.victoryOf(node), occasion) &&
      run.running.every(
        (id) => id <= idOf(node) || waitOf(run, node).every((step) => !sendsTo(step, id) || isFrom(step, `n${id}`)),
      ),
  ],
  ['NODE won when (.*?)', (run, node, occasion) => isOccasion(run.victoryOf(node), occasion)],
  [
    'NODE had sent or passed on a message that led to this step',
    (run, node) => chainOf(run, run.victoryOf(`n${run.nodes[0]}`)).some((step) => step.node === idOf(node)),
  ],
  [
    'NODE waited only LENGTH for an answer from NODE\\. A message and its answer take up to LENGTH together',
    (run, node, length, peer, roundTrip) =>
      toUs(length) <= toUs(roundTrip) &&
      waitOf(run, node).some((step) => sendsTo(step, idOf(peer)) && isAbout(run.at - step.at, length)) &&
      !waitOf(run, node).some((step) => isFrom(step, peer)),
  ],
  [
    'NODE received TYPE from NODE, but sent it nothing before \\3 won',
    (run, node, type, sender) => {
      const own = run.of(node).filter((step) => run.after(step).includes(run.victoryOf(sender)));
      const receipt = own.findLastIndex((step) => isFrom(step, sender, type));
      return receipt >= 0 && !own.slice(receipt).some((step) => sendsTo(step, idOf(sender)));
    },
  ],
  [
    'The timer TYPE of NODE led to the last message',
    (run, timer, node) =>
      run.steps
        .filter((step) => step.at === run.at && sendsOut(step))
        .map((step) => chainOf(run, step).at(-1))
        .some((first) => first.node === idOf(node) && first.input.name === timer),
  ],
];

const amountOf = (step) => actionsOf(step, 'adjust').reduce((total, { by }) => total + by, 0);
const gapOf = ({ message }) => toUs(/is ([\d.]+ m?s) ahead/.exec(message)[1]);

const onClocks = [
  ['No node has adjusted its clock', ({ steps }) => !steps.some(adjusts)],
  [
    'Neither node has adjusted its clock in the last LENGTH',
    (run, length) => !run.within(length).some((step) => run.nodes.includes(step.node) && adjusts(step)),
  ],
  [
    'NODE has not adjusted its clock in the last LENGTH(?:\\. It has received (no) message in that time|\\. The last message that it received was TYPE from NODE)',
    (run, node, length, no, type, sender) => {
      const own = run.within(length).filter((step) => step.node === idOf(node));
      const last = own.findLast(isArrival);
      return !own.some(adjusts) && (no ? last === undefined : isFrom(last, sender, type));
    },
  ],
  [
    'The leader NODE has never adjusted its own clock',
    (run, node) =>
      !run.of(node).some(adjusts) &&
      run.of(node).findLast(({ input }) => input.type === 'leader').input.id === idOf(node),
  ],
  [
    '(?:But )?NODE gets answers(?:, but none from NODE, which is down)?',
    (run, node, down) => {
      const receipts = run.within('15 s').filter((step) => step.node === idOf(node) && isArrival(step));
      const hasAnswer = receipts.some((step) =>
        run.of(`n${step.input.peer}`).some((other) => other.at < step.at && isFrom(other, node)),
      );
      return hasAnswer && (!down || (!run.isUp(idOf(down)) && !receipts.some((step) => isFrom(step, down))));
    },
  ],
  [
    'NODE sent to NODE, which is down',
    (run, node, peer) =>
      !run.isUp(idOf(peer)) && run.within('15 s').some((step) => step.node === idOf(node) && sendsTo(step, idOf(peer))),
  ],
  [
    'NODE received TYPE from NODE, and has sent it nothing since',
    (run, node, type, sender) => {
      const own = run.of(node);
      const receipt = own.findLastIndex((step) => isFrom(step, sender, type));
      return receipt >= 0 && !own.slice(receipt).some((step) => sendsTo(step, idOf(sender)));
    },
  ],
  [
    'In (?:that time|the last 15 s), no node has sent a message to another, (although a timer expired|and no timer has expired)',
    (run, timers) =>
      !run.within('15 s').some(sendsOut) &&
      run.within('15 s').some(({ input }) => input.type === 'timer') === timers.startsWith('although'),
  ],
  [
    'The clocks still differ after an adjustment',
    (run) => run.within('15 s').some((step) => run.nodes.includes(step.node) && adjusts(step)),
  ],
  [
    'The difference is about the delay of a message',
    (run) => {
      const delays = run.steps.filter(isArrival).map((step) => step.at - run.senderStepOf(step).at);
      return run.gap() >= Math.min(...delays) / 3 && run.gap() <= 3 * Math.max(...delays);
    },
  ],
  [
    'The clock of NODE started (ahead of|behind) all others, and its first adjustment moved it further away',
    (run, node, side) => {
      const sign = side === 'behind' ? -1 : 1;
      const { nodes } = run.run.scenario;
      const own = nodes.find(({ id }) => id === idOf(node));
      return (
        sign * amountOf(run.of(node).find(adjusts)) > 0 &&
        nodes.every((other) => other === own || sign * (own.offset - other.offset) > 0)
      );
    },
  ],
];

const onBoth = [
  [
    'The last message that arrived was TYPE from NODE to NODE',
    ({ steps }, type, sender, node) =>
      steps.findLast(isArrival).node === idOf(node) && isFrom(steps.findLast(isArrival), sender, type),
  ],
  [
    'The timer TYPE of NODE was still running\\. It was set to LENGTH',
    (run, timer, node, length) => {
      const events = run
        .sinceInit(node)
        .flatMap((step) => [step.input, ...step.actions].map((event) => ({ ...event, at: step.at })));
      const last = events.findLast(({ name }) => name === timer);
      return run.isUp(idOf(node)) && last.type === 'set_timer' && isAbout(last.after, length);
    },
  ],
  [
    'Usual causes: [^.]* that was lost[^.]*',
    ({ steps }) =>
      steps
        .flatMap(({ sent }) => sent ?? [])
        .some((id) => !steps.some((step) => step.received === id && step.input.type === 'message')),
  ],
];

/** Rules of the task, conditions and things to try. They state nothing about the run. */
const advice = [
  '(?:Usual causes:|If|Check|Find|Look for a message that no node stops,|Follow|Start|Send|Call|Add|Average|Then move|Leave) [^.]*',
  '[^.]* (?:must|may win only) [^.]*',
  'A clock reading is half a round trip old when it arrives',
  'The leader read its clock at some moment of the round trip',
  'An election needs one round to find the winner and one to announce it',
  'In (?:Cristian’s|the Bully) algorithm[^.]*',
  'The list of ids and the failure detector do not elect a leader',
  'A crash only starts an election',
  'Skip a node only if it is down',
].map((text) => [text, () => true]);

const statements = [...onElections, ...onClocks, ...onBoth, ...advice].map(([text, holds]) => {
  const source = text
    .replaceAll('NODE', '(n\\d+)')
    .replaceAll('TYPE', '"([^"]*)"')
    .replaceAll('LENGTH', '([\\d.]+ m?s)');
  return { pattern: new RegExp(`^${source}\\.(?: |$)`), holds };
});

/** The statements of a failure's hint that its run does not support. */
export function findFalseStatements(failure): string[] {
  const run = { ...readRun(failure), gap: () => gapOf(failure) };
  const wrong = [];
  for (let rest = failure.hint ?? ''; rest !== ''; ) {
    const statement = statements.find(({ pattern }) => pattern.test(rest));
    if (statement === undefined) return [...wrong, `unknown: ${rest}`];
    const [text, ...parts] = statement.pattern.exec(rest);
    if (!statement.holds(run, ...parts)) wrong.push(text);
    rest = rest.slice(text.length);
  }
  return wrong;
}
