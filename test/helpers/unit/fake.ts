/** Programs that run inside the test, and small scenarios for them. */

import { milliseconds, seconds } from '../../../shared/core/time.ts';
import { uniformDelay } from '../../../shared/runtime/faults/delay.ts';

/** `create` is called for each start of a node. It returns a function from an input line to the actions. */
export function launcher(create) {
  const processes = [];
  const launch = (node) => {
    const handle = create(node);
    const process = { node, ended: false };
    processes.push(process);
    return {
      ask(text) {
        const line = JSON.parse(text);
        return { answer: JSON.parse(JSON.stringify({ step: line.step, do: handle(line) ?? [] })), printed: [] };
      },
      end() {
        process.ended = true;
      },
    };
  };
  return Object.assign(launch, { processes });
}

export const send = (to, type, fields = {}) => ({ type: 'send', to, message: { type, ...fields } });
export const timer = (name, after) => ({ type: 'set_timer', name, after: after * 1e6 });

const parts = {
  clock: { clock: 'program' },
  election: { election: { algorithm: 'program' } },
  mutex: {
    mutex: { algorithm: 'program', workload: { think: 'off', shortest: milliseconds(20), longest: milliseconds(100) } },
  },
};

export const scenarioOf = (workload, more = {}) => ({
  name: 'test',
  title: 'A program among three members.',
  seed: 1,
  nodes: [1, 2, 3].map((id) => ({
    id,
    name: `n${id}`,
    role: 'member',
    offset: milliseconds(100 * id),
    drift: 10 * id,
  })),
  clock: 'cristian',
  election: {},
  delay: uniformDelay(milliseconds(2), milliseconds(8)),
  loss: 0,
  span: seconds(5),
  timeline: [],
  expectations: [],
  ...parts[workload],
  ...more,
});

export function bully(id) {
  let [nodes, leader, busy] = [[], null, false];
  const elect = () => {
    if (busy) return [];
    busy = true;
    return [...nodes.filter((peer) => peer > id).map((peer) => send(peer, 'election')), timer('wait', 0.1)];
  };
  const decide = (winner) => {
    [leader, busy] = [winner, false];
    return [
      { type: 'cancel_timer', name: 'wait' },
      { type: 'cancel_timer', name: 'retry' },
      { type: 'leader', id: winner },
    ];
  };
  return ({ type, peer, message, name, ...line }) => {
    if (type === 'init') nodes = line.nodes;
    if (type === 'init' || type === 'elect' || (type === 'suspect' && peer === leader)) return elect();
    if (name === 'wait')
      return [...nodes.filter((other) => other !== id).map((other) => send(other, 'coordinator')), ...decide(id)];
    if (name === 'retry') {
      busy = false;
      return elect();
    }
    if (type !== 'message') return [];
    if (message.type === 'election') return [send(peer, 'ok'), ...elect()];
    if (message.type === 'ok') return busy ? [{ type: 'cancel_timer', name: 'wait' }, timer('retry', 0.4)] : [];
    return peer < id ? elect() : decide(peer);
  };
}

export function ricartAgrawala(id) {
  let [peers, time, asked, phase, missing, deferred] = [[], 0, 0, 'idle', new Set(), []];
  return ({ type, peer, message, nodes }) => {
    if (type === 'init') peers = nodes.filter((other) => other !== id);
    if (type === 'want') {
      [time, asked, phase, missing] = [time + 1, time + 1, 'wanted', new Set(peers)];
      return peers.map((other) => send(other, 'request', { time: asked }));
    }
    if (type === 'release') {
      phase = 'idle';
      return deferred.splice(0).map((other) => send(other, 'reply'));
    }
    if (type === 'reset') {
      deferred = deferred.filter((other) => other !== peer);
      return phase === 'wanted' && missing.add(peer) ? [send(peer, 'request', { time: asked })] : [];
    }
    if (message?.type === 'request') {
      time = Math.max(time, message.time);
      if (phase !== 'held' && !(phase === 'wanted' && (asked - message.time || id - peer) < 0))
        return [send(peer, 'reply')];
      deferred.push(peer);
    }
    if (message?.type !== 'reply' || phase !== 'wanted' || !missing.delete(peer) || missing.size > 0) return [];
    phase = 'held';
    return [{ type: 'enter' }];
  };
}

export function cristian(id) {
  let leader = null;
  return ({ type, peer, message, now, clock, ...line }) => {
    if (type === 'leader') leader = line.id;
    if (type === 'leader') return [timer('ask', 0.5)];
    if (type === 'timer')
      return leader === null || leader === id ? [] : [send(leader, 'request', { sent: now }), timer('ask', 2)];
    if (message?.type === 'request') return [send(peer, 'reply', { sent: message.sent, time: clock })];
    if (message?.type !== 'reply' || peer !== leader) return [];
    const half = Math.ceil((now - message.sent) / 2);
    return [{ type: 'adjust', by: message.time + half - clock, bound: half }];
  };
}

export function berkeley(id) {
  let [nodes, leader, ahead] = [[], null, new Map()];
  return ({ type, peer, message, name, now, clock, ...line }) => {
    if (type === 'init') nodes = line.nodes;
    if (type === 'leader') leader = line.id;
    if (type === 'leader') return [timer('poll', 0.5)];
    if (type === 'timer' && leader !== id) return [];
    if (name === 'poll') {
      ahead = new Map([[id, 0]]);
      return [
        ...nodes.filter((other) => other !== id).map((other) => send(other, 'poll', { sent: now })),
        timer('mean', 0.25),
        timer('poll', 2),
      ];
    }
    if (name === 'mean') {
      const mean = [...ahead.values()].reduce((a, b) => a + b) / ahead.size;
      return [...ahead].map(([node, by]) => send(node, 'move', { by: Math.round(mean - by) }));
    }
    if (message?.type === 'poll') return [send(peer, 'report', { sent: message.sent, time: clock })];
    if (message?.type === 'report') ahead.set(peer, message.time + (now - message.sent) / 2 - clock);
    return message?.type === 'move' ? [{ type: 'adjust', by: message.by }] : [];
  };
}
