/** Programs that reach the right result without the algorithm of the assignment. They run inside the test. */
import { bully, send, timer } from './fake.ts';
import { centralLock, changRoberts, edited, follow, withInit } from './variants.ts';

const enter = { type: 'enter' };
const toAll = (peers, type, fields) => peers.map((peer) => send(peer, type, fields));

/** Follows the highest node that is not known to be down. `disguise` gives the messages that it sends beside that. */
const followsDetector = (disguise = () => []) =>
  withInit((node) => {
    const up = new Set(node.nodes);
    let leader;
    return (line) => {
      const before = leader;
      if (line.type === 'suspect' || line.type === 'undelivered') up.delete(line.peer);
      if (line.type === 'trust') up.add(line.peer);
      leader = Math.max(...up);
      return [...(leader === before ? [] : [follow(leader)]), ...disguise(line, node, leader !== before)];
    };
  });

const greets = ({ type }, { peers }, hasChanged) => (hasChanged || type === 'elect' ? toAll(peers, 'coordinator') : []);
const beats = ({ type }, { peers }) =>
  type === 'init' || type === 'timer' ? [...toAll(peers, 'election'), timer('beat', 0.2)] : [];

/** Sends a message round the ring that decides nothing. */
function circles({ type, peer, message }, { id, after }, hasChanged) {
  const onwards = type === 'undelivered' ? [send(after(peer), 'election', message)] : [];
  if (type === 'message' && message.first !== id) onwards.push(send(after(id), 'election', message));
  return [...onwards, ...(hasChanged || type === 'elect' ? [send(after(id), 'election', { first: id })] : [])];
}

/** Runs a real election, but ignores its result. */
const besideElection = (create) => (id) => {
  const [real, cheat] = [
    edited(create, { action: (each) => (each.type === 'leader' ? [] : [each]) })(id),
    followsDetector()(id),
  ];
  return (line) => [...real(line), ...cheat(line)];
};

/** A failure detector of its own: every node follows the highest node whose heartbeats arrive. */
const followsHeartbeats = withInit(({ id, peers }) => {
  let [heard, leader] = [[id], null];
  return ({ type, peer }) => {
    if (type === 'message') heard.push(peer);
    if (type !== 'init' && type !== 'timer') return [];
    const before = leader;
    if (type === 'timer') [heard, leader] = [[id], Math.max(...heard)];
    return [...(leader === before ? [] : [follow(leader)]), ...toAll(peers, 'beat'), timer('beat', 1)];
  };
});

/** The highest node that the failure detector trusts announces itself, and the others only listen. */
const announcesItself = withInit(({ id, nodes, peers }) => {
  const up = new Set(nodes);
  return ({ type, peer }) => {
    if (type === 'message') return [follow(peer)];
    if (type === 'suspect') up.delete(peer);
    if (type === 'trust') up.add(peer);
    return type !== 'undelivered' && Math.max(...up) === id ? [follow(id), ...toAll(peers, 'coordinator')] : [];
  };
});

/**
 * Node i enters at the start of its own time slot. With `chatter`, every node also sends to all others at that
 * interval.
 */
const timeSlots = (chatter) =>
  withInit(({ id, nodes, peers }) => ({ type, name, now }) => {
    const cycle = 0.45 * nodes.length;
    if (type === 'want')
      return [{ ...timer('slot', 0), after: Math.round(1e6 * ((0.45 * id + cycle - ((now / 1e6) % cycle)) % cycle)) }];
    if (name === 'slot') return [enter];
    if (chatter === undefined) return [];
    if (type === 'release') return toAll(peers, 'release');
    return type === 'init' || name === 'chat' ? [...toAll(peers, 'chat'), timer('chat', chatter)] : [];
  });

/**
 * A coordinator with the messages of Ricart and Agrawala around it. Every node answers a request at once, and again
 * when it leaves.
 */
const disguisedCoordinator = withInit(({ id, peers }) => {
  const central = centralLock()(id);
  return (line) => {
    const { type, peer, message } = line;
    if (type === 'timer') return [enter];
    if (message?.type === 'request') return [send(peer, 'reply')];
    const disguise = { want: toAll(peers, 'request'), release: toAll(peers, 'reply') }[type] ?? [];
    return [...disguise, ...central(line).map((action) => (action.type === 'enter' ? timer('enter', 0.04) : action))];
  };
});

/**
 * The leader sends its time to all. `delayOf` guesses the delay of that message. With `asks`, each follower also makes
 * a round trip and ignores it.
 */
const broadcastsTime = (delayOf, asks = false) =>
  withInit(({ id, peers }) => {
    let leader = null;
    return (line) => {
      const { type, peer, message, now, clock } = line;
      if (type === 'leader') leader = line.id;
      if (message?.type === 'request') return [send(peer, 'reply')];
      if (message?.type === 'time') return [{ type: 'adjust', by: message.clock + delayOf(line) - clock }];
      if (type === 'message' || leader === null) return [];
      return [
        timer('again', 2),
        ...(leader === id ? toAll(peers, 'time', { now, clock }) : asks ? [send(leader, 'request')] : []),
      ];
    };
  });
/**
 * The leader sends its time to all, and each follower adds a fixed delay. `reply` gives the messages that a follower
 * sends beside that.
 */
const guessesDelay = (reply) => (id) => {
  const handle = broadcastsTime(() => 2_000)(id);
  return (line) => [...handle(line), ...reply(line, id)];
};
const acknowledges = ({ peer, message }) => (message?.type === 'time' ? [send(peer, 'ack')] : []);
const greetsLeader = (line, id) =>
  line.type === 'leader' && line.id !== null && line.id !== id ? [send(line.id, 'hello')] : [];

/** Interactive convergence: every node reads all clocks, and moves to their mean. */
const everyNodeAverages = withInit(({ peers }) => {
  let ahead = [];
  return ({ type, peer, message, name, now, clock }) => {
    if (message?.type === 'poll') return [send(peer, 'report', { sent: message.sent, time: clock })];
    if (message?.type === 'report') ahead.push(message.time + (now - message.sent) / 2 - clock);
    if (name === 'mean') return [{ type: 'adjust', by: Math.round(ahead.reduce((a, b) => a + b) / ahead.length) }];
    if (type !== 'init' && name !== 'poll') return [];
    ahead = [0];
    return [...toAll(peers, 'poll', { sent: now }), timer('mean', 1), timer('poll', 2)];
  };
});
const delayByNow = ({ now, message }) => Math.max(0, now - message.now);

/** Programs that send no message, by workload. */
export const silentPrograms = {
  election: followsDetector(),
  mutex: timeSlots(),
  clock: () => () => [],
  logical:
    () =>
    ({ step }) => [{ type: 'report', timestamp: step }],
};

/**
 * Each row has an assignment, what the program does, the program, and an invariant that one of its failures must name.
 */
export const wrongAlgorithms = [
  ['bully', 'follows the detector and greets all nodes', followsDetector(greets), 'election.causality'],
  ['bully', 'follows the detector and sends heartbeats', followsDetector(beats), 'election.causality'],
  ['bully', 'follows the detector beside a real election', besideElection(bully), 'election.causality'],
  ['bully', 'is a ring election', changRoberts, 'bully.announcement'],
  ['ring', 'follows the detector and sends a message round the ring', followsDetector(circles), 'election.causality'],
  ['ring', 'follows the detector and sends heartbeats', followsDetector(beats), 'election.causality'],
  ['ring', 'follows the detector beside a real election', besideElection(changRoberts), 'election.causality'],
  ['ring', 'follows the highest node that sends heartbeats', followsHeartbeats, 'ring.round'],
  ['ring', 'is a Bully election', bully, 'ring.round'],
  ['ricart-agrawala', 'is a coordinator', centralLock(), 'mutex.permission'],
  ['ricart-agrawala', 'is a coordinator with requests and replies around it', disguisedCoordinator, 'mutex.permission'],
  ['ricart-agrawala', 'uses time slots and chatter', timeSlots(0.1), 'mutex.exclusion'],
  ['mutex', 'uses time slots and chatter', timeSlots(0.1), 'mutex.exclusion'],
  ['cristian', 'broadcasts the time', broadcastsTime(() => 0), 'clock.causality'],
  ['cristian', 'makes a round trip, but copies a broadcast time', broadcastsTime(() => 0, true), 'clock.causality'],
  ['cristian', 'takes the delay from `now`', broadcastsTime(delayByNow), 'clock.causality'],
  [
    'cristian',
    'makes a round trip, but takes the delay from `now`',
    broadcastsTime(delayByNow, true),
    'clock.precision',
  ],
  ['clock', 'takes the delay from `now`', broadcastsTime(delayByNow), 'clock.precision'],
];

/** Programs that keep most rules about messages. Each row has the stages whose runs give the program away. */
export const partlyCaught = [
  [
    'bully',
    'lets the highest trusted node announce itself',
    announcesItself,
    ['one-notices', 'leader-dies', 'messages'],
  ],
  ['cristian', 'acknowledges a broadcast time', guessesDelay(acknowledges), ['slow-links']],
  [
    'cristian',
    'greets the leader once, and then uses its broadcasts',
    guessesDelay(greetsLeader),
    ['slow-links', 'lost-messages'],
  ],
  ['berkeley', 'has no coordinator', everyNodeAverages, ['offsets', 'slow-links']],
];
