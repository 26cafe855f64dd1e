/** The stories of the lock are the textbook's. `lock.swarm.test.ts` checks each of their sentences against the history. */
import { expect, it } from 'vitest';
import { entriesUpTo } from '../../../../../services/web/views/lock/source.ts';
import { labelNodes } from '../../../../../shared/monitor/steps/node-labels.ts';
import { explainerOf } from '../../../../../shared/monitor/steps/tell.ts';
import { tellEntry } from '../../../../helpers/browser/lock-entries.ts';
import { storeAfter } from '../../../../helpers/browser/simulated-store.ts';
import { expectTrueArithmetic, messagesIn, plain } from '../../../../helpers/sim/stories.ts';

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const askUs = 5e6;
const allAsk = names.map((name) => `${askUs}us enter ${name}`);

const run = (mutex, edits, seed, untilS) =>
  storeAfter(untilS, edits, { scenario: { nodes: 5 }, seed, instead: { mutex } });

function tell(
  { store, cluster },
  episode,
  story = explainerOf(episode).story(episode, labelNodes(store.hello.value.cluster)),
) {
  const [fromUs, toUs] = episode.span;
  const history = cluster.history.filter(({ trueUs }) => trueUs >= fromUs && trueUs <= toUs);
  const sent = messagesIn(cluster.history).filter(
    ({ sentUs, arrivedUs = sentUs, message: { kind } }) =>
      arrivedUs >= fromUs && sentUs <= toUs && !/^(berkeley|bully|ledger|heartbeat)\./.test(kind),
  );
  const entered = history.filter(({ kind }) => kind === 'mutex.entered').map(({ node }) => node);
  return { episode, story, sent, history, entered, texts: story.steps.map(({ text }) => plain(text)) };
}

function tellContention(mutex, seed) {
  const result = run(mutex, allAsk, seed, 7);
  return tell(result, result.store.journal.lastAt('crowd'));
}

/** The arrows that a step adds. */
function arrowsOf({ picture }, i, steps) {
  if (picture.kind === 'ring') return picture.arrows;
  const shownBy = (one) => one?.groups.slice(0, one.count).flatMap(({ arrows }) => arrows) ?? [];
  return shownBy(picture).filter((arrow) => !shownBy(steps[i - 1]?.picture).includes(arrow));
}

/** The steps have each delivered message once, and no message that was not sent. */
function expectRecorded({ story, sent, entered, texts }) {
  const drawn = story.steps.flatMap((step, i, steps) => arrowsOf(step, i, steps).map((arrow) => ({ ...arrow, step })));
  const unused = new Set(sent);
  for (const { from, to, outcome, step } of drawn) {
    const message = [...unused].find(
      (m) =>
        m.from === from &&
        m.to === to &&
        step.text.includes(m.name) &&
        (outcome === 'received') === (m.arrivedUs !== undefined),
    );
    expect(unused.delete(message), step.text).toBe(true);
    expect(message.arrivedUs ?? message.sentUs).toBeGreaterThanOrEqual(message.sentUs);
  }
  expect([...unused].filter(({ arrivedUs }) => arrivedUs !== undefined)).toEqual([]);
  expect(texts.flatMap((text) => /^(\w+) enters/.exec(text)?.[1] ?? [])).toEqual(entered.map((id) => names[id - 1]));
  for (const { picture } of story.steps)
    expect(picture.nodes?.filter(({ state }) => state === 'inside').length ?? 0).toBeLessThanOrEqual(1);
}

/** What the steps say that they subtract from each timestamp. */
const commonPartOf = ({ steps }) => Number(/Lamport clock minus (\d+)/.exec(steps[1].note)[1]);

it.each(['central-lease', 'token-ring', 'ricart-agrawala', 'maekawa'])(
  '%s: all ask at once, and the steps have the recorded messages and entries',
  (mutex) => {
    const told = tellContention(mutex, 1);
    expectRecorded(told);
    expect(told.entered).toHaveLength(5);
    // Messages of one kind need no sum.
    const isSum = mutex !== 'token-ring';
    expect(expectTrueArithmetic(told.story)).toBe(Number(isSum));
    const total = isSum ? `= ${told.sent.length} messages` : `: ${told.sent.length} TOKEN messages`;
    expect(told.story.steps.at(-1).working[0]).toContain(total);
  },
);

it('the coordinator’s queue is always the order of the next entries', () => {
  const { story, entered } = tellContention('central', 2);
  const queues = story.steps.map(({ picture }) => picture.queue.nodes.map(({ id }) => id));
  expect(Math.max(...queues.map(({ length }) => length))).toBeGreaterThanOrEqual(4);
  for (const queue of queues) expect(entered.join()).toContain(queue.join());
});

it('a free coordinator enters before the requests that were still on their way to it', () => {
  const { story, texts } = tellContention('central', 2);
  expect(texts[1]).toBe('master enters as soon as it asks.');
  expect(texts[2]).toBe('kmc, mit, tapmi and sols ask for the lock and send REQUEST to master.');
  expect(story.steps.slice(1, 3).map(({ picture }) => picture.queue.nodes.length)).toEqual([0, 4]);
});

it('a request that is made after a message has arrived is told after that message', () => {
  const result = run('maekawa', [`${askUs}us enter sols`, `${askUs + 20_000}us enter mit`], 1, 6);
  const subject = entriesUpTo(result.store, result.nowUs).find(({ node }) => node === 4);
  const told = tellEntry(result.store, subject, result.nowUs);
  const { story, sent, texts } = tell(result, told.entry, told.tell());
  const indexOf = (pattern) => texts.findIndex((text) => pattern.test(text));
  expect(indexOf(/^sols asks/)).toBe(1);
  expect(indexOf(/GRANT to sols/)).toBe(2);
  expect(indexOf(/^mit asks/)).toBeGreaterThan(2);
  const { time } = sent.find(({ from, name }) => from === 2 && name === 'REQUEST').message;
  expect(story.steps[indexOf(/^mit asks/)].working).toEqual([
    expect.stringContaining(`mit ${time - commonPartOf(story)}`),
  ]);
});

it('each page of a diagram has a bar for the nodes that are inside on it, and for no other', () => {
  const pages = tellContention('maekawa', 2).story.steps.map(({ picture }) => picture);
  expect(new Set(pages.map(({ groups }) => groups[0])).size).toBeGreaterThan(2);
  for (const { diagram, groups } of pages) {
    const marks = groups.flatMap((group) => group.marks).filter(({ what }) => what !== 'ask');
    if (marks.length > 0)
      expect(new Set(diagram.bars.filter(({ kind }) => kind === 'inside').map(({ node }) => node))).toEqual(
        new Set(marks.map(({ node }) => node)),
      );
  }
});

it('the token is with the node that is inside', () => {
  const inside = tellContention('token-ring', 3).story.steps.flatMap(({ picture: { nodes, tokenAt } }) =>
    nodes.filter(({ state }) => state === 'inside').map(({ id }) => id === tokenAt),
  );
  expect(inside).toEqual([true, true, true, true, true]);
});

it('a node that enters has the timestamp that it sent, and defers exactly the later requests', () => {
  const { story, sent, entered } = tellContention('ricart-agrawala', 4);
  for (const [place, id] of entered.entries()) {
    const { picture } = story.steps.find(({ text }) => text.startsWith(`${names[id - 1]} enters`));
    const { time } = sent.find(({ from, name }) => from === id && name === 'REQUEST').message;
    const later = entered.slice(place + 1).sort();
    expect(picture.nodes[id - 1]).toMatchObject({
      caption: expect.stringContaining(`(${time - commonPartOf(story)}, ${id})`),
      detail: later.length === 0 ? '' : `defers REPLY to ${later.join(', ')}`,
    });
  }
});

function tellCrash(mutex, waiter = 'mit') {
  const asks = [`${askUs}us enter kmc`];
  const entry = run(mutex, asks, 5, 6).cluster.history.find(({ kind }) => kind === 'mutex.entered');
  const soonUs = entry.trueUs + 10_000;
  const edits = [...asks, `${soonUs}us enter ${waiter}`, `${soonUs + 20_000}us kill kmc`];
  const result = run(mutex, edits, 5, 11);
  return tell(result, result.store.journal.lastAt('crash'));
}

it.each([
  ['central-lease', 'mit', /took the lock back from kmc/],
  ['central-lease', 'master', /took the lock back from kmc/],
  ['token-ring', 'mit', /created a new one/],
])('%s: entry, crash, wait, recovery and the entry of %s', (mutex, waiter, recovery) => {
  const told = tellCrash(mutex, waiter);
  expectRecorded(told);
  const order = [/^kmc enters/, /^kmc goes down/, /nobody enters/, recovery, new RegExp(`^${waiter} enters`)].map(
    (pattern) => told.texts.findIndex((text) => pattern.test(text)),
  );
  expect(order).not.toContain(-1);
  expect(order).toEqual(order.toSorted((a, b) => a - b));
  const { nodes } = told.story.steps[order[2]].picture;
  expect(nodes.find(({ id }) => id === 1).detail).toMatch(/^(still has the GRANT|TOKEN lost)$/);
});

it('ends with the waiting node if the crash blocks the lock', () => {
  const told = tellCrash('ricart-agrawala');
  expectRecorded(told);
  expect(told.episode.isOver).toBe(false);
  expect(
    told.story.steps
      .at(-1)
      .picture.nodes.slice(0, 2)
      .map(({ state }) => state),
  ).toEqual(['down', 'waits']);
});

it('draws all messages of the holder’s entry before its crash, and none as on its way to it afterwards', () => {
  const { episode, texts } = tellCrash('ricart-agrawala');
  const nodeLabels = labelNodes(names.map((name, i) => ({ id: i + 1, name, role: 'member' })));
  const arrows = explainerOf(episode)
    .figures(episode, nodeLabels, 760)
    .flatMap(({ picture }) => picture.groups.flatMap((group) => group.arrows));
  expect(arrows.filter(({ from, label }) => from === 1 && label === 'REQUEST')).toHaveLength(4);
  expect(arrows.filter(({ to, label }) => to === 1 && label === 'REPLY')).toHaveLength(4);
  expect(texts.join()).not.toMatch(/on its way/);
});

it('names both holders of an overlap, in its headline and in the step in which the second enters', () => {
  const edits = ['2s partition kmc,mit/tapmi,sols,master', '7s enter kmc', '7s enter sols'];
  const result = run('central', edits, 1, 8);
  const { texts } = tell(result, result.store.journal.lastAt('overlap'));
  expect(texts).toContainEqual(expect.stringMatching(/enter.* Now (kmc and sols|sols and kmc) hold the lock/));
  expect(texts.at(-1)).toMatch(/^(kmc and sols|sols and kmc) held the lock at the same time, during a partition/);
});
