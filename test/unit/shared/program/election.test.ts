import { expect, test } from 'vitest';
import { Conversation } from '../../../../shared/program/conversation.ts';
import { programElection } from '../../../../shared/program/election.ts';
import { bully, launcher } from './fake.ts';

const member = { self: 2, incarnation: 1, members: [1, 2, 3] };
const now = { mono: 0, clock: 0, random: 0 };
const message = (type) => ({ kind: 'message', from: 1, message: { kind: 'program.election', type, body: '{}' } });
const trusted = (peer) => ({ kind: 'trusted', peer, incarnation: 1 });

/** Node 2 of three, with a Bully program. Only its link to node 1 is open. */
function startNode() {
  const [connected, inputs, sent] = [new Set([1]), [], []];
  const observe = ({ input }) => inputs.push(input.message?.type ?? input.type);
  const conversation = new Conversation('election', launcher(bully), { observe }, member, now, null);
  const election = programElection(
    () => conversation,
    'by-itself',
    (peer) => connected.has(peer),
  );
  let { state } = election.start(member, now, undefined);
  function give(input) {
    const step = election.step(state, input, now);
    state = step.state;
    for (const effect of step.effects) if (effect.kind === 'send') sent.push(`${effect.message.type} to ${effect.to}`);
  }
  return { connected, inputs, sent, give };
}

test.each([
  ['a message', message('election'), 'election', ['election to 3', 'ok to 1']],
  ['a command', { kind: 'command', command: { kind: 'election.call' } }, 'elect', ['election to 3']],
])('%s does not start the program before all its links are open', (_, input, type, messages) => {
  const { connected, inputs, sent, give } = startNode();
  give(input);
  give(trusted(1));
  expect(inputs).toEqual([]);
  connected.add(3);
  give(trusted(3));
  expect(inputs).toEqual(['init', type]);
  expect(sent).toEqual(messages);
});

test('a peer that never connects holds the messages only until it is suspected, and they keep their order', () => {
  const { inputs, give } = startNode();
  give(message('election'));
  give(message('coordinator'));
  give({ kind: 'suspected', peer: 3 });
  expect(inputs).toEqual(['init', 'suspect', 'election', 'coordinator']);
});

test('with all links open, a message starts the program before any peer is trusted', () => {
  const { connected, inputs, give } = startNode();
  connected.add(3);
  give(message('election'));
  expect(inputs).toEqual(['init', 'election']);
});
