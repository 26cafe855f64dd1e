import { describe, expect, it } from 'vitest';
import {
  appendToLog,
  entriesAbout,
  type LogEntry,
  maxLogLength,
} from '../../../../../services/web/data/history/log.ts';

const entry = (id: number, topic: string, routine = false): Omit<LogEntry, 'times'> => ({
  id,
  atUs: id,
  topic,
  text: `${topic} ${id}`,
  tone: 'plain',
  ...(routine ? { routine: true as const } : {}),
});
const all = (...entries: ReturnType<typeof entry>[]): readonly LogEntry[] =>
  entries.reduce<readonly LogEntry[]>((log, e) => appendToLog(log, e), []);

describe('the log', () => {
  it('is newest first', () => expect(all(entry(1, 'a'), entry(2, 'b')).map((e) => e.id)).toEqual([2, 1]));

  it('counts a repeated routine entry, and moves it so that the log stays in order of time', () => {
    const log = all(entry(1, 'round', true), entry(2, 'read', true), entry(3, 'round', true));
    expect(log.map((e) => [e.id, e.text, e.times])).toEqual([
      [1, 'round 3', 2],
      [2, 'read 2', 1],
    ]);
  });

  it('starts a new count after a notable entry', () => {
    const log = all(entry(1, 'round', true), entry(2, 'down'), entry(3, 'round', true), entry(4, 'round', true));
    expect(log.map((e) => [e.topic, e.times])).toEqual([
      ['round', 2],
      ['down', 1],
      ['round', 1],
    ]);
  });

  it('gives each view its own events, and those that concern all views', () => {
    const log = all(
      ...['1.cristian.read', '2.mutex.entered', '3.election.elected', 'change.clock down'].map((topic, i) =>
        entry(i, topic),
      ),
    );
    const ids = (['clock', 'election', 'lock'] as const).map((part) => entriesAbout(log, part).map(({ id }) => id));
    expect(ids).toEqual([
      [3, 0],
      [3, 2],
      [3, 1],
    ]);
  });

  it('never merges notable entries', () => expect(all(entry(1, 'down'), entry(2, 'down'))).toHaveLength(2));

  it('drops the oldest entries', () => {
    const log = all(...Array.from({ length: maxLogLength + 9 }, (_, i) => entry(i, 'a')));
    expect(log).toHaveLength(maxLogLength);
    expect(log[0]?.id).toBe(maxLogLength + 8);
  });
});
