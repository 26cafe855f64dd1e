/** Tests the quiz questions. The first matching event after a question decides its answer. */

import { describe, expect, it } from 'vitest';
import type { StateView } from '../../../../../services/console/protocol/live-frames.ts';
import { type Question, questions } from '../../../../../services/web/analysis/questions.ts';
import { setCatalogue } from '../../../../../services/web/text/algorithms.ts';
import { catalogue } from '../../../../../shared/node/catalogue.ts';
import { event, nodeView, stateView } from '../frames.ts';

setCatalogue(catalogue);

const named = (title: string): Question => questions.find((question) => question.title === title) ?? expect.fail();
const nameOf = (id: unknown): string => (id === 1 ? 'kmc' : 'mit');
const three = (leader: string, rest: Partial<StateView> = {}): StateView =>
  stateView({
    leader,
    nodes: ['kmc', 'mit', 'tapmi'].map((name) => nodeView(name)),
    mutex: { algorithm: 'raymond', holders: [], entries: 0 },
    ...rest,
  });

it('asks only questions that fit the current state', () => {
  const leaderless = stateView({ leader: null, spreadUs: null });
  expect(questions.filter((question) => question.ask(leaderless) !== undefined)).toEqual([]);
  for (const question of questions) expect(question.ask(three('tapmi'))?.options.length, question.title).toBeGreaterThan(1);
});

describe('an answer', () => {
  it('is known only when another node leads', () => {
    const { answer, ask } = named('Who leads next?');
    expect(ask(three('tapmi'))?.options).toEqual(['kmc', 'mit']);
    const elected = (node: number, leader: number) => event(node, 'election.elected', { node, leader });
    expect(answer(three('tapmi'), three('tapmi'), [], nameOf)).toBeUndefined();
    expect(answer(three('mit'), three('mit'), [elected(2, 2), elected(1, 2)], nameOf)).toBeUndefined();
    // No other node follows yet, so the snapshot has no leader.
    expect(answer(three('mit'), { ...three('mit'), leader: null }, [elected(2, 2), elected(1, 1)], nameOf)?.is).toBe('kmc');
  });

  it('is the node that entered first', () => {
    const events = [
      event(1, 'mutex.requested'),
      event(2, 'mutex.entered', { node: 1, waited: 900 }),
      event(3, 'mutex.entered', { node: 2, waited: 1 }),
    ];
    expect(named('Who is inside next?').answer(three('mit'), three('mit'), events, nameOf)?.is).toBe('kmc');
  });

  it('is one of the options', () => {
    const jump = event(1, 'clock.fault', { fault: 'step', by: 500_000 });
    const question = named('How far apart?');
    for (const spreadUs of [200, 4_000, 90_000, 480_000]) {
      expect(question.answer(three('mit'), three('mit', { spreadUs }), [jump, event(4_000, 'clock.status')], nameOf)).toBeUndefined();
      const outcome = question.answer(three('mit'), three('mit', { spreadUs }), [jump, event(5_100, 'clock.status')], nameOf);
      expect(question.ask(three('mit'))?.options).toContain(outcome?.is);
    }
  });
});
