/** The commands stream a history. Their output must equal that of the library, which holds the whole history. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { version } from '../../../../services/common/package.ts';
import { withHistoryStream } from '../../../../services/lab/history/history-stream.ts';
import { checkStream, planStream } from '../../../../services/lab/history/replay-stream.ts';
import { startPlayback } from '../../../../services/lab/runner/play.ts';
import { loadScenario } from '../../../../services/lab/runner/scenario-argument.ts';
import { writeHistory } from '../../../../shared/histories/file/history.ts';
import { readHistory } from '../../../../shared/histories/file/history-reader.ts';
import { scenarioRunRecord } from '../../../../shared/histories/file/run-record.ts';
import { checkReplay, replayOf } from '../../../../shared/histories/replay/replay.ts';
import { isNote } from '../../../../shared/runtime/history.ts';
import { checkRun, verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { figuresOf } from '../../../../shared/simulation/report/figures.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { readReleased, releasedFiles } from '../../../helpers/released-files.ts';
import { lockstep, temporaryFolder } from '../../../helpers/run-command.ts';
import { formatRunReport } from '../../../helpers/run-report.ts';

function write(name, content) {
  const path = join(temporaryFolder(), name);
  writeFileSync(path, content);
  return path;
}

const scenarioFile = (body) => write('s.yaml', `lockstep: 2\nname: streamed\nnodes: 3\n${body}`);
const eventful = `election: bully
span: 9s
loss: 1%
timeline: [2s switch --mutex raymond, 3s kill tapmi 2s, 6s pause mit 1s, 8s kill mit]
expect: { leader: kmc, leaders: 3, entries: 99, messages: { election: 1 }, clocks: { all: 1s } }`;

function historyOf(run) {
  const record = scenarioRunRecord(run, checkRun(run), {
    release: version,
    runtime: 'simulator',
    seed: run.scenario.seed,
  });
  return writeHistory({ run: record }, run.history);
}

/** A task that is interrupted at its nth pause. */
function interruptedTask(pauses) {
  const interrupt = new AbortController();
  let count = 0;
  return {
    signal: interrupt.signal,
    show: () => undefined,
    shouldPause: () => true,
    pause: async () => ++count === pauses && interrupt.abort(),
  };
}

describe('run', () => {
  it.each([
    ['faults, a switch and unmet expectations', () => scenarioFile(eventful)],
    ['a switch without a lock', () => scenarioFile('election: bully\nspan: 4s\ntimeline: [2s switch --election ring]')],
    ['no time', () => scenarioFile('span: 0s')],
    ['a manual election and a lab sheet', () => 'bully-10-crashed'],
    ['expectations that read the whole history', () => 'cristian-devices'],
  ])('with %s gives the report, the JSON and the file of the collected run', async (_, nameOf) => {
    const [name, path] = [nameOf(), join(temporaryFolder(), 'h.jsonl')];
    const run = runScenario(loadScenario(name));
    const result = checkRun(run);
    const report = formatRunReport(run, result, { withTranscript: true, stamps: true });
    const { out, code } = await lockstep('run', name, '--stamps', '--history', path);
    expect([out.split('\n').slice(2, -1), code]).toEqual([report, result.held ? 0 : 1]);
    expect(readFileSync(path, 'utf8')).toBe(historyOf(run));
    const json = {
      scenario: run.scenario.name,
      world: 'simulator',
      seed: run.scenario.seed,
      events: run.history.length,
      ...result,
      expectations: result.expectations.map(({ says, met, instead }) => ({ says, met, instead })),
    };
    expect((await lockstep('run', name, '--json')).out).toBe(`${JSON.stringify(json)}\n`);
  });

  it('is refused at once if its nodes cannot fit into memory', async () => {
    const scenario = write('s.yaml', 'lockstep: 2\nname: huge\nnodes: 9999\nelection: bully\nspan: 250ms');
    expect(await lockstep('run', scenario)).toMatchObject({
      code: 2,
      err: expect.stringContaining('its nodes need about'),
    });
  });

  it('is refused if its history cannot fit on the disk', async () => {
    const scenario = write('s.yaml', 'lockstep: 2\nname: huge\nnodes: 9999\nspan: 1000h');
    const oldHistory = '{"format":"lockstep-history"}';
    const path = write('h.jsonl', oldHistory);
    expect(await lockstep('run', scenario, '--history', path)).toMatchObject({
      code: 2,
      err: expect.stringMatching(/needs at least .* GB free/),
    });
    expect(readFileSync(path, 'utf8')).toBe(oldHistory);
  });

  it('that is interrupted has the events of a shorter run', async () => {
    const scenario = loadScenario(scenarioFile('election: bully\nmutex: lamport\nspan: 1h'));
    const events = [];
    const playback = await startPlayback(
      scenario,
      { on: 'simulator', seed: scenario.seed, vectors: true },
      interruptedTask(2),
    );
    const { interruptedAfter } = await playback.play((event) => events.push(event));
    expect(interruptedAfter).toBeLessThan(scenario.span);
    expect(events).toEqual(runScenario({ ...scenario, span: interruptedAfter }).history);
  });
});

const histories = [
  ...releasedFiles('*/history-*.jsonl').map((name) => [name, () => readReleased(name)]),
  ['a history of version 3', () => historyOf(runScenario(loadScenario(scenarioFile(eventful))))],
];

/**
 * Adds a note that the node of the middle line fell silent, at that line's time, and removes the node's later events.
 */
function withSilentNode(lines) {
  const middle = Math.floor(lines.length / 2);
  const { seq, node, incarnation, trueUs, lamport, vector, hybrid } = JSON.parse(lines[middle]);
  const note = JSON.stringify({
    seq,
    node,
    incarnation,
    trueUs,
    clockUs: null,
    lamport,
    vector,
    hybrid,
    kind: 'node.silent',
  });
  return lines.toSpliced(middle, 0, note).filter((line, i) => i <= middle + 1 || JSON.parse(line).node !== node);
}

const edits = {
  unchanged: (lines) => lines,
  reversed: (lines) => lines.toReversed(),
  'without its beginning': (lines) => lines.slice(Math.floor(lines.length / 3)),
  'without stops': (lines) => lines.filter((line) => !line.includes('"node.stopped"')),
  'with a silent node': withSilentNode,
};

describe.each(histories)('%s', (_, textOf) => {
  it('is replayed and measured as in memory, whatever the order and the gaps of its lines', async () => {
    const lines = textOf().trimEnd().split('\n');
    for (const [name, edit] of Object.entries(edits)) {
      const text = edit(lines).join('\n');
      const path = write('h.jsonl', text);
      const { file } = readHistory(text, path);
      const replay = replayOf(file);
      const result = checkReplay(replay);
      // The notes of a pause are checked, so the run has them already.
      const history = [...new Set([...replay.run.history, ...file.events.filter(({ kind }) => isNote(kind))])].sort(
        (a, b) => a.trueUs - b.trueUs,
      );
      const report = formatRunReport({ ...replay.run, history }, result, { withTranscript: true });
      expect(await lockstep('replay', path, '--transcript'), name).toEqual({
        code: result.held ? 0 : 1,
        out: `${report.join('\n')}\n`,
        err: '',
      });
      if (name === 'unchanged')
        expect(JSON.parse((await lockstep('diff', path, path, '--json')).out)[path]).toEqual(
          figuresOf(replay.run, result),
        );
    }
  });
});

describe('replay', () => {
  const start =
    '{"seq":1,"node":1,"incarnation":1,"trueUs":0,"clockUs":0,"lamport":0,"vector":{},"hybrid":{"l":0,"c":0},"kind":"node.started","name":"é","role":"member"}';
  const marked = (version) => start.replace('{', `{"format":"lockstep-history","version":${version},`);

  it.each([
    ['', 'is empty'],
    [`${start}\n\n{"kind":"x"}`, 'line 3'],
    [`{"kind":"x"}\n{`, 'line 2'],
    [`${marked(2)}\n${marked(2)}`, 'a second history'],
    [`{"kind":"x"}\n${marked(3)}`, 'the run record is not valid'],
    [`${marked(8)}\nanything`, 'Update Lockstep'],
  ])('refuses a bad file as the reader does (%#)', async (text, part) => {
    const path = write('h.jsonl', text);
    const { error } = readHistory(text, path);
    expect(error).toContain(part);
    expect(await lockstep('replay', path)).toEqual({ code: 2, out: '', err: `${error}\n` });
  });

  it('reads UTF-16 across the borders of its chunks', async () => {
    const text = `${start}\r\n`.repeat(300);
    const expected = await lockstep('replay', write('h.jsonl', text), '--transcript');
    expect(expected.out.match(/name=é/g)).toHaveLength(300);
    expect(await lockstep('replay', write('h.jsonl', Buffer.from(`\ufeff${text}`, 'utf16le')), '--transcript')).toEqual(
      expected,
    );
  });

  it('that is interrupted has the verdicts of the part that it checked', async () => {
    const run = runScenario(loadScenario(scenarioFile(eventful)));
    const { result, eventCount, interruptedAfter } = await withHistoryStream(
      write('h.jsonl', historyOf(run)),
      {},
      (history) => checkStream(history, planStream(history), interruptedTask(100), {}),
    );
    const history = run.history.filter(({ trueUs }) => trueUs <= interruptedAfter);
    expect([eventCount, history.length < run.history.length]).toEqual([history.length, true]);
    expect(result).toMatchObject({
      verdicts: verdictsOf({ ...run, history, scenario: { ...run.scenario, span: interruptedAfter } }),
      expectations: [],
    });
  });
});
