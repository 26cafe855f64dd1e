/**
 * Promises survive a crash: a node persists its state before it sends any message of the same step. A runtime completes
 * a write before it performs later effects, so it is enough to check the order of the effects.
 */
import { expect, it } from 'vitest';
import { defaults as berkeley } from '../../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../../shared/algorithms/clocks/cristian/cristian.ts';
import { electionDefaults, type Mode } from '../../../../shared/algorithms/elections/config.ts';
import { mutexDefaults } from '../../../../shared/algorithms/locks/config.ts';
import { type Effect, nodeId, type Protocol } from '../../../../shared/core/protocol.ts';
import { milliseconds, none, ppm, seconds } from '../../../../shared/core/time.ts';
import { type Node, node, type Role } from '../../../../shared/runtime/node/node.ts';
import { Simulator } from '../../../../shared/simulation/simulator/simulator.ts';

const ledger = nodeId(103);
/** The session handshake. It only identifies the sender, and depends on no persisted state. */
const handshake = 'session.hello';
/** Votes for the node itself and for others. Each has a new term, and is persisted in the step that sends it. */
const votes: readonly string[] = ['bully.propose', 'bully.accept'];

it.each(['classic', 'safe'] satisfies Mode[])(
  'a node persists its state before it sends a message that depends on it, in %s mode',
  (mode) => {
    const persisted = new Set<string>();
    const waiting = new Set<string>();
    const early: string[] = [];
    const voted = new Set<string>();
    const withOrderCheck = (protocol: Protocol<Node>, role: Role): Protocol<Node> => {
      const checkOrder = (effects: readonly Effect<Node>[]): void => {
        const last = effects.findLastIndex(({ kind, inBackground }) => kind === 'persist' && !inBackground);
        if (last >= 0) waiting.add(role);
        if (effects.some(({ kind }) => kind === 'persist')) persisted.add(role);
        for (const effect of effects)
          if (effect.kind === 'send' && votes.includes(effect.message.kind)) {
            voted.add(effect.message.kind);
            if (last < 0) early.push(`${effect.message.kind}, which is never persisted`);
          }
        for (const effect of effects.slice(0, Math.max(0, last)))
          if (effect.kind === 'send' && effect.message.kind !== handshake)
            early.push(`${role}: ${effect.message.kind}`);
      };
      return {
        start(...args) {
          const step = protocol.start(...args);
          checkOrder(step.effects);
          return step;
        },
        step(...args) {
          const step = protocol.step(...args);
          checkOrder(step.effects);
          return step;
        },
      };
    };
    const workload = { think: milliseconds(300), shortest: milliseconds(20), longest: milliseconds(100) };
    const mutex = { ...mutexDefaults, algorithm: 'central-lease', ledger, workload } as const;
    const config = { election: { ...electionDefaults, mode }, clock: 'berkeley', cristian, berkeley, mutex } as const;
    const sim = new Simulator({
      observe: () => undefined,
      seed: 1,
      rules: [{ does: 'delay', delay: { distribution: 'constant', value: milliseconds(5) } }],
      processes: ([1, 2, 3, 103] as const).map((id) => {
        const role = id === 103 ? 'ledger' : 'member';
        return {
          id: nodeId(id),
          name: `p${id}`,
          role,
          protocol: withOrderCheck(node({ role, ...config }), role),
          offset: none,
          drift: ppm(0),
        };
      }),
    });
    sim.run(seconds(4));
    sim.process(nodeId(3)).crash();
    sim.run(seconds(4));
    sim.process(nodeId(3)).start();
    sim.run(seconds(4));
    expect([...new Set(early)]).toEqual([]);
    expect([...persisted].sort()).toEqual(['ledger', 'member']);
    expect([...waiting].sort()).toEqual(mode === 'safe' ? ['ledger', 'member'] : ['ledger']);
    expect([...voted].sort()).toEqual(mode === 'safe' ? votes.toSorted() : []);
  },
);
