/** Every step of an election or a lock agrees with the history of a seeded run. */
import { describe, expect, it } from 'vitest';
import { drawElection } from '../../../../shared/monitor/steps/election/drawn.ts';
import { tellElection } from '../../../../shared/monitor/steps/election/story.ts';
import { labelNodes } from '../../../../shared/monitor/steps/node-labels.ts';
import { explainerOf } from '../../../../shared/monitor/steps/tell.ts';
import { storeAfter } from '../../../helpers/browser/simulated-store.ts';
import { expectTrueArithmetic, messagesIn, plain } from '../../../helpers/sim/stories.ts';
import { clusterOf, journalRun } from '../../../helpers/swarm/journal-run.ts';

const textsOf = ({ steps }) => steps.map(({ text }) => plain(text));

describe('an election', () => {
  function tell(election, edits, seed, untilS = 6.5, stopUsOf = (_, nowUs) => nowUs) {
    const { store, cluster, nameOf, nowUs, state } = storeAfter(untilS, edits, {
      seed,
      instead: { election, mutex: null },
    });
    const steps = store.journal.lastAt('election', nowUs);
    const atUs = stopUsOf(steps, nowUs);
    const lanes = state.nodes.filter(({ role }) => role === 'member').map(({ id, name }) => ({ id, label: name }));
    const story = tellElection(steps, drawElection(steps, atUs, lanes, nameOf, 1_300, 13), atUs, nameOf);
    const sent = messagesIn(cluster.history).filter(
      ({ sentUs, message }) => sentUs >= steps.fromUs && sentUs <= atUs && message.kind.startsWith(`${election}.`),
    );
    return { story, sent, nameOf };
  }

  /** Each arrow is one message of the history, and comes after every message that its sender had received. */
  function expectRecordedGroups({ story, sent, nameOf }) {
    const unused = new Set(sent);
    const drawn = [];
    for (const [i, group] of story.steps[0].picture.groups.entries())
      for (const { from, to, sentUs, endUs, label, outcome } of group.arrows) {
        const message = [...unused].find((m) => m.from === from && m.to === to && m.sentUs === sentUs);
        expect(unused.delete(message), `${label} ${from} ${to}`).toBe(true);
        expect(label).toContain(message.name);
        expect(outcome === 'received' ? endUs : undefined).toBe(message.arrivedUs);
        expect(endUs).toBeGreaterThanOrEqual(sentUs);
        expect(story.steps[i].text).toContain(nameOf(from));
        expect(story.steps[i].picture.count).toBe(i + 1);
        drawn.push({ ...message, step: i });
      }
    expect(drawn.length).toBeGreaterThan(0);
    for (const message of drawn)
      for (const cause of drawn.filter(({ to, arrivedUs }) => to === message.from && arrivedUs <= message.sentUs))
        expect(cause.step).toBeLessThan(message.step);
  }

  const twoCrashes = ['4s kill master', '4s kill mit'];

  it.each([
    ['bully', ['4s kill master'], 1],
    ['bully', twoCrashes, 2],
    ['chang-roberts', twoCrashes, 3],
  ])('%s after %j has the recorded messages, and counts them', (election, edits, seed) => {
    const told = tell(election, edits, seed);
    expectRecordedGroups(told);
    expect(expectTrueArithmetic(told.story)).toBeGreaterThan(0);
    const { text, working } = told.story.steps.at(-1);
    expect(text).toMatch(/^sols won/);
    expect(working[0]).toContain(`= ${told.sent.length} messages`);
    expect(working.at(-1)).toContain(`= ${told.sent.filter(({ arrivedUs }) => arrivedUs).length} messages`);
  });

  it.each([
    [['4s kill master'], 1, '4 initiators × 8 = 32 messages'],
    [twoCrashes, 2, '3 initiators × 6 = 18 messages'],
  ])('the ring after %j has one recorded message in each step of its list', (edits, seed, total) => {
    const { story, sent } = tell('ring', edits, seed);
    const hops = story.steps.filter(({ text }) => text.includes('sends ELECTION'));
    const initiator = hops[0].picture.arrows[0].from;
    const own = sent.filter(({ message }) => message.initiator === initiator);
    const linkOf = ({ from, to }) => `${from} ${to}`;
    expect(hops.map(({ picture }) => picture.arrows.find(({ isFaint }) => !isFaint))).toMatchObject(
      own
        .filter(({ name }) => name === 'ELECTION')
        .map(({ from, to, message }) => ({ from, to, label: `[${message.list.join(', ')}]` })),
    );
    const last = story.steps.at(-1);
    expect(last.picture.arrows.map(linkOf)).toEqual(own.filter(({ name }) => name === 'COORDINATOR').map(linkOf));
    expect(last.picture.nodes.filter(({ state }) => state === 'down')).toHaveLength(edits.length);
    expect(textsOf(story).join()).toContain('skips master (down)');
    expect(expectTrueArithmetic(story)).toBe(3);
    expect(last.working.at(-1)).toBe(total);
    expect(total).toContain(`= ${sent.filter(({ arrivedUs }) => arrivedUs).length} `);
  });

  it.each(['bully', 'ring'])('%s names no winner before it has ended', (election) => {
    const told = tell(election, ['4s kill master'], 4, 6.5, ({ messages }) => messages[2].sentUs);
    if (election === 'bully') expectRecordedGroups(told);
    expect(textsOf(told.story).at(-1)).toContain('had not ended');
    expect(JSON.stringify(told.story)).not.toMatch(/COORDINATOR| won|wins|: leader/);
  });
});

it('an OK that misses its timeout is told as late, and not as missing', () => {
  // With heartbeats, a node goes on waiting for a higher node that it trusts.
  const scenario = { ...clusterOf(), election: { ...clusterOf().election, begins: 'manual' } };
  const run = journalRun(['4s delay master:sols constant:450ms 2s', '4500ms elect sols'], { scenario, spanS: 6 });
  const election = run.journal.lastAt('election', 4.5e6);
  const [{ picture }] = explainerOf(election).figures(election, run.nodeLabels, 800);
  expect(picture.diagram.marks.filter(({ kind }) => kind === 'wait')).toMatchObject([
    { node: 4, does: { kind: 'gets-late-reply', reply: 'OK' } },
  ]);
});

it('a node that enters under Ricart-Agrawala is drawn with the replies that it defers', () => {
  const asks = ['kmc', 'mit', 'tapmi', 'sols', 'master'].map((name) => `5s enter ${name}`);
  const { store, cluster, nameOf } = storeAfter(7, asks, {
    scenario: { nodes: 5 },
    seed: 4,
    instead: { mutex: 'ricart-agrawala' },
  });
  const crowd = store.journal.lastAt('crowd');
  const { steps } = explainerOf(crowd).story(crowd, labelNodes(store.hello.value.cluster));
  const entered = cluster.history.filter(({ kind }) => kind === 'mutex.entered').map(({ node }) => node);
  const deferred = entered.map((id) => {
    const { picture } = steps.find(({ text }) => text.startsWith(`${nameOf(id)} enters`));
    return (picture.nodes.find((node) => node.id === id).detail.match(/\d+/g) ?? []).map(Number);
  });
  expect(entered).toHaveLength(5);
  expect(deferred).toEqual(entered.map((_, place) => entered.slice(place + 1).toSorted()));
});
