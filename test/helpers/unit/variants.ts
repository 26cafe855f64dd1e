/**
 * Correct textbook variants that run inside the test. They differ from the usual solutions where a stage could be
 * unfair to them.
 */
import { launchLogical, logicalVariants } from '../../programs/logical.ts';
import { berkeley, bully, cristian, ricartAgrawala, send, timer } from './fake.ts';

export const follow = (id) => ({ type: 'leader', id });
const enter = { type: 'enter' };
const cancel = (name) => ({ type: 'cancel_timer', name });

/** Gives a program its `init` line, and the functions of a ring. */
export const withInit = (create) => () => {
  let handle;
  return (line) => {
    const { id, nodes } = line;
    handle ??= create({
      id,
      nodes,
      peers: nodes.filter((peer) => peer !== id),
      after: (node) => (node % nodes.length) + 1,
    });
    return handle(line);
  };
};

/** `next` takes the next request from the queue. */
export const centralLock = (next = (queue) => queue.shift()) =>
  withInit(() => {
    const queue = [];
    let isFree = true;
    return ({ type, peer, message }) => {
      if (type === 'want' || type === 'release') return [send(1, type)];
      if (message?.type === 'grant') return [enter];
      if (message?.type === 'want') queue.push(peer);
      if (message?.type === 'release') isFree = true;
      if (!isFree || queue.length === 0) return [];
      isFree = false;
      return [send(next(queue), 'grant')];
    };
  });

/** An idle node keeps the token for `pause` seconds. */
const tokenRing = (pause) =>
  withInit(({ id, after }) => {
    let wants = false;
    return ({ type }) => {
      if (type === 'want' || type === 'release') wants = type === 'want';
      if (type === 'message') return wants ? [enter] : [timer('pass', pause)];
      return type === 'release' || type === 'timer' || (type === 'init' && id === 1) ? [send(after(id), 'token')] : [];
    };
  });

/** Carvalho and Roucairol: a node keeps a permission until the peer asks for it. */
const keptPermissions = withInit(({ id, peers }) => {
  let [time, asked, phase, deferred] = [0, 0, 'idle', []];
  const missing = new Set(peers);
  const tryEnter = () => {
    if (phase !== 'wanted' || missing.size > 0) return [];
    phase = 'held';
    return [enter];
  };
  const give = (peer) => {
    const asksBack = phase === 'wanted' && !missing.has(peer);
    missing.add(peer);
    return [send(peer, 'reply'), ...(asksBack ? [send(peer, 'request', { time: asked })] : [])];
  };
  return ({ type, peer, message }) => {
    if (type === 'want') {
      [time, asked, phase] = [time + 1, time + 1, 'wanted'];
      return [...[...missing].map((other) => send(other, 'request', { time: asked })), ...tryEnter()];
    }
    if (type === 'release') {
      phase = 'idle';
      return deferred.splice(0).flatMap(give);
    }
    if (type === 'reset') {
      deferred = deferred.filter((other) => other !== peer);
      missing.add(peer);
      return phase === 'wanted' ? [send(peer, 'request', { time: asked })] : [];
    }
    if (message?.type === 'reply') return missing.delete(peer) ? tryEnter() : [];
    if (message?.type !== 'request') return [];
    time = Math.max(time, message.time);
    if (phase !== 'held' && !(phase === 'wanted' && (asked - message.time || id - peer) < 0)) return give(peer);
    deferred.push(peer);
    return [];
  };
});

/**
 * Bully with timeouts of seconds. The highest node wins at once, every announcement is accepted, and followers ping
 * the leader.
 */
const slowBully = withInit(({ id, nodes, peers }) => {
  let [leader, busy] = [null, false];
  const decide = (winner) => {
    [leader, busy] = [winner, false];
    return [cancel('wait'), cancel('retry'), follow(winner), timer('ping', 1)];
  };
  const win = () => [...peers.map((peer) => send(peer, 'coordinator')), ...decide(id)];
  const elect = () => {
    if (id === nodes.length) return win();
    busy = true;
    return [follow(null), ...peers.filter((peer) => peer > id).map((peer) => send(peer, 'election')), timer('wait', 2)];
  };
  return ({ type, peer, message, name }) => {
    if (type === 'init' || type === 'elect' || name === 'retry' || (type === 'suspect' && peer === leader))
      return elect();
    if (name === 'wait') return win();
    if (name === 'ping') return [send(leader, 'ping'), timer('ping', 1)];
    if (type !== 'message' || message.type === 'ping') return [];
    if (message.type === 'election') return [send(peer, 'ok'), ...(busy ? [] : elect())];
    if (message.type === 'ok') return busy ? [cancel('wait'), timer('retry', 4)] : [];
    return decide(peer);
  };
});

/** Chang and Roberts, without any timer. */
export const changRoberts = withInit(({ id, after }) => {
  let [leader, takesPart] = [null, false];
  const propose = (candidate) => {
    takesPart = true;
    return [send(after(id), 'election', { candidate })];
  };
  return ({ type, peer, message }) => {
    if (type === 'init' || type === 'elect' || (type === 'suspect' && peer === leader)) return propose(id);
    if (type === 'undelivered') return [{ type: 'send', to: after(peer), message }];
    if (type !== 'message') return [];
    const { candidate } = message;
    if (message.type === 'election' && candidate !== id)
      return candidate > id || !takesPart ? propose(Math.max(candidate, id)) : [];
    if (message.type === 'elected' && candidate === id) return [];
    [leader, takesPart] = [candidate, false];
    return [follow(leader), send(after(id), 'elected', { candidate })];
  };
});

/** The ring with a list, in descending order and without any timer. Each message is acknowledged. */
const acknowledgedRing = withInit(({ id, nodes }) => {
  let leader = null;
  const pass = (from, message) => ({ type: 'send', to: from === 1 ? nodes.length : from - 1, message });
  return ({ type, peer, message }) => {
    if (type === 'init' || type === 'elect' || (type === 'suspect' && peer === leader))
      return [pass(id, { type: 'election', ids: [id] })];
    if (message === undefined || message.type === 'ack') return [];
    if (type === 'undelivered') return [pass(peer, message)];
    const [ack, isBack] = [send(peer, 'ack'), message.ids[0] === id];
    if (message.type === 'election')
      return [ack, pass(id, isBack ? { ...message, type: 'result' } : { ...message, ids: [...message.ids, id] })];
    leader = Math.max(...message.ids);
    return [ack, follow(leader), ...(isBack ? [] : [pass(id, message)])];
  };
});

/** Sends a message for a suspected node straight to the next one. */
const skippingSuspects = (create) => (id) => {
  const handle = create(id);
  const suspects = new Set();
  const skip = (action) =>
    action.type === 'send' && suspects.has(action.to)
      ? handle({ type: 'undelivered', peer: action.to, message: action.message }).flatMap(skip)
      : [action];
  return (line) => {
    if (line.type === 'suspect') suspects.add(line.peer);
    if (line.type === 'trust') suspects.delete(line.peer);
    return handle(line).flatMap(skip);
  };
};

/** Changes the input and the actions of a program. */
export const edited =
  (create, { input = (line) => line, action = (each) => [each] }) =>
  (id) => {
    const handle = create(id);
    return (original) => {
      const line = input(original, id);
      return (handle(line) ?? []).flatMap((each) => action(each, line, id));
    };
  };

/** Replaces the period of two seconds. */
const withPeriod = (create, period) =>
  edited(create, { action: (each) => [each.after === 2e6 ? timer(each.name, period) : each] });

/** Bully with the ids in reverse, so that the lowest node wins. */
export function lowestWins(id) {
  let [handle, mirror] = [];
  return (line) => {
    mirror ??= (node) => node && line.nodes.length + 1 - node;
    handle ??= bully(mirror(id));
    return handle({ ...line, peer: mirror(line.peer) }).map(({ to, id: leader, ...action }) => ({
      ...action,
      to: mirror(to),
      id: mirror(leader),
    }));
  };
}

/** Cristian that corrects only half of the difference each time, as a clock that slews does. */
const gradualCristian = edited(withPeriod(cristian, 1), {
  action: (each) => [each.type === 'adjust' ? { type: 'adjust', by: Math.round(each.by / 2) } : each],
});

/**
 * Adds a failure detector of the program's own: each second, a node pings the nodes that `targetsOf` gives, and they
 * answer.
 */
const withPings = (create, targetsOf) =>
  withInit((node) => {
    const handle = create(node.id);
    return (line) => {
      const { type, peer, name, message } = line;
      if (name === 'ping') return [...targetsOf(node).map((target) => send(target, 'ping')), timer('ping', 1)];
      if (message?.type === 'ping' || message?.type === 'pong')
        return type === 'message' && message.type === 'ping' ? [send(peer, 'pong')] : [];
      return [...handle(line), ...(type === 'init' ? [timer('ping', 1)] : [])];
    };
  });

/** Starts with the highest id as its leader, and calls `follow` only if the leader changes. */
const guessingFirst = (create) =>
  withInit(({ id, nodes }) => {
    const handle = create(id);
    let leader;
    return (line) =>
      [...(line.type === 'init' ? [follow(nodes.length)] : []), ...handle(line)].filter((action) => {
        if (action.type !== 'leader') return true;
        const isNew = action.id !== leader;
        leader = action.id;
        return isNew;
      });
  });

/**
 * Bully with fewer messages. The node that starts the election chooses the highest node that answers, and that node
 * announces itself.
 */
const appointingBully = withInit(({ id, peers }) => {
  let [leader, highest] = [null, id];
  const decide = (winner) => {
    const isNew = winner !== leader;
    leader = winner;
    return isNew ? [follow(winner)] : [];
  };
  return ({ type, peer, message }) => {
    const isRefused = type === 'undelivered' && message.type === 'grant';
    if (type === 'init' || type === 'elect' || isRefused || (type === 'suspect' && peer === leader)) {
      highest = id;
      return [...peers.filter((other) => other > id).map((other) => send(other, 'election')), timer('choose', 0.1)];
    }
    if (type === 'timer') return [...decide(highest), send(highest, 'grant')];
    if (type !== 'message') return [];
    if (message?.type === 'election') return [send(peer, 'ok')];
    if (message?.type === 'ok') highest = Math.max(highest, peer);
    if (message?.type === 'grant') return [...decide(id), ...peers.map((other) => send(other, 'coordinator'))];
    return message?.type === 'coordinator' ? decide(peer) : [];
  };
});

/**
 * Bully with as few messages as possible. Low nodes wait at the start, suspects are not asked, and a winner's only
 * answer is its announcement.
 */
const sparingBully = withInit(({ id, nodes, peers }) => {
  let leader;
  const suspects = new Set();
  const decide = (winner) => {
    leader = winner;
    return [cancel('wait'), cancel('elect'), follow(winner)];
  };
  const win = () => [...decide(id), ...peers.map((peer) => send(peer, 'coordinator'))];
  const elect = (answer = []) => {
    const higher = peers.filter((peer) => peer > id && !suspects.has(peer));
    return higher.length === 0
      ? win()
      : [...answer, ...higher.map((peer) => send(peer, 'election')), timer('wait', 0.3)];
  };
  return ({ type, peer, message, name }) => {
    if (type === 'suspect') suspects.add(peer);
    if (type === 'trust') suspects.delete(peer);
    if (type === 'init') return [timer('elect', (nodes.length + 1 - id) / 2)];
    if (type === 'elect' || name === 'elect' || (type === 'suspect' && peer === leader)) return elect();
    if (name === 'wait') return win();
    if (type !== 'message') return [];
    if (message.type === 'election') return elect([send(peer, 'ok')]);
    if (message.type === 'ok') return [cancel('wait'), timer('elect', 2)];
    return peer > id ? decide(peer) : elect();
  };
});

/** Cristian with the four timestamps of NTP. The server answers from a timer of its own, as a main loop does. */
const loopingServer = withInit(({ id }) => {
  let leader = null;
  const requests = [];
  return (line) => {
    const { type, peer, message, name, clock } = line;
    if (type === 'leader') leader = line.id;
    if (message?.type === 'reply')
      return [{ type: 'adjust', by: Math.round((message.outwards + message.sent - clock) / 2) }];
    if (message?.type === 'request') requests.push({ to: peer, outwards: clock - message.sent });
    if (type === 'message') return [];
    if (type === 'init' || name === 'loop')
      return [
        ...requests.splice(0).map(({ to, outwards }) => send(to, 'reply', { outwards, sent: clock })),
        timer('loop', 0.5),
      ];
    return [timer('ask', 3), ...(leader === null || leader === id ? [] : [send(leader, 'request', { sent: clock })])];
  };
});

/** Handles each message a little later, from a timer, as a program does that sleeps to make its output readable. */
const unhurried = (create) => (id) => {
  const handle = create(id);
  const inbox = [];
  return (line) => {
    if (line.type === 'message') return inbox.push(line) === 1 ? [timer('inbox', 0.005)] : [];
    if (line.type === 'reset') inbox.splice(0, inbox.length, ...inbox.filter(({ peer }) => peer !== line.peer));
    return line.name === 'inbox' ? inbox.splice(0).flatMap(handle) : handle(line);
  };
};

/** By assignment, the programs by name. */
/** Gives the variants of a logical clock the form of the others. */
const variantsOf = (name) =>
  Object.fromEntries(
    Object.entries(logicalVariants[name]).map(([variant, edits]) => {
      const launch = launchLogical(name, edits);
      const create = (id) => {
        const program = launch(id);
        return (line) => program.ask(JSON.stringify(line)).answer.do;
      };
      return [variant, create];
    }),
  );

export const variants = {
  cristian: {
    'a period of 10 s': withPeriod(cristian, 10),
    'gradual corrections': gradualCristian,
    'a server with a main loop': loopingServer,
  },
  berkeley: { 'a period of 10 s': withPeriod(berkeley, 10), 'a period of 0.3 s': withPeriod(berkeley, 0.3) },
  bully: {
    'long timeouts and pings': slowBully,
    'short timeouts': bully,
    'pings between all nodes': withPings(bully, ({ peers }) => peers),
    'a first guess of the leader': guessingFirst(bully),
    'a winner that the first node chooses': appointingBully,
    'messages handled from a timer': unhurried(bully),
    'as few messages as possible': sparingBully,
  },
  ring: {
    'Chang and Roberts': changRoberts,
    'a descending ring with acknowledgements': acknowledgedRing,
    'a ring that skips suspects': skippingSuspects(acknowledgedRing),
    'Chang and Roberts that skips suspects': skippingSuspects(changRoberts),
    'pings to the successor': withPings(acknowledgedRing, ({ id, after }) => [after(id)]),
    'a first guess of the leader': guessingFirst(changRoberts),
    'messages handled from a timer': unhurried(changRoberts),
  },
  'ricart-agrawala': {
    'Carvalho and Roucairol': keptPermissions,
    'the paper’s version': ricartAgrawala,
    'messages handled from a timer': unhurried(ricartAgrawala),
  },
  'lamport-clock': variantsOf('lamport-clock'),
  'vector-clock': variantsOf('vector-clock'),
  clock: { Cristian: cristian, Berkeley: berkeley },
  election: { 'the lowest node wins': lowestWins, 'Chang and Roberts': changRoberts },
  mutex: { 'a coordinator': centralLock(), 'a slow token ring': tokenRing(0.5), 'a fast token ring': tokenRing(0) },
};
