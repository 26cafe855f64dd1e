/**
 * Checks each statement of a hint about clocks, elections or locks against the steps of its run. It reads only the
 * hint's text and the recorded run, and uses no code of the checks. A sentence that it does not know counts as false.
 * Only what the failure lists as its `advice` is not checked.
 */
import { hintRules } from './hint-rules.ts';

const idOf = (name) => Number(name.slice(1));
const unitUs = { ms: 1e3, s: 1e6, min: 60e6, h: 3_600e6 };
const lengthPattern = '([\\d.]+ (?:h|min|ms|s)(?: \\d+ (?:min|s))?)';
const toUs = (text) => [...text.matchAll(/([\d.]+) (\w+)/g)].reduce((sum, [, n, unit]) => sum + n * unitUs[unit], 0);
const isAbout = (us, text) => Math.abs(Math.abs(us) - toUs(text)) <= Math.max(60, 0.006 * toUs(text));
const actionsOf = (step, type) => step.actions.filter((action) => action.type === type);
const sendsTo = (step, to) => actionsOf(step, 'send').some((send) => send.to === to);
const sendsOut = (step) => actionsOf(step, 'send').some(({ to }) => to !== step.node);
const isOn = (step, name) => step?.node === idOf(name);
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

function isOccasion({ node, input }, occasion) {
  const text = occasion.replace(new RegExp(`^n${node} `), 'it ');
  const [, timer] = /^(?:its|the) timer "(.*)" expired$/.exec(text) ?? [];
  if (timer !== undefined) return input.type === 'timer' && input.name === timer;
  const [, lost, receiver] = /^it learned that "(.*)" had not reached (n\d+)$/.exec(text) ?? [];
  if (lost !== undefined)
    return input.type === 'undelivered' && input.message.type === lost && input.peer === idOf(receiver);
  const [, shown, sender] = /^it handled (.*) from (n\d+)$/.exec(text) ?? [];
  if (shown === undefined) {
    const inputs = {
      init: 'it started',
      elect: 'it was asked to start an election',
      want: 'it wanted to enter',
      release: 'it left',
    };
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

/**
 * Each statement is the text of one or more sentences, and a test that gets the run and the text's variable parts.
 * `run.cited` has the steps of the letters in the text.
 */
const onElections = [
  ['No node has sent a message to another', ({ steps }) => !steps.some(sendsOut)],
  [
    'No node has called follow with an id',
    ({ steps }) => steps.flatMap((step) => actionsOf(step, 'leader')).every(({ id }) => id === null),
  ],
  ['No node follows a running node', (run) => run.running.every((id) => !run.isUp(run.leaderOf(id)))],
  [
    'NODE received ("[^.]*") from NODE, but has not followed NODE since then',
    (run, node, types, sender, missed) =>
      types
        .match(/"[^"]*"/g)
        .every((type, i) => isOn(run.cited[i], node) && isFrom(run.cited[i], sender, JSON.parse(type))) &&
      !run.after(run.cited[0]).some((step) => isOn(step, node) && names(step, idOf(missed))),
  ],
  [
    'NODE (?:gave up its leader|chose (itself|n\\d+)) when (.*?)(?:\\. Since then, \\1 has had no message from a node that follows NODE)?',
    ({ cited: [step], ...run }, node, choice, occasion, winner) => {
      const id = choice === undefined ? null : idOf(choice === 'itself' ? node : choice);
      const isTold =
        winner && run.after(step).some((later) => isOn(later, node) && run.hasLeaderAsSender(later, winner));
      return (
        isOn(step, node) && names(step, id) && isOccasion(step, occasion) && run.leaderOf(idOf(node)) === id && !isTold
      );
    },
  ],
  [
    'After [^,]*, NODE has had no message from a node that follows NODE',
    (run, node, winner) =>
      !run.period().some((step) => step.node === idOf(node) && run.hasLeaderAsSender(step, winner)),
  ],
  ['After [^,]*, no message has arrived', (run) => !run.period().some(isArrival)],
  [
    'NODE follows (itself|n\\d+)',
    (run, node, leader) => run.leaderOf(idOf(node)) === idOf(leader === 'itself' ? node : leader),
  ],
  [
    'NODE called follow with NODE when (.*?)',
    ({ cited: [step] }, node, leader, occasion) =>
      isOn(step, node) && names(step, idOf(leader)) && isOccasion(step, occasion),
  ],
  [
    'NODE sent the last message when (.*?)',
    ({ cited: [step], at }, node, occasion) =>
      isOn(step, node) && step.at === at && sendsOut(step) && isOccasion(step, occasion),
  ],
  [
    'NODE is the (highest|lowest) running node\\. It sent nothing and set no timer when (.*?)',
    ({ cited: [step], running }, node, rank, occasion) =>
      idOf(node) === (rank === 'highest' ? Math.max(...running) : Math.min(...running)) &&
      isOn(step, node) &&
      isOccasion(step, occasion) &&
      step.actions.every(({ type }) => type !== 'send' && type !== 'set_timer'),
  ],
  ['NODE does not follow itself', (run, node) => run.leaderOf(idOf(node)) !== idOf(node)],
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
  [
    'NODE won when (.*?)',
    ({ cited: [step], ...run }, node, occasion) =>
      chainOf(run, run.victoryOf(node)).includes(step) && isOn(step, node) && isOccasion(step, occasion),
  ],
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
const gapOf = ({ message }) => toUs(new RegExp(`is ${lengthPattern} ahead`).exec(message)[1]);
const offsetOf = ({ input, at }) => input.clock - at;
const movesBy = (step, direction, length) =>
  isAbout(amountOf(step), length) && Math.sign(amountOf(step)) === (direction === 'back' ? -1 : 1);

const onClocks = [
  [
    'The clocks started only LENGTH apart, but the first adjustment of NODE moved its clock (back|forwards) by LENGTH',
    ({ cited: [step], ...run }, spread, node, direction, length) => {
      const offsets = run.run.scenario.nodes.map(({ offset }) => offset);
      return (
        isAbout(Math.max(...offsets) - Math.min(...offsets), spread) &&
        step === run.of(node).find(adjusts) &&
        movesBy(step, direction, length)
      );
    },
  ],
  [
    'NODE moved its clock (back|forwards) by LENGTH\\. That amount would have brought NODE to the average, but not \\1',
    ({ cited: [step], ...run }, node, direction, length, owner) => {
      const send = run.steps.some((other) => adjusts(other) && run.senderStepOf(other) === step)
        ? step
        : run.senderStepOf(step);
      const round = run.steps.filter((other) => adjusts(other) && [other, run.senderStepOf(other)].includes(send));
      const average = round.map(offsetOf).reduce((a, b) => a + b) / round.length;
      const needs = (name, us) => Math.abs(average - offsetOf(round.find((other) => isOn(other, name))) - us) <= 5_000;
      return (
        isOn(step, node) &&
        movesBy(step, direction, length) &&
        !needs(node, amountOf(step)) &&
        needs(owner, amountOf(step))
      );
    },
  ],
  [
    'Every adjustment of NODE was 0 or a whole number of seconds',
    (run, node) => run.of(node).some(adjusts) && run.of(node).every((step) => Number.isInteger(amountOf(step) / 1e6)),
  ],
  [
    'Each adjustment of NODE left its clock further from the leader’s than the one before',
    (run, node) => {
      const { id } = run.of(node).findLast(({ input }) => input.type === 'leader').input;
      const errors = run
        .of(node)
        .filter(adjusts)
        .map((step) => {
          const { input, at } = run.of(`n${id}`).findLast((other) => other.at <= step.at);
          return Math.abs(step.input.clock + amountOf(step) - (input.clock + step.at - at));
        });
      return errors.length > 1 && errors.every((error, i) => i === 0 || error > errors[i - 1]);
    },
  ],
  ['No node has called adjust', ({ steps }) => !steps.some(adjusts)],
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
    'NODE gets answers(?:, but none from NODE, which is down)?',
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
    'In the last 15 s, no node has sent a message to another, (although a timer expired|and no timer has expired)',
    (run, timers) =>
      !run.within('15 s').some(sendsOut) &&
      run.within('15 s').some(({ input }) => input.type === 'timer') === timers.startsWith('although'),
  ],
  [
    'The clocks still differ after an adjustment',
    (run) => run.within('15 s').some((step) => run.nodes.includes(step.node) && adjusts(step)),
  ],
  [
    'A message took LENGTH on average',
    (run, length) => {
      const delays = run.steps.filter(isArrival).map((step) => step.at - run.senderStepOf(step).at);
      return isAbout(delays.reduce((a, b) => a + b) / delays.length, length);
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
  [
    'NODE still sends corrections, although NODE has replaced it as the leader',
    ({ cited: [send], ...run }, node, leader) =>
      isOn(send, node) &&
      run.of(leader).some(({ at, input }) => at < send.at && input.type === 'leader' && input.id === idOf(leader)) &&
      run.steps.some((step) => adjusts(step) && chainOf(run, step).includes(send)),
  ],
  [
    'Every adjustment of NODE has the right sign, but is too small\\. The last was LENGTH, when the clock was LENGTH from the (?:average|leader’s)',
    (run, node, amount, distance) =>
      isAbout(amountOf(run.of(node).findLast(adjusts)), amount) && toUs(amount) < toUs(distance),
  ],
  [
    'When the leader sent the corrections, its reading of NODE was LENGTH older than (?:its own time|that of NODE)\\. The clocks differ by about as much',
    (run, node, length, other) => {
      const ageOf = (name) => {
        const send = run.senderStepOf(run.of(name).findLast(adjusts));
        const reading = run.of(`n${send?.node}`).findLast((step) => step.at <= send.at && isFrom(step, name));
        return reading === undefined ? 0 : send.at - reading.at;
      };
      return isAbout(ageOf(node) - (other ? ageOf(other) : 0), length) && Math.abs(run.gap() - toUs(length)) < 10_000;
    },
  ],
];

const enters = (step) => actionsOf(step, 'enter').length > 0;
const isSameSet = (a, b) => new Set(a).symmetricDifference(new Set(b)).size === 0;
const idsIn = (text) => text.match(/\bn\d+/g).map(idOf);
const receiptsIn = (steps) => steps.filter(({ input }) => input.type === 'message');

/** The steps of a node from its last request until the step `end`. */
function requestOf(run, name, end = run.steps.at(-1)) {
  const own = run.steps.slice(0, run.steps.indexOf(end) + 1).filter((step) => isOn(step, name));
  return own.slice(own.findLastIndex(({ input }) => input.type === 'want' || input.type === 'init'));
}

const waitingOf = (run) =>
  run.running.filter((id) => {
    const request = requestOf(run, `n${id}`);
    return request[0].input.type === 'want' && !request.some(enters);
  });

/** For each node that was asked at `want`: the type of the question, and of its messages since it last restarted. */
function questionsOf(run, name) {
  const request = requestOf(run, name);
  const sends = actionsOf(request[0], 'send').filter(({ to }) => to !== idOf(name));
  return sends.map(({ to, message: { type } }) => {
    let heard = [];
    let hasRestarted = false;
    let isAnswered = false;
    for (const step of request) {
      const { input } = step;
      if (input.type === 'reset' && input.peer === to) [heard, hasRestarted] = [[], true];
      if (input.type === 'message' && input.peer === to) heard.push(input.message.type);
      const asks = actionsOf(step, 'send').some((send) => send.to === to && send.message.type === type);
      // An answer stands until the restarted node is asked again.
      if (hasRestarted && asks) isAnswered = false;
      isAnswered ||= heard.some((other) => other !== type);
    }
    return { to, type, heard, isAnswered };
  });
}

const onLocks = [
  [
    'NODE answered, and then restarted\\. NODE got reset, and has not asked it again',
    ({ cited: [answer, reset], ...run }, peer, node) => {
      const { to, type } = questionsOf(run, node).find((question) => question.to === idOf(peer));
      const later = [reset, ...run.after(reset)].filter((step) => isOn(step, node));
      return (
        requestOf(run, node, reset).includes(answer) &&
        isFrom(answer, peer) &&
        !isFrom(answer, peer, type) &&
        isOccasion(reset, `${node} got the input reset ${peer}`) &&
        !later.flatMap((step) => actionsOf(step, 'send')).some((send) => send.to === to && send.message.type === type)
      );
    },
  ],
  [
    'NODE has asked (n\\d+(?:(?:,| and) n\\d+)*), and has got no answer(?:, only TYPE)?',
    (run, node, peers, type) => {
      const open = questionsOf(run, node).filter(({ isAnswered }) => !isAnswered);
      return (
        isSameSet(
          idsIn(peers),
          open.map(({ to }) => to),
        ) &&
        isSameSet(
          type && [type],
          open.flatMap(({ heard }) => heard),
        ) &&
        run.cited.every((step) => step.node === idsIn(peers)[0] && isFrom(step, node, open[0].type))
      );
    },
  ],
  [
    'NODE has an answer from every node that it asked',
    (run, node) =>
      questionsOf(run, node).every(({ isAnswered }) => isAnswered) && run.cited[0] === run.of(node).findLast(isArrival),
  ],
  ['No node has called enter', ({ steps }) => !steps.some(enters)],
  ['No node has sent a message', ({ steps }) => steps.every((step) => actionsOf(step, 'send').length === 0)],
  ['([n\\d, ]+ and n\\d+) (?:both|all) wait', (run, nodes) => isSameSet(idsIn(nodes), waitingOf(run))],
  [
    'NODE entered when (.*?)',
    ({ cited: [entry] }, node, occasion) => isOn(entry, node) && enters(entry) && isOccasion(entry, occasion),
  ],
  [
    'NODE entered after TYPE from NODE, which was sent when (.*?)',
    ({ cited: [entry, send], ...run }, node, type, sender, occasion) =>
      isOn(entry, node) &&
      enters(entry) &&
      isOn(send, sender) &&
      isOccasion(send, occasion) &&
      requestOf(run, node, entry).some((step) => step.input.message?.type === type && run.senderStepOf(step) === send),
  ],
  [
    'NODE entered after (\\d+) messages TYPE from NODE, and none from NODE',
    ({ cited: [entry], ...run }, node, count, type, sender, rival) => {
      const countOf = (name) =>
        receiptsIn(requestOf(run, node, entry)).filter(
          ({ input }) => input.peer === idOf(name) && input.message.type === type,
        ).length;
      return isOn(entry, node) && enters(entry) && countOf(sender) === Number(count) && countOf(rival) === 0;
    },
  ],
  [
    'Before that, NODE entered the critical section while NODE was still inside',
    (run, node, rival) =>
      run
        .of(node)
        .filter(enters)
        .some((entry) => {
          const request = requestOf(run, rival, entry);
          return request.some(enters) && request.every(({ input }) => input.type !== 'release');
        }),
  ],
  [
    'Since it wanted to enter, NODE has received (no message|".*?)',
    (run, node, list) => {
      const request = requestOf(run, node);
      const stated = [...list.matchAll(/"([^"]*)" from ([^"]*)/g)].flatMap(([, type, nodes]) =>
        idsIn(nodes).map((id) => `${type} ${id}`),
      );
      const received = receiptsIn(request).map(({ input }) => `${input.message.type} ${input.peer}`);
      return run.cited[0] === request[0] && isSameSet(stated, received);
    },
  ],
  [
    'NODE left, and sent (?:nothing|(".*?") to (.*?)) in that step',
    ({ cited: [exit] }, node, types, nodes) => {
      if (!isOn(exit, node) || exit.input.type !== 'release') return false;
      const sends = actionsOf(exit, 'send');
      return (
        isSameSet(
          types?.match(/"[^"]*"/g),
          sends.map(({ message }) => `"${message.type}"`),
        ) &&
        isSameSet(
          nodes && idsIn(nodes),
          sends.map(({ to }) => to),
        )
      );
    },
  ],
  [
    'NODE sent TYPE to NODE, which has restarted\\. \\1 got reset, but did not send that message again',
    ({ cited: [send, reset], ...run }, node, type, peer) => {
      const asks = (step) =>
        isOn(step, node) &&
        actionsOf(step, 'send').some(({ to, message }) => to === idOf(peer) && message.type === type);
      return (
        asks(send) &&
        isOccasion(reset, `${node} got the input reset ${peer}`) &&
        ![reset, ...run.after(reset)].some(asks)
      );
    },
  ],
  [
    'Other nodes entered (\\d+) times? meanwhile',
    (run, count) =>
      waitingOf(run).some((id) => {
        const [want] = requestOf(run, `n${id}`);
        return run.steps.filter((step) => step.at > want.at && enters(step)).length === Number(count);
      }),
  ],
];

const onAll = [
  [
    'The last message that arrived was TYPE from NODE to NODE',
    ({ steps }, type, sender, node) => {
      const last = receiptsIn(steps).at(-1);
      return isOn(last, node) && last.input.peer === idOf(sender) && last.input.message.type === type;
    },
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
];

function toStatement([text, holds]) {
  const source = text.replaceAll('NODE', '(n\\d+)').replaceAll('TYPE', '"([^"]*)"').replaceAll('LENGTH', lengthPattern);
  return { pattern: new RegExp(`^${source}\\.(?: |$)`), holds };
}

const facts = [...onElections, ...onClocks, ...onLocks, ...onAll].map(toStatement);
const markPattern = / \(([A-Z])\)/g;
const splitSentences = (text) => text.split(/(?<=\.) /).filter(Boolean);

/** The statements of a failure's hint that its run does not support. */
export function findFalseStatements(failure): string[] {
  const run = { ...readRun(failure), gap: () => gapOf(failure) };
  const rules = Object.entries(hintRules).flatMap(([start, texts]) =>
    failure.invariant.startsWith(start) ? texts : [],
  );
  const statements = [...facts, ...rules.map((text) => toStatement([text, () => true]))];
  const { hint = '', advice = [] } = failure;
  const ending = advice.map(({ label, text }) => `${label}: ${text}`).join(' ');
  const sentences = splitSentences(hint.endsWith(ending) ? hint.slice(0, hint.length - ending.length) : hint);
  const wrong = [];
  while (sentences.length > 0) {
    const rest = sentences.join(' ').replaceAll(markPattern, '');
    const statement = statements.find(({ pattern }) => pattern.test(rest));
    if (statement === undefined) return [...wrong, `unknown: ${rest}`];
    const [plain, ...parts] = statement.pattern.exec(rest);
    const text = sentences.splice(0, splitSentences(plain).length).join(' ');
    const cited = [...text.matchAll(markPattern)].map(([, letter]) => run.steps.find(({ role }) => role === letter));
    if (cited.includes(undefined) || !statement.holds({ ...run, cited }, ...parts)) wrong.push(text);
  }
  return wrong;
}
