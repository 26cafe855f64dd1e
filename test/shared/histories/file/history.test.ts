/** The history file: its marker, its errors, and the migration of version 1. */
import { describe, expect, it } from 'vitest';
import { writeHistory } from '../../../../shared/histories/file/history.ts';
import { readHistory } from '../../../../shared/histories/file/history-reader.ts';
import { scenarioRunRecord } from '../../../../shared/histories/file/run-record.ts';
import { checkReplay, replayOf } from '../../../../shared/histories/replay/replay.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { checkRun } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { parseHistory } from '../../../helpers/released-history.ts';

const named = (name) => runScenario(scenarios.find((scenario) => scenario.name === name));
const recordOf = (run) => scenarioRunRecord(run, checkRun(run), { release: '0.2.0', runtime: 'simulator', seed: 1 });
const textOf = (lines) => lines.map((line) => `${JSON.stringify(line)}\n`).join('');
const errorOf = (text) => readHistory(text, 'h.jsonl').error;
const verdictsOf = (text) =>
  Object.fromEntries(checkReplay(replayOf(parseHistory(text))).verdicts.map(({ rule, verdict }) => [rule, verdict]));

// JSON has no negative zero.
const original = named('lab-sheet-average');
const run = { ...original, history: JSON.parse(JSON.stringify(original.history)) };
const written = writeHistory({ run: recordOf(run) }, run.history);
const [first, ...rest] = written
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line));

describe('a written history', () => {
  it('has one event a line, with the marker and the run record in the first', () => {
    expect(first).toMatchObject({ format: 'lockstep-history', version: 7, run: { release: '0.2.0' } });
    expect([first, ...rest]).toMatchObject(run.history);
  });

  it('is read back unchanged', () => {
    const file = parseHistory(written);
    expect([file.run, file.events]).toEqual([recordOf(run), run.history]);
  });

  it('keeps every setting of every scenario', () => {
    for (const scenario of scenarios) {
      const record = scenarioRunRecord(
        { ...run, scenario },
        { expectations: [] },
        { release: '0.2.0', runtime: 'simulator', seed: 1 },
      );
      expect(parseHistory(writeHistory({ run: record }, run.history.slice(0, 1))).run).toEqual(record);
    }
  });

  it.each([{ waitsForMembers: 'on' }, { minAnswerWithin: '400ms' }])('keeps %j', (election) => {
    const live = runScenario(readScenario({ lockstep: 5, name: 'live', span: '1s', election }).scenario);
    const text = writeHistory({ run: recordOf(live) }, live.history);
    expect(parseHistory(text).run).toEqual(recordOf(live));
  });

  it('can be sorted by another program', () =>
    expect(parseHistory(textOf([...rest, first])).run).toEqual(recordOf(run)));

  it.each([
    ['a drift beyond what the wire allows', { nodes: { a: { drift: '2000000ppm' }, b: null } }],
    ['a negative duration', { tuning: { berkeley: { gamma: '-1ms' } } }],
  ])('opens if its scenario has %s', (_, fields) => {
    const odd = runScenario(readScenario({ lockstep: 1, name: 'odd', span: '1s', ...fields }).scenario);
    expect(parseHistory(writeHistory({ run: recordOf(odd) }, odd.history)).events).toHaveLength(odd.history.length);
  });

  it('can have more nodes than the wire allows', () => {
    const nodes = Object.fromEntries(Array.from({ length: 66 }, (_, i) => [`n${i}`, null]));
    const large = runScenario(readScenario({ lockstep: 1, name: 'large', nodes, span: '1s' }).scenario);
    expect(large.history.find(({ kind }) => kind === 'berkeley.round-finished').averaged).toHaveLength(66);
    expect(parseHistory(writeHistory({ run: recordOf(large) }, large.history)).events).toHaveLength(
      large.history.length,
    );
  });
});

describe('an error names its cause', () => {
  it('for a later version, whatever follows the marker', () =>
    expect(errorOf('{"format":"lockstep-history","version":8}\nnot JSON')).toBe(
      'h.jsonl, line 1: this history has format version 8, but this Lockstep reads versions 1 to 7. Update Lockstep to open it.',
    ));

  it.each([
    [
      'a version that is not a number',
      [{ ...first, version: '3' }],
      'the format version of this history is "3"; expected a number from 1 to 7',
    ],
    [
      'another format',
      [{ format: 'lockstep-state', version: 3 }],
      'the format of this file is "lockstep-state"; expected "lockstep-history"',
    ],
    ['a saved run', [{ scenario: 'split-classic', edits: [] }], 'this is a saved run, not a history'],
    ['a negative time', [first, { ...rest[0], trueUs: -1 }], 'trueUs: Too small'],
    ['a command without its verb', [first, { ...rest[0], kind: 'command.given' }], 'command.given: verb'],
    ['two histories in one file', [first, ...rest.slice(0, 2), first], 'line 4: a second history begins here'],
    ['a missing run record', [{ ...first, run: undefined }], 'line 1: the run record is not valid (run:'],
    [
      'a wrong setting',
      [{ ...first, run: { ...first.run, config: { ...first.run.config, clock: 'ntp' } } }],
      '(run.config.clock:',
    ],
    [
      'an unknown kind',
      [first, { ...rest[0], kind: 'constructor' }],
      'line 2: this is not a history event as written by run --history (unknown kind',
    ],
    [
      'a kind of version 1 in a later one',
      [first, { ...rest[0], kind: 'mutex.asked-again', request: 1, of: [1] }],
      'unknown kind mutex.asked-again',
    ],
  ])('for %s', (_, lines, error) => expect(errorOf(textOf(lines))).toContain(error));

  it('for a version 2 file in which one clock segment is damaged', () => {
    const damaged = run.history.findIndex(({ kind }) => kind === 'clock.line');
    const text = textOf(run.history.with(damaged, { ...run.history[damaged], frequencyPpm: undefined }));
    expect(errorOf(text)).toMatch(new RegExp(`line ${damaged + 1}: .*clock.line: frequencyPpm`));
  });
});

describe('version 1', () => {
  const { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid } = first;
  const stamps = { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid };
  const line = { ...run.history.find(({ kind }) => kind === 'clock.line'), frequencyPpm: undefined };
  const term = { number: 2, node: 5, incarnation: 1 };
  const token = { epoch: term, hop: 3, count: 4 };
  const asked = { incarnation: 1, request: 7 };
  const choice = { number: 1, election: 'ring', mode: 'classic', clock: 'cristian', mutex: null };

  it.each([
    [{ kind: 'bully.ok', number: 2, floor: 1 }, { highest: 1 }],
    [{ kind: 'central-lease.renew', ...asked, term, count: 3 }, { epoch: term }],
    [{ kind: 'lamport.request', ...asked, timestamp: 130, again: true }, { time: 130 }],
    [{ kind: 'raymond.token', start: 1, token }, token],
    [{ kind: 'suzuki-kasami.token', start: 1, token: { ...token, served: [], queue: [] } }, token],
    [{ kind: 'mutex.census', term, number: 1 }, { kind: 'mutex.locate' }],
    [
      {
        kind: 'mutex.report',
        term,
        number: 1,
        incarnation: 1,
        requested: 0,
        served: 0,
        epoch: null,
        hop: 0,
        to: null,
        whose: 'none',
        start: 1,
      },
      {},
    ],
    [{ kind: 'mutex.awaited', ...asked, on: 2 }, {}],
    [
      { kind: 'node.switch', ...choice, since: { election: 1, clock: 1, mutex: 1 }, term, opens: true },
      { discipline: 'offset' },
    ],
  ])('keeps the fields of %j and adds %j', (message, added) => {
    const file = parseHistory(textOf([line, { ...stamps, kind: 'message.sent', to: 2, message }]));
    expect(file.events[1].message).toEqual({ ...message, ...added });
    // The web UI saves migrated events under the version that they came from.
    expect(parseHistory(writeHistory(file, file.events))).toEqual(file);
  });

  it('keeps its switches and the events that no later version has', () => {
    const events = [
      line,
      { ...stamps, kind: 'node.switched', ...choice, generation: 1 },
      { ...stamps, kind: 'mutex.asked-again', request: 1, of: [2] },
    ];
    expect(parseHistory(textOf(events)).events).toEqual([
      { ...line, frequencyPpm: 0 },
      { ...events[1], discipline: 'offset' },
      events[2],
    ]);
  });

  it('is validated too', () =>
    expect(
      errorOf(textOf([line, { ...stamps, kind: 'message.sent', to: 2, message: { kind: 'raymond.token', token: 5 } }])),
    ).toContain('line 2'));
});

it('a file that was truncated while a node waits is checked up to its last event', () => {
  const turns = runScenario(
    readScenario({
      lockstep: 1,
      name: 'long',
      nodes: 2,
      election: 'bully',
      mutex: 'lamport',
      span: '20s',
      expect: { entries: 5 },
    }).scenario,
  );
  const lines = writeHistory({ run: recordOf(turns) }, turns.history).split('\n');
  const file = parseHistory(
    lines.slice(0, turns.history.findIndex(({ kind }) => kind === 'mutex.requested') + 1).join('\n'),
  );
  expect(file.run.caveats).toEqual([
    `the file has ${file.events.length} events, but was written with ${turns.history.length}`,
  ]);
  expect(checkReplay(replayOf(file))).toMatchObject({ held: true, expectations: [] });
});

describe('a real bug', () => {
  const turns = named('mutual-exclusion-ricart-agrawala');
  const overlapping = turns.history.toSpliced(
    turns.history.findIndex(({ kind }) => kind === 'mutex.exited'),
    1,
  );
  const record = recordOf(turns);

  it('is a bug in a history that has its configuration', () =>
    expect(verdictsOf(writeHistory({ run: record }, overlapping))['mutex.exclusion']).toBe('bug'));

  it.each([
    ['has no configuration', textOf(overlapping)],
    [
      'lost events',
      writeHistory({ run: { ...record, caveats: ['one event of mit was never received'] } }, overlapping),
    ],
    ['begins after the start', writeHistory({ run: record }, overlapping.slice(1))],
  ])('is inconclusive in a history that %s', (_, text) =>
    expect(verdictsOf(text)['mutex.exclusion']).toBe('inconclusive'),
  );

  it('is a bug in an old history if no setting could explain it', () => {
    const last = run.history.findLastIndex(({ kind }) => kind === 'clock.line');
    const backwards = run.history
      .with(last, { ...run.history[last], ratePpm: 0 })
      .concat({ ...run.history[last], errorUs: run.history[last].errorUs - 5_000 });
    expect(verdictsOf(textOf(backwards))['clock.monotonic']).toBe('bug');
  });
});
