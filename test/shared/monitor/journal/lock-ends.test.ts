/** The lock's episodes begin and end at recorded events, and never at a timer. */
import { expect, it } from 'vitest';
import { storeAfterFile } from '../../../helpers/browser/simulated-store.ts';

function run(mutex, span, timeline, nodes = 'a, b, c, d') {
  const text = `lockstep: 6\nname: x\nnodes: [${nodes}]\nelection: bully\nmutex: ${mutex}\nspan: ${span}\ntimeline: ${JSON.stringify(timeline)}`;
  const { store, state } = storeAfterFile(text);
  const ofKind = (kind) => store.journal.episodes.filter((episode) => episode.kind === kind);
  return { state, changes: store.journal.changes, crashes: ofKind('crash'), overlaps: ofKind('overlap') };
}
const kindsOf = ({ steps }) => steps.map(({ kind, node }) => `${kind} ${node}`);
/** Nobody asks without a command, and a holder stays for a second. */
const quiet = (algorithm) => `{ algorithm: ${algorithm}, think: off, hold: 1s }`;
const holderCrashes = ['3s enter a', '3.1s enter b', '3.2s enter c', '3.5s kill a'];

it.each([
  ['the lock has recovered', 'central-lease', [], ['reclaimed 4']],
  ['the member is back', 'ricart-agrawala', ['5s restart a'], ['restarted 1']],
])('ends a crash when %s and nobody waits', (_, algorithm, later, steps) => {
  const { crashes } = run(quiet(algorithm), '8s', ['3s enter a', '3.5s kill a', ...later, '7s enter b']);
  expect(crashes.map((crash) => [crash.isOver, kindsOf(crash)])).toEqual([[true, steps]]);
});

it('keeps a crash open for as long as the lock needs the member, and names all that wait', () => {
  const [crash] = run(quiet('central'), '6s', holderCrashes).crashes;
  expect(crash).toMatchObject({ isOver: false, steps: [{ kind: 'waited' }] });
  expect(crash.steps[0].waits.map(({ node, message, from }) => `${node} ${message} ${from}`)).toEqual([
    'd RELEASE a',
    'b GRANT d',
    'c GRANT d',
  ]);
});

it('ends the holder’s crash at the coordinator’s, which gets the steps after it', () => {
  const timeline = [...holderCrashes, '6s kill d', '12s restart a', '12s restart d', '15s enter a'];
  const [holder, coordinator, ...others] = run(quiet('central'), '17s', timeline).crashes;
  expect(holder).toMatchObject({ node: 1, isOver: true, interruptedUs: 6e6, steps: [{ kind: 'waited' }] });
  expect(holder.span[1]).toBeLessThan(6e6);
  expect(coordinator).toMatchObject({ node: 4, isOver: true, steps: [{ kind: 'coordinator' }, { kind: 'entered' }] });
  expect(others).toEqual([]);
});

it.each([['5s pause b --for 200ms'], ['5s lose b 0.1 --for 200ms'], ['5s partition b/a,c,d --for 200ms']])(
  'tells what the lock still needs of a member after "%s" in another episode',
  (fault) => {
    const { crashes, changes } = run(quiet('central'), '9s', [...holderCrashes, fault, '7s restart a']);
    const [first, second] = crashes;
    const { fromUs } = changes.find((change) => change.fromUs > 4e6);
    expect(first).toMatchObject({ how: 'crashed', interruptedUs: fromUs, steps: [{ kind: 'waited' }] });
    expect(second).toMatchObject({ how: 'still-down', node: 1, fromUs, isOver: true });
    expect(kindsOf(second)).toEqual(['waited 1', 'restarted 1', 'reclaimed 4', 'entered 2']);
  },
);

it('follows a crashed waiter until its GRANT is taken back, although another node enters first', () => {
  const timeline = ['3s enter a', '3.1s enter b', '3.2s enter c', '3.3s enter d', '3.9s kill c'];
  const [crash, ...others] = run(quiet('central'), '10s', [...timeline, '8s restart c']).crashes;
  expect(kindsOf(crash)).toEqual(['entered 2', 'undelivered 4', 'waited 3', 'restarted 3', 'reclaimed 4', 'entered 4']);
  expect([crash.isOver, others]).toEqual([true, []]);
});

it('ends the overlaps of a partition when it heals, and begins new ones with the next', () => {
  const split = (atS) => [`${atS}s partition a,b/c,d --for 6s`, `${atS + 4}s enter a`, `${atS + 4}s enter c`];
  expect(run(quiet('central'), '17s', [...split(2), ...split(10)]).overlaps).toMatchObject([
    { count: 1, isOver: true },
    { count: 1, isOver: true },
  ]);
});

it('lets no coordinator wait for the RELEASE of a member whose GRANT is on its way', () => {
  const { state } = run(`${quiet('central')}\ndelay: 150ms`, '5.2s', ['5s enter a']);
  expect(state.mutex.waits).toEqual([{ node: 'a', message: 'GRANT', purpose: 'grant', from: ['d'] }]);
});
