/** Every lesson finishes in a browser tab, shows the numbers of its run, and has a sheet. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseUrlState } from '../../../../services/web/data/state/url-state.ts';
import { discussions } from '../../../../services/web/lessons/discussions.ts';
import { lessons } from '../../../../services/web/lessons/index.ts';
import { writeSheet } from '../../../../services/web/lessons/sheet.ts';
import { happenedBefore } from '../../../../shared/algorithms/logical-clocks/vector.ts';
import { answersOf, inTab, play } from '../../../helpers/sim/lesson-play.ts';

const lessonOf = (wanted) => lessons.find(({ name }) => name === wanted);
const painter = { draw: (picture) => JSON.stringify(picture), styles: '' };
const answers = {
  asymmetry: ['about half of it'],
  holdover: ['a wider bound'],
  jump: ['not at all', '20 to 400 ms'],
  frozen: ['they keep their pace'],
  'logical-time': ['yes', '6', 'no', 'neither'],
  leader: ['sols (id 4)'],
  pause: ['sols (id 4)'],
  bully: ['28'],
  ring: ['p5', '10'],
  worst: ['13 to 24'],
  split: ['two'],
  majority: ['one'],
  crowd: ['at least the total hold time'],
  token: ['p3', 'no'],
  permission: ['8', 'sols (id 4)'],
  lease: ['it is rejected'],
};

it.each(lessons)('$title: gives the expected answers, which its sheet has only in the key', (lesson) => {
  const steps = play(lesson, inTab(lesson));
  expect(answersOf(steps)).toEqual(answers[lesson.name]);
  const [handout, key] = writeSheet(lesson, steps, painter).replaceAll('\u00a0', ' ').split('<section class="key">');
  expect(handout.match(/class="options"/g)).toHaveLength(answers[lesson.name].length);
  // Their second question has no picture of its own, and the one before it shows the first answer.
  const bare = ['jump', 'ring'].includes(lesson.name) ? 1 : 0;
  expect(handout.match(/<figure>/g)).toHaveLength(answers[lesson.name].length - bare);
  expect(handout).not.toContain('Answer');
  const questions = steps.filter(({ options }) => options);
  for (const { prediction, option } of discussions[lesson.name].mistakes) {
    expect(questions[prediction - 1].options.map((one) => one.replaceAll('\u00a0', ' '))).toContain(option);
    expect(option).not.toBe(answers[lesson.name][prediction - 1]);
    expect(key).toContain(`wrong answer is “${option}”`);
  }
  expect([...key.matchAll(/Answer: <strong>(.*?)</g)].map(([, answer]) => answer)).toEqual(answers[lesson.name]);
});

it('gives the question about L(h) the timestamps that it needs, but not its answer', () => {
  const lesson = lessonOf('logical-time');
  const sheet = writeSheet(lesson, play(lesson, inTab(lesson)), painter);
  const [, figure] = /What is L\(h\)\?.*?<figure>(.*?)<\/figure>/s.exec(sheet);
  expect(sheet).not.toContain('h: 6');
  expect(JSON.parse(figure).marks.map(({ text }) => text)).toEqual(expect.arrayContaining(['d: 3', 'g: 5', 'h']));
});

it('leads to the assignment of its own algorithm', () => {
  expect(['token', 'majority'].map((name) => lessonOf(name).assignment)).toEqual(['token-ring', 'majority-election']);
});

it('has questions to discuss for each lesson, and for no other', () => {
  expect(Object.keys(discussions)).toEqual(lessons.map(({ name }) => name));
});

it('escapes the texts of a sheet', () => {
  const steps = [
    { text: 'Who wins?', options: ['<b>'] },
    { text: '<b> won.', answer: '<b>' },
  ];
  const sheet = writeSheet(lessonOf('leader'), steps, painter);
  expect(sheet).toContain('Who wins?');
  expect(sheet).not.toContain('<b>');
});

it.each(['jump', 'frozen', 'leader', 'pause', 'split', 'majority', 'crowd', 'permission', 'worst'])(
  'opens the old URL #story=%s',
  (name) => {
    expect(lessons.map((lesson) => lesson.name)).toContain(parseUrlState(`#view=room&story=${name}`).lesson);
  },
);

describe('the steps show what the nodes really sent and computed', () => {
  function run(name) {
    const cluster = inTab(lessonOf(name));
    const steps = play(lessonOf(name), cluster);
    const plain = (texts) => texts.map((text) => text.replaceAll('\u00a0', ' '));
    const labelsOf = ({ picture }) => [
      ...(picture?.arrows ?? []).map(({ label }) => label),
      ...(picture?.marks ?? []).map(({ text }) => text),
    ];
    return {
      steps,
      labels: plain(steps.flatMap(labelsOf)),
      working: plain(steps.flatMap(({ working }) => working ?? [])),
      history: cluster.history(),
      received: (kind) =>
        cluster.history().filter((event) => event.kind === 'message.received' && event.message.kind === kind),
    };
  }

  it.each(['leader', 'bully'])('%s: each message of Bully has a rule, whose picture shows that message', (name) => {
    const { steps } = run(name);
    for (const [words, label, isUpwards] of [
      ['sends ELECTION', 'ELECTION', true],
      ['answers OK.', 'OK', false],
      ['sends COORDINATOR', 'COORDINATOR', false],
    ] as const) {
      const { arrows } = steps.find(({ rule }) => rule?.includes(words)).picture;
      const shown = arrows.filter(({ isFaint, outcome }) => !isFaint && outcome === 'received');
      expect(shown.length).toBeGreaterThan(2);
      for (const arrow of shown) expect([arrow.label, arrow.to > arrow.from]).toEqual([label, isUpwards]);
    }
  });

  it('leader and bully: the same rules, in the order of the chapter', () => {
    const [leader, bully] = [run('leader'), run('bully')].map(({ steps }) => steps.flatMap(({ rule }) => rule ?? []));
    expect(leader.slice(0, 4)).toEqual(bully);
    const chapter = readFileSync('docs/3-elections.md', 'utf8');
    for (const number of [2, 3, 4]) expect(chapter).toContain(`${number}. ${bully[number - 1]}`);
  });

  it('frozen: the picture of the exclusion has the offset that its text names', () => {
    const { steps, history } = run('frozen');
    const { text, picture } = steps.find(({ rule }) => rule?.includes('excludes'));
    const { us, text: label } = picture.rows.find((row) => row.label === 'kmc');
    expect(us / 1_000).toBeCloseTo(history.find(({ kind }) => kind === 'berkeley.excluded').offset / 1_000, 0);
    expect(text).toContain(label.split(',')[0]);
  });

  it('leader: each node starts before an ELECTION reaches it, as the text says', () => {
    const { arrows } = run('leader').steps.find(({ text }) => text.includes('before any ELECTION')).picture;
    for (const id of [2, 3, 4]) {
      const startUs = Math.min(...arrows.filter(({ from, to }) => from === id && to > id).map(({ sentUs }) => sentUs));
      const arrivals = arrows.filter(({ from, to }) => to === id && from < id).map(({ endUs }) => endUs);
      expect(arrivals.map((atUs) => atUs > startUs)).toEqual(Array(id - 1).fill(true));
    }
  });

  it('pause: why two terms have one number, and which is newer', () => {
    const { steps, working } = run('pause');
    expect(steps.at(-1).text).toContain('has not seen the other term 2');
    expect(working).toEqual(['master’s term 2 is newer than sols’s term 2, because id 5 > id 4']);
  });

  it('crowd: the queue is the order of the next entries', () => {
    const { steps, history } = run('crowd');
    const entered = history.filter(({ kind }) => kind === 'mutex.entered').map(({ node }) => node);
    const { queue } = steps.find(({ picture }) => picture?.queue).picture;
    expect(queue.nodes.map(({ id }) => id)).toEqual(entered.slice(1));
  });

  it('token: the passes for which each node waits', () => {
    expect(run('token').working).toEqual(['p3: 2 passes', 'p5: 4 passes']);
  });

  it('ring: the lists', () => {
    const { labels, working, received } = run('ring');
    const lists = received('ring.election').map(({ message }) => `[${message.list.join(', ')}]`);
    expect([...new Set(labels.flatMap((label) => label.match(/\[.*/) ?? []))]).toEqual([...new Set(lists.slice(-5))]);
    expect(working).toContain('max(2, 3, 4, 5, 1) = 5');
  });

  it('asymmetry: the readings, the round-trip time and the error', () => {
    const { working, received } = run('asymmetry');
    expect(received('cristian.reply').map(({ message }) => message.clock)).toEqual([530_000, 5_530_000]);
    expect(working).toEqual([
      'RTT = T1 − T0 = 220 − 200 = 20 ms',
      'new time = Ts + RTT / 2 = 530 + 20 / 2 = 540 ms',
      'RTT / 2 = 20 / 2 = 10 ms',
      'Ts + RTT / 2 = 5530 + 40 / 2 = 5550 ms',
      '(10 − 30) / 2 = −10 ms',
    ]);
  });

  it('jump: the sum, the mean and the adjustments', () => {
    const { steps, working, received } = run('jump');
    expect(working[0]).toBe('mean = (8 + (−4) + 14 + (−3) + 0) / 5 = 15 / 5 = +3 ms');
    const sent = received('berkeley.adjust').slice(0, 4);
    const adjustments = sent.map(({ node, message: { by } }) => ({
      node,
      effect: `${by < 0 ? '−' : '+'}${Math.abs(by) / 1_000}\u00a0ms`,
    }));
    const { marks } = steps.find(({ rule }) => rule?.includes('ADJUST')).picture.diagram;
    expect(marks).toEqual(expect.arrayContaining(adjustments.map((one) => expect.objectContaining(one))));
    expect(working.at(-2)).toBe('mean = (0 + 0 + 0 + 0) / 4 = 0 / 4 = 0 ms');
  });

  it('jump: the slew rate gives the measured distance', () => {
    const { steps, working } = run('jump');
    const [computed, measured] = [working.at(-1), steps.at(-1).text].map((text) => Number(/(\d+)\sms/.exec(text)[1]));
    expect(computed).toBe(measured);
  });

  it.each([
    ['jump', 0, 'is left out'],
    ['jump', 1, '50 ms per second'],
    ['frozen', 0, 'is left out'],
    ['pause', 0, 'cannot tell a pause from a crash'],
    ['ring', 0, 'highest id'],
    ['ring', 1, 'once around the ring'],
    ['worst', 0, 'COORDINATOR'],
    ['split', 0, 'nodes it can reach'],
    ['majority', 0, 'steps down unless'],
    ['permission', 1, 'smaller timestamp'],
    ['lease', 0, 'at least the highest'],
  ])('%s: the reader of question %i has been told “%s”', (name, index, fact) => {
    const { steps } = run(name);
    const seen = steps.slice(0, steps.indexOf(steps.filter(({ options }) => options)[index]) + 1);
    expect(seen.flatMap(({ rule, text }) => [rule, text]).join()).toContain(fact);
  });

  it.each(['jump', 'frozen'])('%s: the rule that answers the first question is its next headline', (name) => {
    const { steps } = run(name);
    const index = steps.findIndex(({ options }) => options);
    expect([steps[index].rule, steps[index + 1].rule]).toEqual([undefined, expect.stringContaining('left out')]);
  });

  it('logical-time: the clock readings and the calculations', () => {
    const { labels, working, received } = run('logical-time');
    expect(received('berkeley.poll')[0].clockUs).toBe(480_000);
    expect([...new Set(labels.filter((label) => label.endsWith('ms')))]).toEqual(['a: 500 ms', 'c: 480 ms']);
    expect(working).toEqual([
      'a → c → d → h',
      'L(a) = 0 + 1 = 1',
      'L(b) = 1 + 1 = 2',
      'L(c) = max(0, 1) + 1 = 2',
      'L(h) = max(5, 3) + 1 = 6',
      'V(h) = max((0, 2, 3), (2, 0, 1)) + (0, 0, 1) = (2, 2, 4)',
      'V(c) = (1, 0, 1) < (2, 2, 4) = V(h)',
      'V(d) has the larger entry for p1: 2 > 0',
      'V(f) has the larger entry for p2: 2 > 0',
    ]);
  });

  it('logical-time: its small vectors order the events as the vectors of the nodes do', () => {
    const { steps, history } = run('logical-time');
    const marks = steps.findLast(({ picture }) => picture).picture.marks.toSorted((a, b) => a.atUs - b.atUs);
    const real = history.filter(({ kind }) => kind.startsWith('message.')).slice(0, 8);
    expect(marks.map(({ node }) => node)).toEqual(real.map(({ node }) => node));
    const orderOf = (vectors) => vectors.map((a) => vectors.map((b) => happenedBefore(a, b)));
    expect(orderOf(marks.map(({ text }) => text.match(/\d+/g).map(Number)))).toEqual(
      orderOf(real.map(({ vector }) => vector)),
    );
  });

  it('permission: the timestamps, of which the smaller enters first', () => {
    const { labels, working, received } = run('permission');
    const stamps = [
      ...new Set(received('ricart-agrawala.request').map(({ from, message }) => `(${message.time}, ${from})`)),
    ];
    expect(new Set(labels.filter((label) => label.startsWith('REQUEST')))).toEqual(
      new Set(stamps.map((stamp) => `REQUEST ${stamp}`)),
    );
    expect(working).toContain(stamps.slice(1, 3).sort().join(' < '));
  });
});
